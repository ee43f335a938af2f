export { operandChecks } from "./run/operand-checks.js";
export { programBody } from "./run/program-body.js";
export { formatDocument, guardDocument, isGuard } from "./run/program-document.js";
export { formatRecord, parseRecord } from "./run/program-record.js";
export { type Declaration, type Program, runProgram } from "./run/run-program.js";
