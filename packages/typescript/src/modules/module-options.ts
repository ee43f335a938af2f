import type { BackgroundWork } from "../background-work.js";
import type { DryRun } from "../dry-run.js";
import type { EffectLog } from "../effect-log.js";
import type { FileChanges } from "../file-changes.js";
import type { Isolation } from "../isolation/isolation.js";
import type { OwnDirectory } from "../own-directory.js";
import type { UserFiles } from "../user-files.js";
import type { Compiler } from "./compiler.js";

export interface ModuleSystemOptions {
  readonly compiler: Compiler;
  readonly files: UserFiles;
  /** Receives the uses of files, if they matter. */
  readonly fileChanges: FileChanges | undefined;
  readonly effects: EffectLog | undefined;
  readonly dryRun: DryRun | undefined;
  readonly isolation: Isolation;
  /** What CommonJS packages get in place of Node's globals. */
  readonly replacedGlobals: object;
  /** How the user's own files and packages of components are compiled. */
  readonly treatment: "checked" | "observed" | "plain";
  /** Loads an entry of `landform`. */
  readonly importEntry: (specifier: string) => Promise<unknown>;
  /** Loads an entry for `require`, if nothing has imported it. */
  readonly requireEntry: (specifier: string) => unknown;
  /** Leave installed JavaScript to Node, which loads it once for the process. */
  readonly sharesPackages: boolean;
  /** For code that stays loaded. */
  readonly ownDirectory?: OwnDirectory | undefined;
  /** What compiled code finds on its runtime, besides `require` and `import`. */
  readonly runtime: { readonly process: NodeJS.Process };
  /** For code that runs to an end. */
  readonly work: BackgroundWork | undefined;
  /** What the user's files and their packages get as `globalThis`. */
  readonly global: object;
  /** The real paths of the files that count as the main module. */
  readonly mainFiles: ReadonlySet<string>;
  /** Receives the error of a file of the user's that `import()` or `require` has found. The code may catch it. */
  readonly onFailedImport: (error: unknown) => void;
}
