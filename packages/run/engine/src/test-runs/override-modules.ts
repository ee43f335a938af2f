import { formatModule, formatModuleInstance, type ModuleInstance, type Module as ModulePath } from "@landform/addrs";
import type { Module, ModuleNode, OverrideModule } from "@landform/config";
import { dynamicNull, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import type { Expression } from "@landform/hcl";
import { referencesIn } from "@landform/lang";

/** The outputs of one module instance, where an override names it by a key. */
export function outputsGivenTo(
  instance: ModuleInstance,
  overrides: readonly OverrideModule[],
): ReadonlyMap<string, Value> | undefined {
  const isNamed = ({ target }: OverrideModule) =>
    target.length === instance.length &&
    hasKey(target) &&
    target.every(({ name, key }, index) => {
      const step = instance[index];
      // Only the last step may stand for all instances.
      return step?.name === name && (key === step.key || (key === undefined && index === target.length - 1));
    });
  return overrides.find(isNamed)?.outputs;
}

/**
 * Reduce each module that is overridden with all its instances to its variables, the given outputs, and the local values
 * and validation rules that can be evaluated without its resources. Returns `root` itself if there is no such module.
 */
export function withOverriddenModules(
  root: ModuleNode,
  overrides: readonly OverrideModule[],
  dialect: Dialect,
): ModuleNode {
  const whole = wholeOverrides(root, overrides, dialect);
  if (whole.length === 0) return root;
  const rewrite = (node: ModuleNode): ModuleNode => {
    const override = overrideOf(node, whole);
    if (override !== undefined)
      return { ...node, module: reduced(node.module, override, dialect), children: new Map() };
    return { ...node, children: new Map(Array.from(node.children, ([name, child]) => [name, rewrite(child)])) };
  };
  const config = rewrite(root);
  if (!hasFeature(dialect, "importsSkipOverriddenModules")) return config;
  const isOverridden = (path: ModulePath) =>
    whole.some(({ target }) => target.every(({ name }, index) => path[index] === name));
  const imports = root.module.imports.filter(({ target }) => !isOverridden(target.module));
  return { ...config, module: { ...config.module, imports } };
}

/** The overrides that stand for all instances of their module. */
export function wholeOverrides(
  root: ModuleNode,
  overrides: readonly OverrideModule[],
  dialect: Dialect,
): readonly OverrideModule[] {
  const isExact = hasFeature(dialect, "overridesNameModuleInstances");
  return overrides.filter(({ target }) => !hasKey(target) && !(isExact && isInRepeatedModule(root, target)));
}

export function overrideOf({ path }: ModuleNode, whole: readonly OverrideModule[]): OverrideModule | undefined {
  return whole.find(({ target }) => formatModuleInstance(target) === formatModule(path));
}

function isInRepeatedModule(node: ModuleNode | undefined, [step, ...inner]: ModuleInstance): boolean {
  if (node === undefined || step === undefined || inner.length === 0) return false;
  const call = node.module.moduleCalls.get(step.name);
  return (call?.count ?? call?.forEach) !== undefined || isInRepeatedModule(node.children.get(step.name), inner);
}

function hasKey(target: ModuleInstance): boolean {
  return target.some(({ key }) => key !== undefined);
}

function reduced(module: Module, { outputs: given }: OverrideModule, dialect: Dialect): Module {
  const isEvaluable = evaluableWithoutResources(module, dialect);
  const outputs = Array.from(module.outputs, ([name, output]) => {
    const value = given.get(name) ?? dynamicNull;
    const expression = { kind: "literal", value, range: output.expression.range } as const;
    return [name, { ...output, expression, dependsOn: [], preconditions: [] }] as const;
  });
  // A rule that needs a resource has an unknown result, which does not fail.
  const variables = Array.from(module.variables, ([name, variable]) => {
    const validations = variable.validations.filter((rule) => [rule.condition, rule.errorMessage].every(isEvaluable));
    return [name, { ...variable, validations }] as const;
  });
  return {
    ...module,
    providerConfigs: new Map(),
    variables: new Map(variables),
    locals: new Map([...module.locals].filter(([, { expression }]) => isEvaluable(expression))),
    outputs: new Map(outputs),
    moduleCalls: new Map(),
    managedResources: new Map(),
    dataResources: new Map(),
    ephemeralResources: new Map(),
    actions: new Map(),
    checks: new Map(),
    imports: [],
    moved: [],
    removed: [],
  };
}

/** A test for expressions that need no resource, module call or provider, not even through local values. */
function evaluableWithoutResources({ locals }: Module, dialect: Dialect): (expression: Expression) => boolean {
  const known = new Map<string, boolean>();
  const isLocalEvaluable = (name: string): boolean => {
    const local = locals.get(name);
    if (local !== undefined && !known.has(name)) {
      // A cycle ends here.
      known.set(name, false);
      known.set(name, isEvaluable(local.expression));
    }
    return known.get(name) === true;
  };
  const isEvaluable = (expression: Expression): boolean =>
    referencesIn(expression, new DiagnosticList(), { dialect }).every(({ subject }) =>
      subject.kind === "local" ? isLocalEvaluable(subject.name) : alwaysAvailable.has(subject.kind),
    );
  return isEvaluable;
}

const alwaysAvailable: ReadonlySet<string> = new Set(["variable", "path", "terraform"]);
