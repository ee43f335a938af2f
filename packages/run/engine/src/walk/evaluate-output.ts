import { formatModule, formatModuleInstance, type ModuleInstance } from "@landform/addrs";
import { outputLabel } from "@landform/analysis";
import { convertToConstraint, type OutputConfig } from "@landform/config";
import {
  conceal,
  containsMark,
  containsMarked,
  conversionErrorMessage,
  declareSensitive,
  deepMarksOf,
  dynamicNull,
  formatPath,
  isConversionError,
  rawEquals,
  secretLabelsOf,
  type Value,
  withMark,
  withoutIngredients,
  withoutMarksDeep,
  withStoredStrings,
} from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import type { Action, OutputChange } from "@landform/plan";
import type { OutputState } from "@landform/state";
import { errorAt } from "../diagnostics.js";
import { checkDependsOn } from "../evaluate/check-depends-on.js";
import { refuseDamagedOutput } from "../evaluate/damaged-strings.js";
import { allowingDeprecatedValues, markIfDeprecated } from "../evaluate/deprecated-value.js";
import { deprecatedMark } from "../evaluate/deprecation.js";
import { evaluateValue } from "../evaluate/evaluate-value.js";
import type { LiveModule } from "../evaluate/live-module.js";
import type { ModuleScope } from "../evaluate/module-scope.js";
import type { OutputVertex } from "../graph/vertex.js";
import { checkRules } from "../resource/checks/check-rules.js";
import type { Effect, Findings } from "../resource/findings.js";
import type { Run } from "./run.js";

export interface OutputOptions {
  /** Of failed preconditions. */
  readonly severity: Diagnostic["severity"];
  /** The outputs of the root module as they were, by name. */
  readonly before: ReadonlyMap<string, OutputState>;
  /** Of the root module, by name: values that were approved and that nothing may change any more. */
  readonly planned?: ReadonlyMap<string, Value>;
}

/** Evaluate an output value in each instance of its module, its preconditions first. */
export function evaluateOutput(vertex: OutputVertex, run: Run, options: OutputOptions): Findings {
  const diags = new DiagnosticList();
  const effects: Effect[] = [];
  const declared = vertex.config;
  if (declared.preconditions.length > 0) {
    const addresses = run.modules.instancesOf(vertex.module).map(({ address }) => addressIn(address, declared));
    const configAddress = configAddressOf(vertex);
    effects.push({ kind: "checkable", objects: { objectKind: "output", configAddress, addresses } });
  }
  for (const module of run.modules.instancesOf(vertex.module)) {
    const isRoot = module.parent === undefined;
    if (!preconditionsHold(vertex, module, run, options, effects, diags)) continue;
    const scope = run.scopes.in(module);
    const config = module.node.module.stackComponents === undefined ? declared : asStackOutput(declared, scope);
    const planned = isRoot ? options.planned?.get(config.name) : undefined;
    // A program's functions are held to their results of the plan, so they have to run again.
    if (planned !== undefined && module.node.module.program?.hasComputations === true)
      outputValue(config, scope, diags);
    const value = planned ?? outputValue(config, scope, diags);
    checkDependsOn(config.dependsOn, scope, diags);
    if (value === undefined || !mayLeave(value, config, isRoot, run, diags)) continue;
    if (isRoot && refuseDamagedOutput(value, config.expression.range, module.node, run.schemas, diags)) continue;
    effects.push({
      kind: "namedValue",
      of: "output",
      module,
      name: config.name,
      value: markedAs(config, value, module, run.context.dialect),
    });
    // Only a module under test has an ephemeral output at the root. Its value must reach neither plan nor state.
    if (!isRoot || config.ephemeral) continue;
    const change = outputChange(config, options.before.get(config.name), value);
    effects.push({ kind: "outputChange", change, isSensitive: config.sensitive });
  }
  return { diagnostics: diags.items, effects };
}

/** The output of a Terraform Stack is sensitive if its value is. A planned value has lost its marks, so it is evaluated. */
function asStackOutput(config: OutputConfig, scope: ModuleScope): OutputConfig {
  const value = evaluateValue(config.expression, scope, new DiagnosticList());
  return value === undefined || containsMark(value, "sensitive") ? { ...config, sensitive: true } : config;
}

/** Converted to the output's type. An output that is deprecated itself may pass on deprecated values. */
function outputValue(
  { expression, type, deprecated }: OutputConfig,
  scope: ModuleScope,
  diags: DiagnosticSink,
): Value | undefined {
  const value = evaluateValue(expression, scope, deprecated === undefined ? diags : allowingDeprecatedValues(diags));
  if (value === undefined || type === undefined) return value;
  const converted = convertToConstraint(value, type);
  if (!isConversionError(converted)) return converted;
  // The keys of a confidential map are confidential too.
  const place = converted.path.length === 0 || containsMarked(value) ? "" : `${formatPath(converted.path)}: `;
  const reason = conversionErrorMessage({ ...converted, path: [] }, "long");
  const detail = `The value does not have the type that the output declares: ${place}${reason}.`;
  diags.add(errorAt(expression.range, "Invalid output value", detail));
  return undefined;
}

