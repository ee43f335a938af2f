export { applySavedRun, type Bookmark, parseBookmark, readSavedRun } from "@landform/backends/remote-runs";
export { decodeInputs, itemsIn, objectIn, parseExactJson, textIn } from "@landform/json-output";
export { deleteExpiredCopies } from "../state/copies/machine-copies.js";
export { decodeRedactedPlan, type RedactedPlan } from "./redacted-plan.js";
export { decodeOutput, readRemoteOutputs } from "./remote-outputs.js";
export { workspaceInputs } from "./remote-variables.js";
export { type RemoteRunOptions, runRemotely, unreadablePlan } from "./run-remotely.js";
