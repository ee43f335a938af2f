export { carryMarks } from "./carry-marks.js";
export {
  haveSameMarks,
  isBlank,
  isUnusable,
  type MarksRecord,
  marksOfVersion,
  noRecord,
  withPushedVersion,
  withVersion,
} from "./marks-record.js";
export { decodeRecord, encodeRecord } from "./record-format.js";
export { concealState, instancesOf, keysIn, placeOf, recordedLabels } from "./state-marks.js";
export {
  codeEntry,
  digestOf,
  hasMarks,
  isMarkedKey,
  keysEntry,
  objectDigest,
  outermostPlaces,
  type Place,
  placesOf,
  type Version,
  type VersionMarks,
} from "./version-marks.js";
