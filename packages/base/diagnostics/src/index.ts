export { abridge, abridgeLine } from "./abridge.js";
export {
  type ConsolidatedDiagnostic,
  consolidate,
  repeatKeyOf,
  sortDiagnostics,
  withoutRepeatedWarnings,
  withoutRepeats,
} from "./consolidate.js";
export type {
  CheckedKind,
  Diagnostic,
  DiagnosticExtra,
  ExpressionValue,
  Fix,
  FunctionCallContext,
  LostObject,
  Severity,
  TextEdit,
  UnknownOutcome,
} from "./diagnostic.js";
export { engineLimitOf } from "./engine-limit.js";
export { describePlace, type ErrorInputs, type InputGroup, type InputPlace, inputLines } from "./error-inputs.js";
export { escapeControls, escapeLine, escapeMessage } from "./escape-controls.js";
export { fileProblem } from "./file-problem.js";
export { formatJsonLogEntry, formatLogEntry } from "./format-log-entry.js";
export { addToGroup, groupBy } from "./group-by.js";
export { indexByPath } from "./index-by-path.js";
export { InvariantError, invariant, unreachable } from "./invariant.js";
export { isRecord } from "./is-record.js";
export { joinDiagnostics } from "./join-diagnostics.js";
export { parseShape, shape } from "./json-shape.js";
export { formatCount, formatMebibytes, limits } from "./limits.js";
export { isLogged, type Log, type LogEntry, type LogLevel, logFrom, silentLog } from "./log.js";
export { logSettings } from "./log-settings.js";
export { isLossReport, type LossReport } from "./loss-report.js";
export {
  describeLostObjects,
  gatherLostObjects,
  lostObjectsOf,
  renderLostObjects,
  withLostObject,
  withoutLostAdvice,
  withRootOfLostObject,
} from "./lost-object.js";
export { mapInputs, placesOf, renameInputFiles, withoutKeys } from "./map-inputs.js";
export { memoize, once } from "./memoize.js";
export { noBytes } from "./no-bytes.js";
export { quoted } from "./quoted.js";
export { renderDiagnostic } from "./render-text.js";
export { lookalikeOf, utf16Of } from "./saved-text.js";
export { DiagnosticList, type DiagnosticSink, hasErrors, type WithDiagnostics } from "./sink.js";
export { sleepUnlessEnded } from "./sleep-unless-ended.js";
export { type SourceLookup, shownDetail, snippetOf } from "./snippet.js";
export { formatRange, nowhere, rangeBetween, type SourcePosition, type SourceRange } from "./source-range.js";
export { lastAtMost, SourceText, utf8Length } from "./source-text.js";
export { colored, plain, type TextStyle } from "./style.js";
export { codeOf, messageOf } from "./thrown.js";
export { timeoutSignal } from "./timeout-signal.js";
export { type SpanAttributes, type Tracer, traced } from "./trace.js";
export { wrapParagraphs } from "./wrap.js";
