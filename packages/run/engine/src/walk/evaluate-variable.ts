import { formatModule, formatModuleInstance } from "@landform/addrs";
import { receivedLabel } from "@landform/analysis";
import {
  discardedAttributeWarnings,
  type InputValue,
  markForValidation,
  markInput,
  prepareInputValue,
} from "@landform/config";
import { conceal, type Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, hasErrors } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import { unrecorded } from "@landform/hcl";
import { warningAt } from "../diagnostics.js";
import { useOfDeprecated } from "../evaluate/deprecation.js";
import { evaluateValue } from "../evaluate/evaluate-value.js";
import { blaming } from "../evaluate/failure.js";
import type { LiveModule } from "../evaluate/live-module.js";
import type { VariableVertex } from "../graph/vertex.js";
import { checkValidations } from "../resource/checks/variable-validation.js";
import { combineFindings, type Effect, type Findings } from "../resource/findings.js";
import type { Run } from "./run.js";

/** As `evaluateVariable`, with what the author of the module wants callers to know; for validation, so that it is told once. */
export function evaluateVariableWithAdvice(vertex: VariableVertex, run: Run): Findings {
  const advice = deprecation(vertex, run);
  const found = evaluateVariable(vertex, run);
  const discarded = hasErrors(found.diagnostics) ? [] : discardedIn(vertex, run.context.dialect);
  const diagnostics = advice === undefined ? discarded : [advice, ...discarded];
  return diagnostics.length === 0 ? found : combineFindings([{ diagnostics, effects: [] }, found]);
}

function discardedIn({ config, input }: VariableVertex, dialect: Dialect): readonly Diagnostic[] {
  if (input === undefined || !hasFeature(dialect, "discardedAttributeWarnings")) return [];
  return discardedAttributeWarnings(input, config.constraint, `var.${config.name}`);
}

/** Told once for each call that gives the variable, however many instances the module has. */
function deprecation(vertex: VariableVertex, run: Run): Diagnostic | undefined {
  const { config, input, module } = vertex;
  const [instance] = run.modules.instancesOf(module);
  if (config.deprecated === undefined || input === undefined || instance === undefined) return undefined;
  if (hasFeature(run.context.dialect, "nullSkipsDeprecation")) {
    const isNull = argument(vertex, instance, run, new DiagnosticList())?.value.kind === "null";
    return isNull ? undefined : warningAt(input.range, "Deprecated variable got a value", config.deprecated);
  }
  const detail = `var.${config.name} was given a value, but is deprecated: ${config.deprecated}`;
  const problem = warningAt(input.range, "Variable marked as deprecated by the module author", detail);
  return { ...problem, extra: useOfDeprecated(instance, config.name, config.deprecated) };
}

/** Find the value of a variable in each instance of its module, and validate it. */
export function evaluateVariable(vertex: VariableVertex, run: Run): Findings {
  const modules = run.modules.instancesOf(vertex.module);
  const conversions: Conversions = new Map();
  const found = modules.map((module) => evaluateIn(module, vertex, conversions, run));
  return combineFindings(vertex.config.validations.length === 0 ? found : [checkable(vertex, modules), ...found]);
}

function checkable({ config, module }: VariableVertex, modules: readonly LiveModule[]): Findings {
  const configAddress = addressIn(formatModule(module.path), config.name);
  const addresses = modules.map(({ address }) => addressIn(formatModuleInstance(address), config.name));
  return {
    diagnostics: [],
    effects: [{ kind: "checkable", objects: { objectKind: "var", configAddress, addresses } }],
  };
}

/** Given values after their conversion. Instances of a module often share one, which can be large. */
type Conversions = Map<Value | undefined, Value>;

function evaluateIn(module: LiveModule, vertex: VariableVertex, conversions: Conversions, run: Run): Findings {
  const diags = new DiagnosticList();
  const { config } = vertex;
  const { dialect } = run.context;
  const given = module.parent === undefined ? run.variables.get(config.name) : argument(vertex, module, run, diags);
  if (diags.hasErrors) return { diagnostics: diags.items, effects: [] };
  const address = addressIn(formatModuleInstance(module.address), config.name);
  const blamed = given ? blaming({ variable: config, given: given.value, scope: run.scopes.in(module) }, diags) : diags;
  const prepared = conversions.get(given?.value) ?? prepareInputValue(config, given, { address, dialect }, blamed);
  if (!diags.hasErrors) conversions.set(given?.value, prepared);
  const secrets = module.parent === undefined ? run.context.otherStates?.secrets() : undefined;
  const received = secrets?.variables.has(config.name)
    ? conceal(prepared, receivedLabel(secrets, config.name))
    : prepared;
  const value = markInput(config, received);
  const effects: Effect[] = [{ kind: "namedValue", of: "variable", module, name: config.name, value }];
  if (config.validations.length > 0 && !diags.hasErrors) {
    const configAddress = addressIn(formatModule(vertex.module.path), config.name);
    const inputRange = vertex.input?.range ?? (isOfTest(given, dialect) ? given?.range : undefined);
    const seen = markForValidation(config, received, dialect);
    const variable = { config, value: seen, address, configAddress, ...(inputRange && { inputRange }) };
    effects.push({ kind: "check", check: checkValidations(variable, run.scopes.in(module), dialect, diags) });
  }
  return { diagnostics: diags.items, effects };
}

/** Terraform points at what a test file gives. */
function isOfTest(given: InputValue | undefined, dialect: Dialect): boolean {
  return hasFeature(dialect, "testValueRanges") && given?.source === "call";
}

/** What the module call gives; evaluated where the call stands. */
function argument(
  { input }: VariableVertex,
  module: LiveModule,
  run: Run,
  diags: DiagnosticList,
): InputValue | undefined {
  const { parent, callData } = module;
  if (parent === undefined || input === undefined) return undefined;
  const scope = run.scopes.in(parent, callData);
  // Nothing uses the arguments of an overridden module.
  const value = evaluateValue(input, run.recorderIn(module) ? scope : unrecorded(scope), diags, "named");
  return value && { value, source: "call", range: input.range };
}

function addressIn(module: string, name: string): string {
  return module === "" ? `var.${name}` : `${module}.var.${name}`;
}