function preconditionsHold(
  vertex: OutputVertex,
  module: LiveModule,
  run: Run,
  options: OutputOptions,
  effects: Effect[],
  diags: DiagnosticSink,
): boolean {
  const { config } = vertex;
  if (config.preconditions.length === 0) return true;
  const configAddress = configAddressOf(vertex);
  const address = addressIn(module.address, config);
  const context = { scope: run.scopes.in(module), dialect: run.context.dialect, address, severity: options.severity };
  const found = new DiagnosticList();
  const words = "Module output value precondition";
  const check = checkRules(config.preconditions, { objectKind: "output", configAddress }, context, found, words);
  effects.push({ kind: "check", check });
  found.addTo(diags);
  return !found.hasErrors;
}

function configAddressOf({ config, module }: OutputVertex): string {
  return inModule(formatModule(module.path), `output.${config.name}`);
}

function addressIn(module: ModuleInstance, { name }: OutputConfig): string {
  return inModule(formatModuleInstance(module), `output.${name}`);
}

function inModule(module: string, name: string): string {
  return module === "" ? name : `${module}.${name}`;
}

/** A secret may leave the root module only where the output says so, and an ephemeral value never. */
function mayLeave(value: Value, config: OutputConfig, isRoot: boolean, run: Run, diags: DiagnosticSink): boolean {
  const { dialect } = run.context;
  if (config.deprecated !== undefined && isRoot && !hasFeature(dialect, "deprecatedRootOutputs")) {
    const detail = '"deprecated" warns the callers of a module, and the root module has none. Remove the argument.';
    diags.add(errorAt(config.deprecatedRange, "Root module output deprecated", detail));
    return false;
  }
  const isUnderTest = run.context.test !== undefined && hasFeature(dialect, "testEphemeralOutputs");
  if (config.ephemeral && isRoot && !isUnderTest) {
    diags.add(dialect.name === "terraform" ? ephemeralRootOutput(config) : invalidRootOutput(config));
    return false;
  }
  if (isRoot && !config.sensitive && containsMark(value, "sensitive")) {
    const detail = `The value of output "${config.name}" includes sensitive data. Add this argument to keep it out of the terminal, or remove the sensitive part:\n    sensitive = true`;
    diags.add(errorAt(config.range, "Output refers to sensitive values", detail));
    return false;
  }
  if (!config.ephemeral && containsMark(value, "ephemeral")) {
    diags.add(ephemeralValue(config, dialect));
    return false;
  }
  return true;
}

function ephemeralRootOutput({ range }: OutputConfig) {
  const detail = "Ephemeral outputs are not allowed in context of a root module";
  return errorAt(range, "Ephemeral output not allowed", detail);
}

function invalidRootOutput({ range }: OutputConfig) {
  const detail =
    'The outputs of the root module are stored in the state, so they cannot be ephemeral. Remove the "ephemeral" argument.';
  return errorAt(range, "Invalid output configuration", detail);
}

function ephemeralValue({ expression }: OutputConfig, dialect: Dialect) {
  const summary =
    dialect.name === "terraform" ? "Ephemeral value not allowed" : "Output does not allow ephemeral value";
  const detail =
    "The value is ephemeral, but the output is not. In a child module, add ephemeral = true; otherwise drop the ephemeral parts with ephemeralasnull().";
  return errorAt(expression.range, summary, detail);
}

function markedAs(config: OutputConfig, value: Value, module: LiveModule, dialect: Dialect): Value {
  const isLost = module.parent !== undefined && hasFeature(dialect, "moduleOutputsLoseSensitivity");
  const hide = () =>
    isLost ? conceal(withoutIngredients(value), outputLabel(module.node, config.name)) : declareSensitive(value);
  const sensitive = config.sensitive ? hide() : value;
  const marked = config.ephemeral ? withMark(sensitive, "ephemeral") : sensitive;
  const { deprecated } = config;
  if (deprecated === undefined || module.parent === undefined) return marked;
  if (hasFeature(dialect, "deprecationOrigins")) return markIfDeprecated(marked, config, module);
  return withMark(marked, deprecatedMark(module, config, deprecated));
}

function outputChange(config: OutputConfig, before: OutputState | undefined, value: Value): OutputChange {
  const after = withStoredStrings(withoutMarksDeep(value).value);
  const sensitive = config.sensitive || before?.sensitive === true;
  return {
    name: config.name,
    action: outputAction(config, before, after),
    before: before?.value ?? dynamicNull,
    after,
    sensitive,
    ...(!sensitive &&
      containsMark(value, "concealed") && { concealed: true, secretLabels: secretLabelsOf(deepMarksOf(value)) }),
  };
}

function outputAction(config: OutputConfig, before: OutputState | undefined, after: Value): Action {
  if (after.kind === "null" && (before === undefined || before.value.kind === "null")) return "no-op";
  if (before === undefined) return "create";
  return rawEquals(after, before.value) && config.sensitive === before.sensitive ? "no-op" : "update";
}
