import { parseAbsResourceInstance } from "@landform/addrs";
import { type Diagnostic, DiagnosticList, type SourceLookup, type WithDiagnostics } from "@landform/diagnostics";
import { openProject, type Project, type ProjectPlan } from "@landform/project";
import { hiddenInState } from "../doubtful-marks.js";
import { mayBeFormerSecret, showsValues, withPossibleLinks } from "../former-secrets.js";
import { MarksKeeper } from "../marks-keeper.js";
import { knownTexts } from "../ordinary-texts.js";
import { withOtherStates } from "../other-states.js";
import { rootError } from "../root.js";
import type { RootLink } from "../roots-plan.js";
import { keyBlocksOf } from "../secret-keys.js";
import { type HiddenPlan, hideReceived } from "../shown-plan.js";
import { decodeMarks, hasMarks, isMarkedKey } from "../stored-marks.js";
import { storedReads } from "../stored-reads.js";
import { ignoreFailure, withRetries } from "./error-rules.js";
import { extraArguments } from "./unit-arguments.js";
import { runAfterHooks, runBeforeHooks } from "./unit-hooks.js";
import { UnitOutputs } from "./unit-outputs.js";
import { checkBackend, type PreparedUnit, type RunnerOptions, UnitRunner } from "./unit-runner.js";
import { secretLinks, secretTexts } from "./unit-secrets.js";

/** What a command needs of its unit. */
export interface UnitNeeds {
  /** `real`: with the dependencies' outputs. `mocked`: with mocks where Terragrunt allows them. `none`: those that need neither. */
  readonly inputs: "real" | "mocked" | "none";
  /** It shows stored values to people, so it needs to know which inputs are secrets. */
  readonly showsState?: boolean;
  /** It shows stored addresses. The marks tell which keys are secrets, so it reads no other state. */
  readonly showsKeys?: boolean;
  readonly destroys: boolean;
  /** Called with the working directory as soon as it is known. `false` stops the command. */
  readonly onDirectory: (directory: string) => Promise<boolean>;
}

/** A unit in which a command can run, in `options.directory` and with `options.env`. Its before hooks have run. */
export interface OpenUnit extends Pick<PreparedUnit, "options" | "dialectReason"> {
  /** To put before the user's arguments. */
  readonly args: readonly string[];
  /** The texts of sensitive outputs, and those that its inputs derive from them. */
  readonly secrets: readonly string[];
  /** Whether there is anything to hide. That can turn true when the command opens the state. */
  readonly hasSecrets: () => boolean;
  /** Call this after the command: the warning that it has hidden stored values, if it has. */
  readonly warnings: () => readonly Diagnostic[];
  /** Whether an instance key of `TYPE.NAME` or `module.NAME` is derived from a secret. */
  readonly isSecretKey: (block: string, key: string) => boolean;
  /** Hide those secrets in a plan that is only shown. */
  readonly hide: (plan: ProjectPlan) => HiddenPlan;
  /** Whether the progress of the object at this address must wait for `hide`, as it may show a former secret. */
  readonly awaitsPlan: (address: string) => boolean;
  /** Run the command under the unit's error rules, and then the hooks that follow it. */
  readonly run: (command: () => Promise<CommandResult>, signal: AbortSignal) => Promise<WithDiagnostics<number>>;
}

export interface CommandResult {
  readonly exitCode: number;
  /** The text of its errors, if it has failed. */
  readonly failure: string | undefined;
}

export interface UnitOpening {
  /** Undefined after errors, and if `isExcluded` is set. */
  readonly value: OpenUnit | undefined;
  /** An `exclude` block keeps the command from running. */
  readonly isExcluded?: boolean;
  readonly diagnostics: readonly Diagnostic[];
  readonly sources: SourceLookup;
}

