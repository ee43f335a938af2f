import { formatLocalProviderConfig } from "@landform/addrs";
import { allResources, type Module, type ModuleNode, type ProviderConfig } from "@landform/config";
import { dynamic, dynamicUnknown } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { type Body, mergeBodies } from "@landform/hcl";
import type { ProviderSchemas } from "@landform/provider-protocol";
import type { BlockSchema } from "@landform/schema";
import { emptyState } from "@landform/state";
import { evaluateBody } from "../evaluate/evaluate-value.js";
import { instanceData, repeatedBy } from "../evaluate/repetition.js";
import { buildGraph } from "../graph/build-graph.js";
import { wholeGraph } from "../graph/config-graph.js";
import type { ConfigVertex } from "../graph/vertex.js";
import type { OperationContext } from "../operation.js";
import { usedProviders } from "../providers/load-schemas.js";
import { Schemas } from "../providers/schemas.js";
import { withProviders } from "../providers/with-providers.js";
import { type Findings, nothingFound } from "../resource/findings.js";
import { indexState } from "../state-index.js";
import { createRun } from "../walk/create-run.js";
import type { Run } from "../walk/run.js";
import { validateVertex } from "../walk/validate/validate-vertex.js";
import { recordValue, walk } from "../walk/walk.js";

/**
 * Validate the root module of `given` alone, for an editor. Unlike `validate`, this continues after errors, accepts that
 * providers and called modules are missing, and looks only at the variables and outputs of called modules.
 */
export function validateModule(given: OperationContext): Promise<readonly Diagnostic[]> {
  const children = new Map([...given.config.children].map(([name, child]) => [name, interfaceOf(child)]));
  const config = { ...given.config, module: withPassedProviders(given.config.module), children };
  const context = { ...given, config };
  return withProviders(context, async (providers) => {
    const found = new Map<string, ProviderSchemas>();
    for (const [name, provider] of usedProviders(context, emptyState)) {
      const schemas = await providers.schemasOf(provider);
      if (schemas !== undefined) found.set(name, schemas);
    }
    const schemas = new Schemas(found, providers.provisioners);
    const diags = new DiagnosticList();
    const input = { config, state: indexState(emptyState), schemas, dialect: context.dialect, isValidation: true };
    const graph = buildGraph({ ...wholeGraph, continuesAfterErrors: true }, input, diags);
    if (graph === undefined) return diags.items;
    const run = createRun({ context, schemas, providers, variables: new Map(), isApply: false, isValidation: true });
    // The walk would skip what depends on a vertex with errors. The value of that vertex is unknown instead.
    const conclude = (vertex: ConfigVertex, { diagnostics, effects }: Findings): Findings => {
      for (const problem of diagnostics) diags.add(atArgument(problem, vertex));
      return { diagnostics: [], effects };
    };
    const execute = (vertex: ConfigVertex): Findings | Promise<Findings> => {
      const isArgument = vertex.kind === "variable" && vertex.input !== undefined;
      if (vertex.module !== config && !isArgument) return nothingFound;
      const findings = validateVertex(vertex, run);
      return findings instanceof Promise ? findings.then((each) => conclude(vertex, each)) : conclude(vertex, findings);
    };
    await walk(graph, { name: "walkValidate", run, execute, record: (effect) => recordValue(effect, run) }, diags);
    for (const block of withoutSchema(config, schemas)) validateAsWritten(block, run, diags);
    return diags.items;
  });
}

const none: ReadonlyMap<string, never> = new Map<string, never>();

/** What a caller sees of a module. A validation rule is kept, but a local value that it refers to is unknown. */
function interfaceOf(node: ModuleNode): ModuleNode {
  const { module } = node;
  const unknown = <T extends { readonly range: Body["range"] }>(named: ReadonlyMap<string, T>, rest = {}) =>
    new Map(
      [...named].map(([name, each]) => {
        const expression = { kind: "literal", value: dynamicUnknown, range: each.range } as const;
        return [name, { ...each, expression, ...rest }];
      }),
    );
  const visible: Module = {
    ...module,
    locals: unknown(module.locals),
    outputs: unknown(module.outputs, { dependsOn: [], preconditions: [] }),
    moduleCalls: none,
    managedResources: none,
    dataResources: none,
    ephemeralResources: none,
    actions: none,
    checks: none,
    providerConfigs: none,
    imports: [],
  };
  return { ...node, module: visible, children: none };
}

/** Declare the provider configurations that the module expects from its caller. */
function withPassedProviders(module: Module): Module {
  const passed = [...module.requiredProviders.values()].flatMap(({ configurationAliases, range }) =>
    configurationAliases.map((local): [string, ProviderConfig] => [
      formatLocalProviderConfig(local),
      { ...local, name: local.localName, body: mergeBodies([]), range, nameRange: range },
    ]),
  );
  return { ...module, providerConfigs: new Map([...passed, ...module.providerConfigs]) };
}

/** A value that a called module rejects is shown at the argument, where OpenTofu points at the variable. */
function atArgument(problem: Diagnostic, vertex: ConfigVertex): Diagnostic {
  if (vertex.kind !== "variable" || vertex.input === undefined) return problem;
  const { subject } = problem;
  const isAtVariable =
    subject?.filename === vertex.config.range.filename && subject.start.byte === vertex.config.range.start.byte;
  return isAtVariable ? { ...problem, subject: vertex.input.range } : problem;
}

type Repeatable = Parameters<typeof repeatedBy>[0] & { readonly body: Body; readonly checkName?: string };

/** The blocks whose arguments the walk passes over, because their provider or module is missing. */
function withoutSchema({ module, children }: ModuleNode, schemas: Schemas): readonly Repeatable[] {
  return [
    ...[...allResources(module)].filter(({ provider }) => schemas.get(provider) === undefined),
    ...[...module.moduleCalls.values()].filter(({ name }) => !children.has(name)),
    ...[...module.providerConfigs.values()].filter(({ name }) => {
      const provider = module.configuredProviders.get(name);
      return provider !== undefined && schemas.get(provider) === undefined;
    }),
  ];
}

function validateAsWritten(block: Repeatable, run: Run, diags: DiagnosticSink): void {
  const { body, checkName } = block;
  if (body.kind !== "native") return;
  const by = repeatedBy(block);
  const data = by === undefined ? undefined : instanceData({ kind: "unknown", by }, undefined);
  const scope = run.scopes.in(run.modules.root, data, checkName === undefined ? undefined : { checkName });
  evaluateBody(body, schemaAsWritten([body]), scope, diags);
}

/** A schema that allows whatever `bodies` have. */
function schemaAsWritten(bodies: readonly Body[]): BlockSchema {
  const native = bodies.filter((body) => body.kind === "native");
  const names = native.flatMap(({ attributes }) => [...attributes.keys()]);
  const nested = native.flatMap(({ blocks }) =>
    blocks.map(({ type, labels: [label = ""], body }) =>
      type === "dynamic" && body.kind === "native"
        ? { type: label, bodies: body.blocks.map((content) => content.body) }
        : { type, bodies: [body] },
    ),
  );
  const blockTypes = [...Map.groupBy(nested, ({ type }) => type)].map(([type, blocks]) => {
    const block = schemaAsWritten(blocks.flatMap((each) => each.bodies));
    return [type, { nesting: "list", block, minItems: 0, maxItems: 0 }] as const;
  });
  const attributes = new Map(names.map((name) => [name, { type: dynamic, optional: true }]));
  return { attributes, blockTypes: new Map(blockTypes) };
}
