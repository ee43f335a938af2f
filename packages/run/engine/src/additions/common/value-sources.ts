import { parseReference, type Reference } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { callerOf } from "@landform/config";
import { attributeStep, type Path, type PathStep } from "@landform/cty";
import { addToGroup, DiagnosticList } from "@landform/diagnostics";
import { type Expression, type Traversal, type TraversalStep, traversalsIn, walkExpressions } from "@landform/hcl";
import { expressionsInBody } from "@landform/lang";
import type { BlockSchema } from "@landform/schema";
import { bodyReferences } from "../../evaluate/body-references.js";
import type { ConfigGraphInput } from "../../graph/config-graph-input.js";
import { isProgramCheck } from "../../graph/program-checks.js";
import { referencesOf } from "../../graph/references-of.js";
import type { ConfigVertex, ResourceVertex } from "../../graph/vertex.js";
import { VertexIndex } from "../../graph/vertex-index.js";
import { resourceSchema } from "../../providers/schemas.js";

/**
 * The resources, input variables and functions that some expressions may read, directly or through local values, module
 * variables and module outputs.
 */
export interface Sources {
  /**
   * For each resource block, the names of the attributes that are read. `undefined` in the set means that any attribute
   * may be read.
   */
  readonly attributes: ReadonlyMap<ResourceVertex, ReadonlySet<string | undefined>>;
  /**
   * For each resource block, the full paths that are read, such as `.tags["Name"]`, as far as the references spell them
   * out.
   */
  readonly paths: ReadonlyMap<ResourceVertex, readonly Path[]>;
  /** The names of the root module's input variables that are read. */
  readonly variables: ReadonlySet<string>;
  readonly functions: ReadonlySet<string>;
}

type Input = Pick<ConfigGraphInput, "config" | "schemas" | "dialect">;

/**
 * Finds what expressions read by following their references, without evaluating anything. Unlike the dependency graph,
 * it ignores `depends_on`.
 */
export class ValueSources {
  readonly #vertices: readonly ConfigVertex[];
  readonly #input: Input;
  readonly #index: VertexIndex;
  readonly #outputs = new Map<ModuleNode, ConfigVertex[]>();

