import { formatConfigResource, type Reference, type Referenceable } from "@landform/addrs";
import type { CheckConfig, CheckRule, ModuleNode, ResourceConfig } from "@landform/config";
import { callerOf } from "@landform/config";
import type { DiagnosticSink } from "@landform/diagnostics";
import type { Body, Expression } from "@landform/hcl";
import { referencesIn } from "@landform/lang";
import type { BlockSchema } from "@landform/schema";
import { bodyReferences } from "../evaluate/body-references.js";
import { connectionSchema } from "../providers/provisioner-schemas.js";
import { resourceSchema } from "../providers/schemas.js";
import { importsByTarget } from "../refactoring/import-targets.js";
import type { ConfigGraphInput } from "./config-graph-input.js";
import type { ConfigVertex, ResourceVertex } from "./vertex.js";

/** What a vertex refers to, seen from `module`. */
export interface VertexReferences {
  readonly module: ModuleNode;
  readonly references: readonly Reference[];
}

type Input = Pick<ConfigGraphInput, "config" | "schemas" | "dialect">;

const none: readonly never[] = [];
const known = new WeakMap<ConfigVertex, readonly VertexReferences[]>();

/** All references in the expressions that make `vertex` what it is. Found once, however often they are asked for. */
export function referencesOf(vertex: ConfigVertex, input: Input): readonly VertexReferences[] {
  // What a resource block refers to, its expansion waits for.
  if (vertex.kind === "resource") return none;
  const before = known.get(vertex);
  if (before !== undefined) return before;
  const found = findReferences(vertex, input);
  known.set(vertex, found);
  return found;
}

function findReferences(vertex: ConfigVertex, input: Input): readonly VertexReferences[] {
  const { module } = vertex;
  switch (vertex.kind) {
    case "variable": {
      const caller = callerOf(input.config, module) ?? module;
      const rules = inRules(vertex.config.validations, input).filter(
        ({ subject }) => !isVariable(subject, vertex.config.name),
      );
      return [
        { module: caller, references: inExpressions([vertex.input], input) },
        { module, references: rules },
      ];
    }
    case "local":
      return [{ module, references: inExpressions([vertex.config.expression], input) }];
    case "output": {
      const { expression, dependsOn, preconditions } = vertex.config;
      return [
        { module, references: [...inExpressions([expression], input), ...dependsOn, ...inRules(preconditions, input)] },
      ];
    }
    case "moduleCall": {
      const { count, forEach, enabled, dependsOn, providers } = vertex.call;
      const providerKeys = providers.map(({ inParent }) => inParent.key);
      const removed = module.module.stackComponents?.removed.filter(({ name }) => name === vertex.call.name) ?? [];
      const keys = [...providerKeys, ...removed.flatMap((block) => [block.forEach, block.key])];
      return [{ module, references: [...inExpressions([count, forEach, enabled, ...keys], input), ...dependsOn] }];
    }
    case "provider": {
      const schema = input.schemas.get(vertex.address.provider)?.provider.block;
      if (vertex.config === undefined || schema === undefined) return [{ module, references: [] }];
      const { body, forEach } = vertex.config;
      return [{ module, references: [...inExpressions([forEach], input), ...inBody(body, schema, input)] }];
    }
    case "expansion": {
      const own = { module, references: inResource(vertex.resource, input) };
      if (importsByTarget(input.config).size === 0) return [own];
      return [own, ...inImports(vertex.resource, input)];
    }
    case "check":
      return [{ module, references: [...inRules(vertex.config.asserts, input), ...ownData(vertex.config)] }];
    case "actionBlock": {
      const { count, forEach, body } = vertex.config;
      const inConfig = body === undefined ? [] : inBody(body, vertex.schema, input);
      return [{ module, references: [...inExpressions([count, forEach], input), ...inConfig] }];
    }
    case "trigger":
      return [{ module, references: inExpressions([vertex.config.condition], input) }];
    case "directInvocation":
    case "resource":
    case "orphan":
    case "moduleEnd":
      return [{ module, references: [] }];
  }
}

