import type { Backend } from "@landform/backends";
import type { Log, Tracer } from "@landform/diagnostics";
import type { Dialect, DialectName } from "@landform/dialect";
import type { ProjectOptions, Variables } from "@landform/project";
import {
  type ApplyingOptions,
  type InitOptions,
  type InProcessProvider,
  type LimitOptions,
  type OptionDeclaration,
  optionDeclarations,
  type PlanningOptions,
  type PolicySource,
  type Verdict,
} from "@landform/project";
import type { ProjectEvent } from "./events.js";
import type { LandformPlan } from "./plan.js";

/** The options of `open`. */
export interface OpenOptions extends CallOptions, PolicyOptions {
  /** The root module's directory, relative to the working directory. Defaults to the working directory. */
  readonly directory?: string | URL | undefined;
  /**
   * The files of a project in memory, by relative path. The state is then in memory too, unless `backend` is given.
   * `directory` only holds what has to be installed, and defaults to a temporary one.
   */
  readonly files?: Readonly<Record<string, string | Uint8Array>> | undefined;
  /**
   * A function that declares objects with `landform/config`, as a `*.tf.ts` file does. It runs for each operation, and gets
   * the project's `env`. Without `directory`, the project and its state are in memory, as with `files`.
   */
  readonly program?: ((context: { readonly env: Readonly<Record<string, string | undefined>> }) => unknown) | undefined;
  /** The tool and release to behave like, such as `"terraform-1.14.0"`. Chosen as the command line does by default. */
  readonly dialect?: DialectName | Dialect | undefined;
  /**
   * One environment, as `-root` names it in `directory`, such as `stacks/app@dev`. The project gets its directory, backend,
   * workspace and variables.
   */
  readonly root?: string | undefined;
  /** Defaults to the workspace that the command line has selected. */
  readonly workspace?: string | undefined;
  /** Values for root variables in every operation. An operation's own values override them. */
  readonly variables?: Variables | undefined;
  /** Variables files for every operation, relative to `directory`. */
  readonly variableFiles?: readonly VariableSource[] | undefined;
  /** Added to the environment of this process. `undefined` removes a variable. */
  readonly env?: Readonly<Record<string, string | undefined>> | undefined;
  /**
   * Refuse every change of a state or an object, as `LANDFORM_READ_ONLY=1` does. If that variable is set, neither `false`
   * nor `env` turns the mode off.
   */
  readonly readOnly?: boolean | undefined;
  /** In-process providers by source address, such as `{ "acme/notes": notes }`. */
  readonly providers?: Readonly<Record<string, InProcessProvider>> | undefined;
  /** Stores the states instead of the backend that the configuration names. */
  readonly backend?: Backend | undefined;
  /** Reviewers of every plan that this project applies. */
  readonly review?: Reviewer | readonly Reviewer[] | undefined;
  /** By default the project is initialized when it needs it. `false` never does; settings always do, in `open`. */
  readonly init?: false | InitSettings | undefined;
  /** How long to wait for a state lock that another run holds. Defaults to 0. */
  readonly lockTimeoutMs?: number | undefined;
  /** Receives what the command line would print, without colours: progress, plans, diagnostics and results. */
  readonly onOutput?: ((text: string) => void) | undefined;
  /** With `"json"`, `onOutput` receives the lines of the command line's `-json` instead of text. */
  readonly outputFormat?: "text" | "json" | undefined;
  /** Texts to mask in events, diagnostics and all that `onOutput` receives, although the configuration does not mark them. */
  readonly secrets?: readonly string[] | undefined;
  /**
   * Root variables whose values, and all that is derived from them, are hidden from people. With this option, even if it is
   * empty, so are the sensitive outputs of other states, and an apply records their places. States and JSON do not change.
   */
  readonly secretVariables?: readonly string[] | undefined;
  /** With `secretVariables`: the names of further outputs of other states to hide. `WORKSPACE/NAME` counts only for that workspace. */
  readonly secretOutputs?: readonly string[] | undefined;
  /** Receives the debug log. */
  readonly log?: Log | undefined;
  /** Receives the debug log of the providers that are programs. */
  readonly pluginLog?: ProjectOptions["pluginLog"];
  /** An OpenTelemetry tracer, which receives a span for each step of an operation. */
  readonly tracer?: Tracer | undefined;
}

/** The path of a variables file, or what `-var name=text` would set in its place. Later ones override earlier ones. */
export type VariableSource = string | { readonly name: string; readonly text: string };

/** The options of `landform init`. Paths are relative to the project's directory. */
export type InitSettings = Pick<
  InitOptions,
  "upgrade" | "backendConfig" | "changedBackend" | "readOnlyLockFile" | "pluginDirectories"
>;

/** Decides whether a plan may be applied. One that throws denies it. */
export type Reviewer = (plan: LandformPlan) => Verdict | Promise<Verdict>;

export interface PolicyOptions {
  /**
   * Policies, or the paths of their files or directories, relative to the project's directory. They check each plan when
   * it is made and when it is applied. An operation's own are added to those given to `open`.
   */
  readonly policies?: readonly PolicySource[] | undefined;
}

/** The options of every operation. */
export interface CallOptions {
  /** Stops the operation. Running provider calls finish and their results are saved; then the operation throws. */
  readonly signal?: AbortSignal | undefined;
  /** Receives progress and warnings. The listener given to `open` receives those of every operation. */
  readonly onEvent?: ((event: ProjectEvent) => void) | undefined;
}

/** The options of operations that evaluate the configuration. */
export interface EvaluateOptions extends CallOptions, LimitOptions {
  readonly variables?: Variables | undefined;
  /** Relative to the project's directory. `variables` override them. */
  readonly variableFiles?: readonly VariableSource[] | undefined;
}

/** The options of `project.plan`. */
export interface PlanSettings extends EvaluateOptions, PolicyOptions, PlanningOptions {}

/** The options of `project.apply`. With a plan, `variables` must match it, except ephemeral ones. */
export interface ApplySettings extends EvaluateOptions, PolicyOptions, ApplyingOptions {
  /** When aborted, an apply starts no further change. Running ones are not interrupted. */
  readonly drain?: AbortSignal | undefined;
  /** Create objects although an interrupted apply may have created them. Set it only after a person has been told. */
  readonly allowUnknownCreates?: boolean | undefined;
  /** Reviewers of this plan, which run after those given to `open`. */
  readonly review?: Reviewer | readonly Reviewer[] | undefined;
}

/** The names of the declared options that `step` reads. */
export function keysOf(step: OptionDeclaration["step"]): readonly string[] {
  return optionDeclarations.filter((option) => option.step === step).map(({ name }) => name);
}

export const callKeys = ["signal", "onEvent"] as const;
export const evaluateKeys = [...callKeys, "variables", "variableFiles", ...keysOf("both")];
export const planKeys = keysOf("plan");
export const applyKeys = [...evaluateKeys, "policies", "review", "drain", "allowUnknownCreates", ...keysOf("apply")];

export const searchKeys = ["addresses", "id", "contains", "where", "show", "showSensitive", "allowIncomplete"];