  constructor(vertices: readonly ConfigVertex[], input: Input) {
    this.#vertices = vertices;
    this.#input = input;
    this.#index = new VertexIndex(vertices, input.config);
    for (const vertex of vertices) if (vertex.kind === "output") addToGroup(this.#outputs, vertex.module, vertex);
  }

  /** What the argument, or the nested blocks, called `name` read in a resource block. */
  ofArgument(resource: ResourceVertex, name: string): Sources {
    const search = this.#search();
    const schema = this.#schemaOf(resource);
    if (schema !== undefined) search.addBody(resource, narrowed(schema, name));
    return search.finish();
  }

  ofExpressions(module: ModuleNode, expressions: readonly Expression[]): Sources {
    const search = this.#search();
    for (const expression of expressions) search.addExpression(module, expression);
    return search.finish();
  }

  /**
   * Everything that the configuration really uses: what resources, providers, conditions and the root module's outputs
   * read. A value that only flows into an unused local value or module output is left out.
   */
  ofEverything(): Sources {
    const search = this.#search();
    for (const vertex of this.#vertices) {
      if (!passesValueOn(vertex)) this.#addUses(vertex, search);
      if (vertex.kind === "output" && vertex.module.path.length === 0) search.follow(vertex);
    }
    return search.finish();
  }

  #addUses(vertex: ConfigVertex, search: Search): void {
    const skipped = new Set(orderingReferences(vertex));
    const schema = vertex.kind === "expansion" ? this.#schemaOf(vertex.resource) : undefined;
    if (vertex.kind === "expansion" && schema !== undefined) {
      search.addBody(vertex.resource, schema);
      for (const each of bodyReferences(vertex.resource.config.body, schema, this.#input.dialect).references)
        skipped.add(each);
    }
    for (const { module, references } of referencesOf(vertex, this.#input)) {
      for (const reference of references) if (!skipped.has(reference)) search.addReference(module, reference);
    }
  }

  #schemaOf({ provider, config }: ResourceVertex): BlockSchema | undefined {
    return resourceSchema(this.#input.schemas, provider.provider, config)?.block;
  }

  #search(): Search {
    return new Search(this.#index, this.#outputs, this.#input);
  }
}

/** Returns `expressions`, plus their block's `forEach` expression if any of them reads `each.value`. */
export function withForEach(
  expressions: readonly Expression[],
  forEach: Expression | undefined,
): readonly Expression[] {
  const readsElement = (expression: Expression): boolean =>
    traversalsIn(expression).some(({ root, steps }) => root === "each" && nameOf(steps[0]) === "value");
  return forEach !== undefined && expressions.some(readsElement) ? [...expressions, forEach] : expressions;
}

/**
 * Whether a variable, output or local value has no effect of its own, such as a validation, so that it matters only if
 * something else reads it.
 */
function passesValueOn(vertex: ConfigVertex): boolean {
  if (vertex.kind === "variable") return vertex.config.validations.length === 0;
  if (vertex.kind === "output") return vertex.config.preconditions.length === 0;
  return vertex.kind === "local" && !isProgramCheck(vertex);
}

function orderingReferences(vertex: ConfigVertex): readonly Reference[] {
  if (vertex.kind === "expansion") return vertex.resource.config.dependsOn;
  if (vertex.kind === "moduleCall") return vertex.call.dependsOn;
  return vertex.kind === "output" ? vertex.config.dependsOn : [];
}

function narrowed({ attributes, blockTypes }: BlockSchema, name: string): BlockSchema {
  return {
    attributes: new Map([...attributes].filter(([each]) => each === name)),
    blockTypes: new Map([...blockTypes].filter(([each]) => each === name)),
  };
}

/** Collects the resources, variables and functions that the added expressions read. `finish` returns the result. */
class Search {
  readonly #index: VertexIndex;
  readonly #outputs: ReadonlyMap<ModuleNode, readonly ConfigVertex[]>;
  readonly #input: Input;
  readonly #attributes = new Map<ResourceVertex, Set<string | undefined>>();
  readonly #paths = new Map<ResourceVertex, Path[]>();
  readonly #variables = new Set<string>();
  readonly #functions = new Set<string>();
  readonly #followed = new Set<ConfigVertex>();

  constructor(index: VertexIndex, outputs: ReadonlyMap<ModuleNode, readonly ConfigVertex[]>, input: Input) {
    this.#index = index;
    this.#outputs = outputs;
    this.#input = input;
  }

  addBody({ module, config }: ResourceVertex, schema: BlockSchema): void {
    for (const { expression } of expressionsInBody(config.body, schema)) this.addExpression(module, expression);
  }

  addReference(module: ModuleNode, reference: Reference, ofElement?: string): void {
    for (const vertex of this.#index.referredTo(module, reference)) {
      if (vertex.kind !== "resource") this.follow(vertex);
      else {
        const names = this.#attributes.get(vertex) ?? new Set();
        const path = pathOf(vertex, reference, ofElement);
        this.#attributes.set(vertex, names.add(path[0]?.kind === "attribute" ? path[0].name : undefined));
        addToGroup(this.#paths, vertex, path);
      }
    }
  }

  follow(vertex: ConfigVertex): void {
    this.#followed.add(vertex);
  }

  finish(): Sources {
    // Iterating over the set also visits the vertices that the loop adds to it.
    for (const vertex of this.#followed) {
      if (vertex.kind === "local" || vertex.kind === "output") {
        this.addExpression(vertex.module, vertex.config.expression);
      } else if (vertex.kind === "variable" && vertex.module.path.length === 0) {
        this.#variables.add(vertex.config.name);
      } else if (vertex.kind === "variable" && vertex.input !== undefined) {
        const caller = callerOf(this.#input.config, vertex.module) ?? vertex.module;
        for (const each of withForEach([vertex.input], vertex.module.call?.forEach)) this.addExpression(caller, each);
      } else if (vertex.kind === "moduleEnd") {
        for (const output of this.#outputs.get(vertex.called) ?? []) this.follow(output);
      }
    }
    return { attributes: this.#attributes, paths: this.#paths, variables: this.#variables, functions: this.#functions };
  }

  addExpression(module: ModuleNode, expression: Expression): void {
    const ofElements = attributesOfElements(expression);
    for (const traversal of traversalsIn(expression, ({ name }) => this.#functions.add(name))) {
      const reference = parseReference(traversal, new DiagnosticList(), { dialect: this.#input.dialect });
      if (reference !== undefined) this.addReference(module, reference, ofElements.get(traversal));
    }
  }
}

/**
 * The attribute path that a reference reads in a resource's objects, such as `.id` for `aws_instance.web[0].id`. Empty
 * if the reference may read any attribute.
 */
function pathOf({ config }: ResourceVertex, reference: Reference, ofElement?: string): Path {
  const isRepeated = (config.count ?? config.forEach) !== undefined;
  const { subject, remaining } = reference;
  if (subject.kind === "resourceInstance" || !isRepeated) return remaining.flatMap(pathStepOf);
  if (remaining.length > 0) return remaining.slice(1).flatMap(pathStepOf);
  return ofElement === undefined ? [] : [attributeStep(ofElement)];
}

function pathStepOf(step: TraversalStep): readonly PathStep[] {
  if (step.kind === "attribute") return [attributeStep(step.name)];
  return step.kind === "index" ? [{ kind: "index", key: step.key }] : [];
}

/** Finds each `a[key].name` and `a[*].name` in `expression`, and maps the traversal `a` to the attribute `name`. */
function attributesOfElements(expression: Expression): ReadonlyMap<Traversal, string | undefined> {
  const names = new Map<Traversal, string | undefined>();
  walkExpressions(expression, (inner) => {
    if (inner.kind === "splat" && inner.source.kind === "traversal") {
      const [first] = inner.each.steps;
      names.set(inner.source.traversal, nameOf(first?.kind === "literal" ? first.step : undefined));
    } else if (inner.kind === "relativeTraversal" && inner.source.kind === "index") {
      const { collection } = inner.source;
      if (collection.kind === "traversal") names.set(collection.traversal, nameOf(inner.steps[0]));
    }
  });
  return names;
}

function nameOf(step: TraversalStep | undefined): string | undefined {
  return step?.kind === "attribute" ? step.name : undefined;
}
