export { claimException } from "./claim-exception.js";
export { inspectSource } from "./inspect-source.js";
export { runningFrames } from "./isolation/own-frames.js";
export { createLoader, type Loader, type LoaderOptions, realPathOf } from "./loader.js";
export type { FunctionCopies } from "./modules/function-copies.js";
export { compilerOptionsIn, tsconfigCandidates } from "./modules/tsconfig.js";
export { operate } from "./native-operators.js";
export {
  type AssignmentTarget,
  type Callable,
  type CodeKind,
  codeKindMark,
  type Operations,
  type Shape,
} from "./operations.js";
export { runUserCode } from "./run-user-code.js";
export { watchStrayFailures } from "./stray-failures.js";
export { emitOptionsOf, loadTypeScript, type TypeScript, transpile } from "./transpile.js";
export { UserFile } from "./user-file.js";
export { type SourceLine, UserFiles } from "./user-files.js";
