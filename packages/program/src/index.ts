export { Computations } from "./run/computations.js";
export type { FindKnown } from "./run/declaration-collector.js";
export { toJavaScript } from "./run/engine-values.js";
export { type PortingProblem, portableProgram } from "./run/portable.js";
export type { Declaration, Place, Program } from "./run/program.js";
export { programBody } from "./run/program-body.js";
export { formatDocument, guardDocument, isGuard } from "./run/program-document.js";
export { formatRecord, type ProgramRecord, parseRecord } from "./run/program-record.js";
export { type InlineProgram, type ProgramRun, runProgram } from "./run/run-program.js";