/** Get the unit with the configuration `file` ready for one command. */
export async function openOneUnit(file: string, needs: UnitNeeds, options: RunnerOptions): Promise<UnitOpening> {
  const { command } = options;
  const runner = new UnitRunner(options);
  const outputs = new UnitOutputs(runner);
  const diags = new DiagnosticList();
  const stop = (others?: SourceLookup): UnitOpening => ({
    value: undefined,
    diagnostics: diags.items,
    sources: runner.sources(others),
  });
  const { value: described } = await runner.reader.read(file);
  if (described && !(await needs.onDirectory(described.source.workingDirectory))) return stop();
  if (described?.exclusion?.noRun) {
    diags.add({
      severity: "warning",
      summary: "Unit is excluded",
      detail: `Its exclude block keeps ${command} from running.`,
    });
    return { ...stop(), isExcluded: true };
  }
  const unit = await (needs.inputs === "none"
    ? outputs.resolveSettings(file, diags)
    : outputs.resolve(file, { allowsMocks: needs.inputs === "mocked" }, diags));
  if (needs.destroys && unit?.settings?.preventsDestroy)
    diags.add(rootError("Unit cannot be destroyed", `${file} sets prevent_destroy. To destroy the unit, remove that.`));
  const prepared =
    unit?.settings && !diags.hasErrors ? await runner.prepare(unit, unit.settings, command, diags) : undefined;
  if (prepared === undefined) return stop();
  const project = (
    await (command === "init" ? openProject(prepared.options) : runner.initialize(prepared, "all", diags))
  ).value;
  if (command === "init") diags.addAll(checkBackend(prepared, project, false));
  if (!diags.hasErrors) diags.addAll(await runBeforeHooks(prepared, command));
  if (diags.hasErrors) return stop(project.lookup);
  const overrides = command === "init" ? (prepared.settings.backend?.overrides ?? []) : [];
  const marked = (needs.showsState && (await outputs.withStoredSecrets(file))) || prepared.unit;
  const links = secretLinks(marked);
  const allLinks = [...links, ...outputs.linkToUnrecorded(marked)];
  const exposure = outputs.tree.ofUnit(marked);
  let texts: ReadonlySet<string> | undefined;
  const known = () => (texts ??= knownTexts([...(marked.inputs?.values() ?? [])], project.sources));
  // An apply ends with the stored outputs.
  const showsStored = needs.showsState === true || needs.inputs === "real";
  const marks = new MarksKeeper(allLinks, { exposure, followsReads: false, ...(showsStored && { knownTexts: known }) });
  const { otherStates } = withOtherStates(project, links, marks);
  const isFormerKey = needs.showsState || needs.showsKeys ? formerKeyTest(project, links, marks, known) : undefined;
  const keyBlocks = keyBlocksOf(project.root, links);
  const secrets = [...outputs.secrets, ...secretTexts(marked)];
  const value: OpenUnit = {
    options: { ...prepared.options, ...(otherStates && { otherStates }) },
    dialectReason: prepared.dialectReason,
    args: [
      ...overrides.map((each) => `-backend-config=${each}`),
      ...extraArguments(prepared.unit, prepared.settings, command),
    ],
    secrets,
    hasSecrets: () => secrets.length + links.length > 0 || hasMarks(marks.stored) || marks.isInDoubt,
    warnings: () => (marks.hasHiddenDoubtful ? [hiddenInState("this state")] : []),
    isSecretKey: (block, key) => keyBlocks?.(block, key) === true || isFormerKey?.(block, key) === true,
    hide(plan) {
      const { origin, previousRunState, priorState } = plan;
      const isInDoubt = showsValues(plan) && !decodeMarks(origin.marks, origin).isCurrent;
      const possible = isInDoubt ? withPossibleLinks(allLinks, previousRunState, exposure) : allLinks;
      const hidden = hideReceived({ project, plan }, possible, new Set(secrets));
      const readsSecrets =
        showsValues(plan) && storedReads(priorState).length > 0 && exposure(priorState) !== undefined;
      return readsSecrets ? { ...hidden, notes: [...hidden.notes, readsNote] } : hidden;
    },
    awaitsPlan(text) {
      const address = parseAbsResourceInstance(text);
      return address !== undefined && mayBeFormerSecret(project.root, address, marks, links.length > 0);
    },
    async run(attempt, signal) {
      const { exitCode, failure } = await withRetries(prepared, attempt, (result) => result.failure, signal);
      const found = new DiagnosticList();
      const ignored = failure && !signal.aborted ? await ignoreFailure(prepared, failure) : undefined;
      if (ignored) found.add(ignored);
      if (failure === undefined && (command === "init" || command === "providers"))
        runner.saveLockFile(prepared, found);
      found.addAll(await runAfterHooks(prepared, command, ignored ? undefined : failure));
      return { value: found.hasErrors ? 1 : ignored ? 0 : exitCode, diagnostics: found.items };
    },
  };
  return { ...stop(), value };
}

const readsNote =
  "What this unit's data sources read from other states is shown, even if it is a sensitive output. Use -all to hide that.";

/**
 * Recognizes the stored keys that an earlier `for_each` has derived from a secret. Without current marks, that may be any
 * key which neither the module nor the unit's inputs spell out.
 */
function formerKeyTest(
  { root }: Project,
  links: readonly RootLink[],
  keeper: MarksKeeper,
  known: () => ReadonlySet<string>,
) {
  const isOfSecretMap = keyBlocksOf(root, links, "withPlainWords");
  return (block: string, key: string): boolean => {
    // The plain words among those stay visible while they are in use.
    if (isOfSecretMap?.(block, key)) return false;
    return isMarkedKey(keeper.stored, key) || (keeper.isInDoubt && !known().has(key));
  };
}
