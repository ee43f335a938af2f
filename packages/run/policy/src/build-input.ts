import {
  type AbsProviderConfig,
  formatAbsActionInstance,
  formatAbsProviderConfig,
  formatAction,
  formatModule,
  formatProvider,
  impliedProvider,
  isBuiltInProvider,
} from "@landform/addrs";
import type { ModuleValues } from "@landform/analysis";
import { dynamicUnknown, objectValue, type Value } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import { type BlockSchema, emptyValue } from "@landform/schema";
import { actionList } from "./action-list.js";
import { addChanges, objectOrNull } from "./add-changes.js";
import { blockValue, rootValues } from "./block-values.js";
import type { PlanToCheck } from "./plan-to-check.js";
import { keyOf, PolicyInput, variablesKey } from "./policy-input.js";
import { rootVariables } from "./root-variables.js";
import { SchemaFamily } from "./schema-family.js";

/** Everything that policies can see of a plan. No value is converted or evaluated until it is read. */
export function buildInput(subject: PlanToCheck): PolicyInput {
  const { plan, root, providers } = subject;
  const input = new PolicyInput();
  const values = rootValues(subject);
  addChanges(input, subject, values);
  addOutputs(input, subject);
  addInvocations(input, subject, values);
  const family = new SchemaFamily(() => providers.map(({ provider }) => provider.block));
  addModule(input, subject, values, family);
  addDefaultProviders(input, subject, family);
  input.slot({
    key: variablesKey,
    address: "var",
    planned: () => objectValue(rootVariables(plan, root)),
    isSecret: (name = "") => root.module.variables.get(name)?.sensitive === true,
  });
  return input;
}

function addOutputs(input: PolicyInput, { plan, root }: PlanToCheck): void {
  for (const change of plan.outputChanges) {
    const { name, action, sensitive } = change;
    const address = `output.${name}`;
    const key = keyOf({ kind: "output", name });
    const isSecret = (): boolean => sensitive || change.concealed === true || change.secretLabels !== undefined;
    const before = input.slot({ key: `before ${key}`, address, planned: () => change.before, isSecret });
    const after = input.slot({ key, address, planned: () => change.after, isSecret });
    const output = input.item("An output", {
      address,
      name,
      actions: actionList(action, input.reader.fail),
      isSensitive: sensitive,
      get before() {
        return before.read();
      },
      get after() {
        return after.read();
      },
    });
    input.add(address, root.module.outputs.get(name)?.range, ({ outputs }) => outputs.push(output));
  }
}

function addInvocations(input: PolicyInput, { plan, providers, schemasOf }: PlanToCheck, root: ModuleValues): void {
  const family = new SchemaFamily(() =>
    providers.flatMap(({ actions }) => Array.from(actions.keys(), (type) => actions.get(type)?.block)),
  );
  for (const each of plan.invocations) {
    const { module, action } = each.address;
    const address = formatAbsActionInstance(each.address);
    const slot = input.slot({
      key: keyOf({ kind: "invocation", invocation: each }),
      address,
      owner: action.type,
      schema: schemasOf(each.provider.provider)?.actions.get(action.type)?.block,
      planned: () => each.config,
      isExpected: (path) => family.has(path),
    });
    const invocation = input.item("An invocation", {
      address,
      type: action.type,
      get config() {
        return objectOrNull(slot.read());
      },
    });
    const { node } = root.at(module);
    const block = node.module.actions.get(formatAction(action)) ?? node.call;
    input.add(address, block?.range, ({ invocations }) => invocations.push(invocation));
  }
}

/** Many providers do not mark their credentials as sensitive, because no plan shows their arguments. */
const credential = /secret|password|token|credentials|(?:^|_)key$/;

/** Add a module's `provider` and `module` blocks, and those of the modules that it calls. */
function addModule(input: PolicyInput, subject: PlanToCheck, values: ModuleValues, family: SchemaFamily): void {
  const { path, module } = values.node;
  for (const { name, alias, body, range } of module.providerConfigs.values()) {
    const provider = module.configuredProviders.get(name) ?? impliedProvider(name, subject.dialect.registryHost);
    const config = { module: path, provider, ...(alias !== undefined && { alias }) };
    addProvider(input, subject, {
      config,
      name,
      range,
      family,
      planned: (schema) => blockValue(body, schema, values),
    });
  }
  for (const { name, source, versionConstraint, range } of module.moduleCalls.values()) {
    const child = values.node.children.get(name);
    const address = formatModule([...path, name]);
    const versions = { versionConstraint: versionConstraint?.constraint, version: child?.version };
    const item = input.item("A module", { address, name, source, ...versions });
    input.add(address, range, ({ modules }) => modules.push(item));
    if (child !== undefined) addModule(input, subject, values.at([{ name, key: undefined }]), family);
  }
}

/** A provider that has no block is configured all the same, without arguments. */
function addDefaultProviders(input: PolicyInput, subject: PlanToCheck, family: SchemaFamily): void {
  const { changes, invocations, priorState } = subject.plan;
  const planned = (schema: BlockSchema | undefined): Value => (schema ? emptyValue(schema) : dynamicUnknown);
  for (const { provider: config } of [...changes, ...invocations, ...priorState.resources.values()]) {
    if (isBuiltInProvider(config.provider) || input.ranges.has(formatAbsProviderConfig(config))) continue;
    addProvider(input, subject, {
      config,
      name: config.provider.type,
      range: undefined,
      family,
      planned,
    });
  }
}

interface ProviderParts {
  readonly config: AbsProviderConfig;
  readonly name: string;
  readonly range: SourceRange | undefined;
  readonly family: SchemaFamily;
  readonly planned: (schema: BlockSchema | undefined) => Value;
}

function addProvider(input: PolicyInput, subject: PlanToCheck, parts: ProviderParts): void {
  const { config, name, range, family, planned } = parts;
  const address = formatAbsProviderConfig(config);
  const schema = subject.schemasOf(config.provider)?.provider.block;
  const slot = input.slot({
    key: keyOf({ kind: "provider", address: config }),
    address,
    schema,
    owner: `provider.${name}`,
    planned: () => planned(schema),
    mayChange: true,
    isExpected: (names) => family.has(names),
    isSecret: (attribute = "") => credential.test(attribute),
  });
  const item = input.item("A provider", {
    address,
    module: formatModule(config.module),
    name,
    alias: config.alias,
    provider: formatProvider(config.provider),
    get config() {
      return slot.read();
    },
  });
  input.add(address, range, ({ providers }) => providers.push(item));
}
