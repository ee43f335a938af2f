export { actionWords, outputChangeDocument, pathSteps, resourceChangeDocument } from "./change-document.js";
export { configurationDocument } from "./configuration-document.js";
export type {
  ConfigurationDocument,
  ModuleDocument,
} from "./configuration-types.js";
export { deferredChangeDocument } from "./deferred-document.js";
export {
  type DiagnosticDocument,
  type DifferenceDocument,
  diagnosticDocument,
  differenceDocument,
  withoutSecretDifference,
} from "./diagnostic-document.js";
export { itemsIn, objectIn, parseExactJson, textIn } from "./exact-json.js";
export { type ExplanationsDocument, explanationLine, explanationsDocument } from "./explanation-document.js";
export { formatDocument, formatJson, formatPlainJson } from "./format-json.js";
export { functionsDocument } from "./functions-document.js";
export { decodeInputs, forJsonOf } from "./inputs-document.js";
export { invocationDocument } from "./invocation-document.js";
export { ExactNumber, isJsonArray, isJsonObject, type Json, type JsonObject, jsonEqual } from "./json.js";
export { decisionText, hookLine } from "./log/hook-line.js";
export { invocationLine } from "./log/invocation-lines.js";
export { listResultLines, listStartLine } from "./log/list-lines.js";
export { diagnosticLine, formatLogLine, type LogLine, messageLine, versionLine } from "./log/log-line.js";
export {
  type ChangeSummaryDocument,
  changeSummaryLine,
  outputsLine,
  planLines,
  savedPlanLines,
} from "./log/plan-lines.js";
export { waveLine, waveText } from "./log/rollout-lines.js";
export {
  statusWord,
  type TestCounts,
  type TestObject,
  type TestPlace,
  testAbstractLine,
  testCleanupLine,
  testDiagnosticLine,
  testInterruptLine,
  testPlanDocumentLine,
  testStateDocumentLine,
  testStatusLine,
  testSummaryEnd,
  testSummaryLine,
  testSummaryStart,
} from "./log/test-lines.js";
export { formatOutputs, outputsDocument } from "./outputs-document.js";
export type {
  ActionWord,
  ChangeDocument,
  DeferredChangeDocument,
  InvocationDocument,
  ModuleValues,
  PlanDocument,
  RelevantAttributeDocument,
  ResourceChangeDocument,
  ResourceValues,
  StateDocument,
} from "./plan-document.js";
export { planDocument } from "./plan-to-document.js";
export {
  providerSchemasDocument,
  typeSchemasDocument,
} from "./provider-schemas-document.js";
export { singleModuleDocument } from "./single-module-document.js";
export { stateDocument } from "./state-document.js";
export { formatValidation, validationDocument } from "./validation-document.js";
export { sensitiveJson, valueJson } from "./value-json.js";
