import type { ProcessEnvironment } from "@landform/system";
import type { UserFiles } from "../user-files.js";
import { hostEnvironment, ownEnvironment, redirectEnvironment } from "./environment.js";
import { hideOwnFrames, isOwnFile } from "./own-frames.js";
import { type Scope, scopes } from "./scope.js";

/** `run`: a program or a policy. `resident`: a provider, which stands in for a process. `host`: the process's own program. */
export type IsolationKind = "run" | "resident" | "host";

let activeScopes = 0;
let restoreEnvironment: (() => void) | undefined;
let restoreFrames: (() => void) | undefined;

/** Keeps the environment variables and the globals of one loader's code apart from other runs and from the caller. */
export class Isolation implements Scope {
  readonly kind: IsolationKind;
  readonly env: NodeJS.ProcessEnv;
  /** The environment variables that the code has set or removed. */
  readonly changes = new Map<string, string | undefined>();
  readonly globals = new Map<PropertyKey, unknown>();
  readonly ownsProcess: boolean;
  readonly isHiddenFile: Scope["isHiddenFile"];

  /** `checkedFiles` is given for code whose calls pass through landform, so that its stack traces omit those frames. */
  constructor(env: ProcessEnvironment | undefined, kind: IsolationKind, checkedFiles?: UserFiles) {
    const host = hostEnvironment();
    this.kind = kind;
    this.ownsProcess = (env ?? host) === host && kind !== "resident";
    this.env = kind === "host" ? host : ownEnvironment(env ?? host, this.changes, this.ownsProcess);
    this.isHiddenFile = checkedFiles && ((file) => isOwnFile(file) && checkedFiles.lineOf(file, 1) === undefined);
  }

  /** Call `action`. Until its result settles, all code that it starts has this environment, whoever has loaded it. */
  run<T>(action: () => T): T {
    if (this.kind === "host") return action();
    activeScopes++;
    if (!this.ownsProcess) restoreEnvironment ??= redirectEnvironment();
    if (this.isHiddenFile !== undefined) restoreFrames ??= hideOwnFrames();
    let result: T | undefined;
    try {
      result = scopes.run(this, action);
      return result;
    } finally {
      if (result instanceof Promise) void result.then(this.#leave, this.#leave);
      else this.#leave();
    }
  }

  readonly #leave = (): void => {
    if (--activeScopes > 0) return;
    restoreEnvironment?.();
    restoreFrames?.();
    restoreEnvironment = restoreFrames = undefined;
  };
}
