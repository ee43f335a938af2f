import path from "node:path";
import {
  containsMark,
  dynamicUnknown,
  emptyObjectValue,
  isWhollyKnown,
  objectValue,
  rawEquals,
  type Value,
  withMark,
} from "@landform/cty";
import { type Diagnostic, DiagnosticList, hasErrors, type SourceRange } from "@landform/diagnostics";
import { openProject } from "@landform/project";
import { rootError } from "@landform/repository/roots";
import { membersOf, type OutputsOf, type Unit, type UnitReader } from "@landform/terragrunt";
import { readOutputs } from "../link/load-root.js";
import { missingWorkspaceNote } from "../link/upstream.js";
import type { Outputs, StoredOutputs } from "../loaded-root.js";
import type { RootLink } from "../roots-plan.js";
import { withCurrentWorkspace } from "./prepared-unit.js";
import { hasHooks, runBeforeHooks } from "./unit-hooks.js";
import type { UnitRunner } from "./unit-runner.js";
import { linksForSecretInputs } from "./unit-secrets.js";

/** Looks up the outputs of the unit with this configuration file. */
export type OutputsOfFile = (file: string) => Outputs | undefined;

/** Where the outputs of a unit's dependencies come from. */
export interface OutputSources {
  /** The planned or applied outputs of the units in this run. Any other unit's outputs are read from its state. */
  readonly current?: OutputsOfFile;
  /** Whether `mock_outputs` may be used. Set it only for a destroy, or for a plan that cannot be applied. */
  readonly allowsMocks: boolean;
  /** Replaces the runner's reader for the unit itself, but not for its dependencies. */
  readonly reader?: UnitReader;
}

/**
 * Stands for an output that a dependency does not have. The mark tells it apart from an output that is unknown until
 * apply.
 */
const missingOutput = withMark(dynamicUnknown, "missing");

/** Evaluates units with the outputs of their dependencies. It reads each dependency's state once. */
export class UnitOutputs {
  readonly #runner: UnitRunner;
  readonly #stored = new Map<string, Promise<StoredOutputs>>();

  /** The units whose outputs each unit is waiting for, to find cycles. */
  readonly #waits = new Map<string, Set<string>>();

  constructor(runner: UnitRunner) {
    this.#runner = runner;
  }

