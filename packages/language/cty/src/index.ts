export { type ConversionError, conversionErrorMessage, isConversionError } from "./convert/conversion-error.js";
export { canConvert, unifyUnsafe } from "./convert/conversion-type.js";
export { convert } from "./convert/convert.js";
export { typeMismatchMessage } from "./convert/mismatch.js";
export { callFunction, returnTypeOf } from "./functions/call-function.js";
export {
  argumentError,
  type CtyFunction,
  type FunctionError,
  functionError,
  functionRefusal,
  isFunctionError,
  type Parameter,
} from "./functions/function.js";
export { graphemeCount, graphemes } from "./graphemes.js";
export { impliedTypeOfJson, valueFromJson } from "./json/decode-json.js";
export { valueToExactJson, valueToJson } from "./json/encode-json.js";
export { impliedValueFromJson } from "./json/implied-json.js";
export { fitsJsonDepth, fitsLevels } from "./json/json-depth.js";
export { type JsonError, jsonErrorMessage } from "./json/json-error.js";
export { jsonString } from "./json/json-string.js";
export { type JsonNode, parseJsonTree } from "./json/json-tree.js";
export {
  isTypeJsonError,
  type JsonType,
  typeFromJson,
  typeToJson,
  typeToJsonText,
} from "./json/type-json.js";
export { decodeMsgpack } from "./msgpack/decode-msgpack.js";
export { encodeMsgpack } from "./msgpack/encode-msgpack.js";
export { impliedTypeOfMsgpack } from "./msgpack/implied-type-msgpack.js";
export { type MsgpackError, msgpackErrorMessage } from "./msgpack/msgpack-error.js";
export {
  type CtyNumber,
  compareNumbers,
  infinity,
  isInfinite,
  isInteger,
  isNegative,
  numberFromBigInt,
  numberFromFloat64,
  numberFromInt,
  numberToBigInt,
  numberToFloat64,
  signOf,
  toSafeInteger,
} from "./number/number.js";
export {
  addNumbers,
  ceilNumber,
  divideNumbers,
  floorNumber,
  multiplyNumbers,
  remainderNumbers,
  subtractNumbers,
  truncateNumber,
} from "./number/number-arithmetic.js";
export { formatNumber, formatNumberBriefly, numbersEqual, parseNumber } from "./number/number-text.js";
export { getAttribute, hasIndex, index, length } from "./operations/access.js";
export { absolute, add, divide, multiply, negate, subtract } from "./operations/arithmetic.js";
export {
  and,
  equal,
  greaterThan,
  greaterThanOrEqual,
  lessThan,
  lessThanOrEqual,
  not,
  notEqual,
  or,
} from "./operations/comparison.js";
export { valuesEqual } from "./operations/equality.js";
export { rawEquals } from "./operations/raw-equals.js";
export { applyPath } from "./paths/apply-path.js";
export { attributeStep, emptyPath, formatPath, indexStep, pathStartsWith, pathsEqual, plainKey } from "./paths/path.js";
export { transformValue, walkValue } from "./paths/walk-value.js";
export { conforms } from "./types/conformance.js";
export { friendlyName, friendlyNameForConstraint, typeString } from "./types/friendly-name.js";
export { withoutOptionalAttributes } from "./types/plain-type.js";
export {
  bool,
  type CapsuleType,
  type CollectionType,
  compareStrings,
  dynamic,
  emptyObject,
  hasDynamic,
  listOf,
  mapOf,
  number,
  type ObjectType,
  objectOf,
  setOf,
  string,
  type TupleType,
  type Type,
  tupleOf,
  typesEqual,
} from "./types/type.js";
export { conceal, concealedPaths, concealingMarks, isConcealing, secretLabelsOf } from "./values/conceal.js";
export {
  boolValue,
  capsuleValue,
  conformingObject,
  dynamicNull,
  dynamicUnknown,
  emptyObjectValue,
  emptyTupleValue,
  falseValue,
  intValue,
  listValue,
  mapValue,
  normalizeString,
  nullValue,
  numberValue,
  objectOfType,
  objectValue,
  stringValue,
  trueValue,
  tupleValue,
} from "./values/construct.js";
export {
  damagedPaths,
  hasDamagedString,
  stringFromBytes,
  withStoredStrings,
  withStrayBytesReplaced,
} from "./values/damaged-string.js";
export {
  declareSensitive,
  distributeIngredients,
  hasIngredients,
  ingredientsOf,
  markWhole,
  withIngredients,
  withoutIngredients,
} from "./values/ingredients.js";
export {
  asBool,
  asCapsule,
  asList,
  asMap,
  asNumber,
  asString,
  attributeOf,
  canIterate,
  elementAt,
  elementsOf,
  isKnown,
  isNull,
  isUnknown,
  isWhollyKnown,
  lengthOf,
} from "./values/inspect.js";
export {
  hasMark,
  isMarked,
  isSecret,
  replaceMarks,
  unionMarks,
  withMark,
  withMarks,
  withoutMarks,
} from "./values/marks.js";
export {
  containsMark,
  containsMarked,
  deepMarksOf,
  markAtPaths,
  type PathMarks,
  withoutMarksDeep,
  withoutMarksDeepWithPaths,
} from "./values/marks-deep.js";
export { orderText } from "./values/order-text.js";
export { rangeOf } from "./values/range.js";
export { refine, refineNotNull, unknownValue } from "./values/refine.js";
export { safePrefix } from "./values/safe-prefix.js";
export { setValue } from "./values/set-value.js";
export { checkLength, checkSize, joinWithinLimit, sizeOf, valueLimits } from "./values/size.js";
export { bytesFromText, textFromBytes } from "./values/text-bytes.js";
export {
  containsUnknown,
  type Ingredients,
  innerFlags,
  type KnownValue,
  type Mark,
  type Marks,
  type NullValue,
  type NumberBound,
  noMarks,
  noRefinement,
  type Path,
  type PathStep,
  type Refinement,
  type UnknownValue,
  type Value,
} from "./values/value.js";
