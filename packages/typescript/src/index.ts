export type { OperandChecks } from "./instrument-operands.js";
export { createLoader, type Loader, type LoaderOptions, type LoadOptions } from "./loader.js";
export { type RunOptions, runUserCode } from "./run-user-code.js";
export { UserFile } from "./user-file.js";
export { type SourceLine, UserFiles } from "./user-files.js";