  /** Evaluate a unit. Values that depend on an unknown `current` output are unknown. Undefined after errors. */
  async resolve(file: string, sources: OutputSources, diags: DiagnosticList): Promise<Unit | undefined> {
    const found = new DiagnosticList();
    const missing: Diagnostic[] = [];
    let hasUnknownOutputs = false;
    const outputsOf: OutputsOf = async ({ file: other, range, isInStack }, mocks) => {
      // The `dependency` block is disabled or has `skip_outputs`, so the unit is meant to use its `mock_outputs`.
      if (other === undefined) return mocks?.fill(emptyObjectValue) ?? emptyObjectValue;
      const name = path.relative(path.dirname(file), path.dirname(other));
      const withoutMocks = (real: Value): Value => {
        const value = mocks?.reachApply && !sources.allowsMocks ? markMockedAsMissing(real, mocks.fill(real)) : real;
        const detail = `Terragrunt would apply mock_outputs in place of values that ${name} lacks, and such mocks are never applied. Add the outputs, or remove their mocks and write the values in inputs or locals.`;
        if (containsMark(value, "missing")) missing.push(rootError("Dependency lacks mocked outputs", detail, range));
        return value;
      };
      const current = sources.current?.(other);
      hasUnknownOutputs ||= current !== undefined && !isWhollyKnown(outputsValue(current));
      if (current !== undefined) return withoutMocks(outputsValue(current));
      const { value, missingWorkspace, diagnostics } = await this.#storedOutputs(other, file);
      found.addAll(diagnostics);
      if (value === undefined) {
        found.add(rootError("Failed to read a dependency", `The outputs of ${name} cannot be read.`, range));
        return dynamicUnknown;
      }
      const stored = outputsValue(value);
      const filled = sources.allowsMocks && mocks ? mocks.fill(stored) : stored;
      if (!rawEquals(filled, stored)) {
        const detail = `${name} lacks outputs, so mock_outputs stand in for them. For the real values, plan both units with -all.`;
        found.add(mocksWarning(detail, range));
        return filled;
      }
      if (value.size > 0 || (isInStack && (mocks || missingWorkspace === undefined))) return withoutMocks(stored);
      const detail = `${name} has no outputs in its state${mocks ? ", and mock_outputs are never applied or saved in a plan" : ""}. Apply it first, or run both units with -all.${missingWorkspaceNote(missingWorkspace)}`;
      missing.push(rootError("Dependency has no outputs", detail, range));
      return missingOutput;
    };
    const { value: unit, diagnostics } = await (sources.reader ?? this.#runner.reader).read(file, { outputsOf });
    found.addAll(diagnostics);
    // Missing outputs are an error only if the unit uses them. A `dependency` block may serve only to order the units.
    if (unit !== undefined && (hasUnknownOutputs ? usesMissingOutput(unit) : !isWhollyResolved(unit)))
      found.addAll(missing);
    diags.addAll(new Set(found.items));
    return found.hasErrors ? undefined : unit;
  }

  /**
   * Evaluate a unit for a command that needs no inputs. Its dependencies' outputs are read only if its settings use
   * them.
   */
  async resolveSettings(file: string, diags: DiagnosticList): Promise<Unit | undefined> {
    const { value, diagnostics } = await this.#runner.reader.read(file);
    diags.addAll(diagnostics);
    return value === undefined || value.settings ? value : this.resolve(file, { allowsMocks: true }, diags);
  }

  /**
   * Evaluate a unit for `render`. Mocks replace outputs that are missing or unreadable. Without mocks, such outputs are
   * unknown.
   */
  async resolveForRender(file: string, diags: DiagnosticList): Promise<Unit | undefined> {
    const found = new Map<SourceRange, Diagnostic>();
    const outputsOf: OutputsOf = async ({ file: other, range }, mocks) => {
      if (other === undefined) return mocks?.fill(emptyObjectValue) ?? emptyObjectValue;
      const { value, diagnostics } = await this.#storedOutputs(other, file);
      const stored = value ? outputsValue(value) : emptyObjectValue;
      const filled = mocks?.fill(stored) ?? (value?.size ? stored : dynamicUnknown);
      const name = path.relative(path.dirname(file), path.dirname(other));
      const reason = diagnostics.find(({ severity }) => severity === "error")?.summary;
      const detail = reason ? `The outputs of ${name} cannot be read: ${reason}` : `${name} lacks outputs.`;
      if (reason || (mocks && !rawEquals(filled, stored)))
        found.set(range, { ...mocksWarning(detail, range), ...(!mocks && { summary: "Failed to read a dependency" }) });
      return filled;
    };
    const { value, diagnostics } = await this.#runner.reader.read(file, { outputsOf });
    diags.addAll([...found.values(), ...diagnostics]);
    return value;
  }

  /** The outputs in the state of the unit `file`, which the unit `dependent` asks for. */
  #storedOutputs(file: string, dependent: string): Promise<StoredOutputs> {
    this.#waits.set(dependent, (this.#waits.get(dependent) ?? new Set<string>()).add(file));
    const reached = new Set([file]);
    for (const each of reached) for (const next of this.#waits.get(each) ?? []) reached.add(next);
    if (reached.has(dependent)) {
      const detail = `${dependent} and ${file} depend on each other. Remove one of the dependencies.`;
      return Promise.resolve({ value: undefined, diagnostics: [rootError("Cycle between units", detail)] });
    }
    return this.stored(file);
  }

  /** What the state of the unit `file` has. Reading it installs no provider. */
  stored(file: string): Promise<StoredOutputs> {
    const reading = this.#stored.get(file) ?? this.#readState(file);
    this.#stored.set(file, reading);
    return reading;
  }

  /** The state of the unit `file` has been written, so a later round must read it again. */
  forget(file: string): void {
    this.#stored.delete(file);
  }

  async #readState(file: string): Promise<StoredOutputs> {
    const diags = new DiagnosticList();
    const unit = await this.resolveSettings(file, diags);
    const prepared = unit?.settings && (await this.#runner.prepare(unit, unit.settings, "output", diags));
    let project = prepared && (await this.#runner.initialize(prepared, "dependency", diags)).value;
    // Without remote_state, Terragrunt runs the whole `output` command, whose hooks may select the workspace.
    if (prepared && !diags.hasErrors && !prepared.settings.backend && hasHooks(prepared.settings, "before", "output")) {
      diags.addAll(await runBeforeHooks(prepared, "output"));
      project = (await openProject(await withCurrentWorkspace(prepared.options))).value;
    }
    if (project && !diags.hasErrors) diags.addAll(project.rootErrors);
    if (project === undefined || diags.hasErrors) return { value: undefined, diagnostics: diags.items };
    const links = await this.linksForStoredSecrets(file);
    const { value, diagnostics, ...stored } = await readOutputs(
      { name: file, project },
      { report: (_, found) => diags.addAll(found) },
      links,
    );
    diags.addAll(diagnostics);
    return { ...stored, value: hasErrors(diagnostics) ? undefined : value, diagnostics: diags.items };
  }

  /**
   * Find the variables that receive a secret from a dependency's stored outputs. Dependencies that cannot be read are
   * skipped.
   */
  async linksForStoredSecrets(file: string): Promise<RootLink[]> {
    const outputsOf: OutputsOf = async ({ file: other }) => {
      const stored = other === undefined ? undefined : (await this.#storedOutputs(other, file)).value;
      return stored?.size ? outputsValue(stored) : dynamicUnknown;
    };
    const { value: unit } = await this.#runner.reader.read(file, { outputsOf });
    return unit ? linksForSecretInputs(unit) : [];
  }
}

/** Whether all inputs and settings of a unit are known. */
export function isWhollyResolved({ inputs, settings }: Unit): boolean {
  return settings !== undefined && inputs !== undefined && [...inputs.values()].every(isWhollyKnown);
}

function usesMissingOutput({ inputs }: Unit): boolean {
  return [...(inputs?.values() ?? [])].some((input) => containsMark(input, "missing"));
}

function mocksWarning(detail: string, subject: SourceRange): Diagnostic {
  return { severity: "warning", summary: "Mock outputs are used", detail, subject };
}

/**
 * Returns the `real` outputs, with `missingOutput` wherever `filled` has a value that only the mocks supply. A null
 * mock is kept, because a state omits null outputs.
 */
function markMockedAsMissing(real: Value, filled: Value): Value {
  const own = membersOf(real);
  const all = membersOf(filled);
  if (own === undefined || all === undefined) return real;
  const members = new Map(own);
  for (const [name, value] of all) {
    const member = own.get(name);
    if (member) members.set(name, markMockedAsMissing(member, value));
    else members.set(name, value.kind === "null" ? value : missingOutput);
  }
  return [...members].every(([name, member]) => member === own.get(name)) ? real : objectValue(members);
}

function outputsValue(outputs: Outputs): Value {
  return objectValue(
    new Map(
      [...outputs].map(([name, { value, sensitive, concealed }]) => [
        name,
        sensitive || concealed ? withMark(value, "sensitive") : value,
      ]),
    ),
  );
}
