// Several runs share one process. The async context says to which of them the running code belongs.
import { AsyncLocalStorage } from "node:async_hooks";

export type Warn = (summary: string, detail: string) => void;

/** What the code of one loader has for itself. */
export interface Scope {
  readonly env: NodeJS.ProcessEnv;
  /** Its changes of `env` also reach the process, as in the command line. */
  readonly ownsProcess: boolean;
  /** It stands in for a process of its own, and Node loads none of its files. */
  readonly isStandalone: boolean;
  readonly warn: Warn;
}

export const scopes = new AsyncLocalStorage<Scope>();
