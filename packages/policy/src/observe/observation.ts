import { types } from "node:util";
import type { UserFiles } from "@landform/typescript";
import { Assertions } from "./assertions.js";
import { Copies } from "./copies.js";
import { LastRead } from "./last-read.js";
import { Listeners } from "./listeners.js";
import { isFailedValidation, LostFailures } from "./lost-failures.js";
import { advice, NearMisses } from "./near-misses.js";
import { SoughtActions } from "./sought-actions.js";
import { SoughtTypes } from "./sought-types.js";
import { UnknownTests } from "./unknown-tests.js";
import { UnsetAttributes } from "./unset-attributes.js";

export interface ObservationOptions {
  readonly files: UserFiles;
  /** The resource types of the plan's changes. */
  readonly types: ReadonlySet<string>;
  /** Throws, and fails the policy even if it catches that. */
  readonly fail: (message: string) => never;
  /** For a trial: the site of the near miss that counts as a match. */
  readonly trialSite: string | undefined;
  readonly hasOpenConnection: boolean;
  /** It reads `file`, whose path may have been relative to the working directory or not. */
  readonly onFileRead: (file: string, mayBeRelative: boolean) => void;
}

/** What one call of a check has done. For a policy that is an object, only a copy is observed. */
export class Observation {
  readonly nearMisses: NearMisses;
  readonly assertions: Assertions;
  readonly unknowns: UnknownTests;
  readonly failures: LostFailures;
  readonly copies: Copies;
  readonly unset: UnsetAttributes;
  /** In a trial of unset attributes: the site of each finding that was not thrown. */
  readonly reportSites = new Map<object, string>();
  readonly types: SoughtTypes;
  readonly actions: SoughtActions;
  readonly lastRead: LastRead;
  readonly fail: ObservationOptions["fail"];
  readonly onFileRead: ObservationOptions["onFileRead"];
  /** It has called `path.resolve` without an absolute part. */
  usesCwd = false;
  /** What `filter` has given for a list of the context. */
  readonly selections = new WeakSet<object>();
  /** By their place, the names of the empty lists of blocks that it has taken. `undefined` once it has looked into one. */
  readonly noBlocks = new Map<string, string | undefined>();
  /** Present if the policy's files have left a connection open. */
  readonly listeners: Listeners | undefined;
  /** In a dry run: it has come to an effect that was blocked, so what it does from there on means nothing. */
  isCutShort = false;
  /** The promise of the async function that has just been called. */
  lastResult: unknown;
  /** How often it has taken each kind of step. A check without state takes the same ones for the same plan. */
  readonly steps = { reads: 0, calls: 0, met: 0, unmet: 0 };

  constructor({ files, types, fail, trialSite, hasOpenConnection, onFileRead }: ObservationOptions) {
    this.onFileRead = (file, mayBeRelative) => onFileRead(file, mayBeRelative || this.usesCwd);
    this.listeners = hasOpenConnection ? new Listeners(files) : undefined;
    this.unknowns = new UnknownTests(files);
    this.unset = new UnsetAttributes(files, this.steps);
    this.nearMisses = new NearMisses(files, trialSite, this.unset);
    this.assertions = new Assertions(this.nearMisses, this.unknowns);
    this.failures = new LostFailures(files);
    this.copies = new Copies(files, fail);
    this.fail = fail;
    this.lastRead = new LastRead(fail);
    this.actions = new SoughtActions(files);
    this.types = new SoughtTypes(types, files);
  }

  /** Returns what to take for `value` as a condition. */
  test(value: unknown): unknown {
    this.countCondition(Boolean(value));
    this.unknowns.note(value);
    if (value instanceof Promise) this.failures.tested(value, value === this.lastResult, (real) => !real);
    this.lastResult = undefined;
    return this.nearMisses.isFalsy(value) || this.nearMisses.meansNo(this.#adviceFor(value)) ? null : value;
  }

  /** For a value that says no, and is true as a condition. */
  #adviceFor(value: unknown): string | undefined {
    if (value === "false") return this.lastRead.hasReadFalseText ? advice.falseText : undefined;
    if (Array.isArray(value)) return this.selections.has(value) && value.length === 0 ? advice.selection : undefined;
    const isNotOk =
      value instanceof Object && !types.isProxy(value) && Object.getOwnPropertyDescriptor(value, "ok")?.value === false;
    return isNotOk || isFailedValidation(value) ? advice.validation : undefined;
  }

  countCondition(isMet: boolean): void {
    this.steps[isMet ? "met" : "unmet"]++;
    this.failures.noteCondition();
  }
}