/** Whether the data source of a check could be read counts also where no assertion refers to it. */
function ownData({ dataResource }: CheckConfig): readonly Reference[] {
  if (dataResource === undefined) return [];
  const { type, name, range } = dataResource;
  return [{ subject: { kind: "resource", resource: { mode: "data", type, name } }, range, remaining: [] }];
}

/** A variable's own rules are about its value, which is there when they are evaluated. */
function isVariable(subject: Referenceable, name: string): boolean {
  return subject.kind === "variable" && subject.name === name;
}

function inResource(vertex: ResourceVertex, input: Input): readonly Reference[] {
  const { config } = vertex;
  const schema = resourceSchema(input.schemas, vertex.provider.provider, config);
  const meta = [
    config.count,
    config.forEach,
    config.providerRef?.key,
    config.list?.limit,
    config.list?.includeResource,
  ];
  const groups = [
    inExpressions(meta, input),
    inBody(config.body, schema?.block, input),
    config.dependsOn,
    inRules(config.preconditions, input),
    inRules(config.postconditions, input),
    inLifecycle(config, input),
    inProvisioners(config, input),
  ];
  return groups.reduce(joined);
}

/** Most blocks have references in one place only, and that list is shared instead of copied. */
function joined(first: readonly Reference[], second: readonly Reference[]): readonly Reference[] {
  if (second.length === 0) return first;
  return first.length === 0 ? second : first.concat(second);
}

/** What the `import` blocks for a resource refer to, each in its own module. */
function inImports({ address }: ResourceVertex, input: Input): readonly VertexReferences[] {
  const { config } = input;
  const imports = importsByTarget(config).get(formatConfigResource(address)) ?? [];
  return imports.map(({ declaredIn, to, id, identity, forEach }) => ({
    module: declaredIn,
    references: [...inExpressions([id, identity, forEach], input), ...inKeys(to, input)],
  }));
}

/** In an address only computed keys are references. */
function inKeys(address: Expression, input: Input): readonly Reference[] {
  if (address.kind === "relativeTraversal") return inKeys(address.source, input);
  return address.kind === "index" ? [...inKeys(address.collection, input), ...inExpressions([address.key], input)] : [];
}

function inLifecycle({ lifecycle }: ResourceConfig, input: Input): readonly Reference[] {
  const { preventDestroy, enabled, replaceTriggeredBy } = lifecycle;
  const prevent = typeof preventDestroy === "boolean" ? undefined : preventDestroy;
  if ((prevent ?? enabled ?? replaceTriggeredBy[0]) === undefined) return none;
  return inExpressions([prevent, enabled, ...replaceTriggeredBy], input);
}

/** Provisioners for destroying see nothing but their own resource. */
function inProvisioners(config: ResourceConfig, input: Input): readonly Reference[] {
  const provisioners = config.provisioners.filter((provisioner) => provisioner.when === "create");
  if (provisioners.length === 0 && config.connection === undefined) return [];
  const connections = [config.connection, ...provisioners.map(({ connection }) => connection)];
  return [
    ...provisioners.flatMap(({ type, body }) => inBody(body, input.schemas.provisioner(type), input)),
    ...connections.flatMap((connection) =>
      connection === undefined ? [] : inBody(connection.body, connectionSchema, input),
    ),
  ];
}

function inRules(rules: readonly CheckRule[], input: Input): readonly Reference[] {
  if (rules.length === 0) return none;
  return inExpressions(
    rules.flatMap((rule) => [rule.condition, rule.errorMessage]),
    input,
  );
}

function inExpressions(expressions: readonly (Expression | undefined)[], input: Input): readonly Reference[] {
  const given = expressions.filter((expression) => expression !== undefined);
  if (given.length === 0) return none;
  return given.flatMap((expression) => referencesIn(expression, reportedLater, { dialect: input.dialect }));
}

function inBody(body: Body, schema: BlockSchema | undefined, { dialect }: Input): readonly Reference[] {
  return schema === undefined ? [] : bodyReferences(body, schema, dialect).references;
}

/** What can't be a reference is reported when the expression is evaluated. */
const reportedLater: DiagnosticSink = { add: () => {} };
