import { existsSync } from "node:fs";
import path from "node:path";
import type { Diagnostic } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { Root, RootSet } from "@landform/multi-root";
import type { Project, VariableOption } from "@landform/project";
import type { WatchRound } from "@landform/project/watch";
import { mergeEnvironments, type ProcessEnvironment } from "@landform/system";
import { type CompareOptions, type Obstacle, obstacle } from "../comparison.js";
import type { CheckoutCopy } from "./checkout-copy.js";
import type { ToolFinder } from "./find-tools.js";
import type { ProviderCache } from "./provider-cache.js";

/** What the environments of one comparison share. The roots of `set` are those in the copy. */
export interface Session extends CompareOptions {
  readonly set: RootSet;
  readonly copy: CheckoutCopy;
  readonly tools: ToolFinder;
  readonly cache: ProviderCache;
}

/** A root or a unit in the copy, which landform has opened as far as its backend. */
export interface OpenedRoot {
  readonly kind: "opened";
  readonly root: Root;
  /** It can only read its states, and may lack modules and providers. */
  readonly project: Project;
  /** Where the other tool starts, and with which environment variables. */
  readonly directory: string;
  readonly env: ProcessEnvironment;
  /** The outputs of other roots, which override all other variables. */
  readonly inputs: readonly VariableOption[];
  readonly secrets: readonly string[];
  /** A unit adds arguments to `show`, so the plan is shown without Terragrunt. */
  readonly hasShowArguments?: boolean;
  /** The states that the other tool opens before it plans. */
  readonly upstream: () => Promise<readonly Project[]>;
  /** Gets the files ready for a command of the other tool. */
  readonly prepare: (command: "init" | "plan") => Promise<void>;
  /** Gets landform's plan ready, once the other tool has installed the modules and providers. */
  readonly round: (environment: Environment, dialect: Dialect) => Promise<WatchRound>;
}

export interface Environment {
  readonly name: string;
  readonly workspace: string;
  readonly variables: readonly VariableOption[];
  /** The variable files that were chosen by name. Undefined for a declared environment. */
  readonly inferredFiles?: readonly string[];
  /** A variable file which suggests that this environment needs one, although it has got none. */
  readonly unreadFile?: string | undefined;
  readonly conflict?: VariableConflict | undefined;
}

/** Two files that are named after one environment, and set the same variable. */
export interface VariableConflict {
  readonly variable: string;
  readonly files: readonly [string, string];
}

/** The summary and the place of the first error. Its detail is left out, because it may quote values. */
export function failureOf(
  what: string,
  diagnostics: readonly Diagnostic[],
  cure = 'Run "landform init" and "landform plan" in a spare checkout for the whole message.',
): Obstacle {
  const { summary, subject } = diagnostics.find(({ severity }) => severity === "error") ?? {};
  const place = subject ? ` (${path.basename(subject.filename)}:${subject.start.line})` : "";
  return obstacle(summary ? `${what}: ${summary}${place}` : what, summary?.endsWith(" Core version") ? repin : cure);
}

const repin = "Check the files that pin a release, such as .tool-versions, or name your release with -dialect.";

/** Select a workspace. The variable is set only if it is needed, because a hook's `workspace select` fails with it. */
export function inWorkspace(
  env: ProcessEnvironment,
  workspace: string,
  { dataDirectory }: Project,
): ProcessEnvironment {
  const isImplied = workspace === "default" && !existsSync(dataDirectory.workspaceName);
  return mergeEnvironments(env, { TF_WORKSPACE: isImplied ? undefined : workspace });
}
