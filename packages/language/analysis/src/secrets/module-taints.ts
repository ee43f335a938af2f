import { formatConfigResource, formatModule } from "@landform/addrs";
import { inputOf, type ModuleNode, type ResourceConfig } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import { type Block, type Body, type Expression, justAttributes, type Traversal } from "@landform/hcl";
import {
  afterSteps,
  collectionOf,
  isPosition,
  isWhole,
  memberOf,
  nameOf,
  objectOf,
  type Taint,
  taintOf,
  union,
  wholly,
} from "./taint.js";

/** Where the sensitive outputs of other states enter a configuration, without their marks. */
export interface ReceivedSecrets {
  readonly variables: ReadonlySet<string>;
  /** By the address of a data block, the attribute that holds the outputs, and the names of the secret ones. */
  readonly reads: ReadonlyMap<string, { readonly attribute: string; readonly outputs: readonly string[] }>;
  /** Names the secret for people. `source` is the name of a variable, or a key of `reads`. */
  readonly secretLabel?: (source: string, output?: string) => string;
}

export function receivedLabel({ secretLabel }: ReceivedSecrets, source: string, output?: string): string {
  return secretLabel?.(source, output) ?? (output === undefined ? `var.${source}` : `output "${output}" of ${source}`);
}

export function outputLabel({ path }: ModuleNode, name: string): string {
  return `the sensitive output "${name}" of ${formatModule(path)}`;
}

/** The names of the attributes and block types in which a resource's schema has something sensitive. */
export type SensitiveNames = (resource: ResourceConfig) => readonly string[];

type Repeated = Pick<ResourceConfig, "count" | "forEach">;

/** A longer chain of references could overflow the stack, so it counts as tainted. */
const maxDepth = 200;

export const anySecret = "a sensitive value";

interface Trace {
  depth: number;
  readonly received?: ReceivedSecrets | undefined;
  readonly losesOutputs?: boolean;
  /** By the address of a resource's block, and then by the key of an instance. */
  readonly copies?: ReadonlyMap<string, Taint>;
  readonly ignoresNonsensitive?: boolean | undefined;
  /** With this, every secret taints. Without it, only those that a state does not mark. */
  readonly sensitiveNames?: SensitiveNames;
  /** The taint of all that comes from a module which is not installed. */
  readonly missingModule?: string | undefined;
  /** Which instance keys are traced. */
  readonly keys?: "computed" | "received";
}

/** The taints of one module's named values, each computed once. */
export class ModuleTaints {
  readonly #node: ModuleNode;
  readonly #parent: ModuleTaints | undefined;
  readonly #trace: Trace;
  readonly #children = new Map<string, ModuleTaints>();
  readonly #known = new Map<string, Taint>();

  constructor(node: ModuleNode, parent: ModuleTaints | undefined, trace: Trace) {
    this.#node = node;
    this.#parent = parent;
    this.#trace = trace;
  }

  child(name: string): ModuleTaints | undefined {
    const node = this.#node.children.get(name);
    if (node !== undefined && !this.#children.has(name))
      this.#children.set(name, new ModuleTaints(node, this, this.#trace));
    return this.#children.get(name);
  }

  output(name: string): Taint {
    const config = this.#node.module.outputs.get(name);
    const isFollowed = this.#parent !== undefined && (this.#trace.losesOutputs === true || this.#followsAll);
    if (config?.sensitive === true && isFollowed) return outputLabel(this.#node, name);
    return this.#once(`output ${name}`, () => this.#of(config?.expression));
  }

  arguments(isData: boolean, type: string, name: string): Taint {
    const config = this.#resourceConfig(isData, type, name);
    if (config === undefined) return false;
    const address = this.#addressOf(config);
    const read = this.#trace.received?.reads.get(address);
    if (read) {
      const outputs = objectOf(read.outputs.map((output) => [output, this.#receivedTaint(address, output)]));
      return objectOf([[read.attribute, outputs]]);
    }
    const taint = this.#once(`${config.mode} ${type}.${name}`, () => this.#inBody(config.body, config));
    const copiesInput = type === "terraform_data" && typeof taint === "object";
    return copiesInput ? objectOf([...taint, ["output", memberOf(taint, "input")]]) : taint;
  }

  /** Like `arguments`, but a secret in a nested block taints only its own argument there. */
  nestedArguments(isData: boolean, type: string, name: string): Taint {
    const config = this.#resourceConfig(isData, type, name);
    if (config === undefined) return false;
    const inBody = (body: Body): Taint =>
      union([
        objectOf([...attributesOf(body)].map(([each, { expression }]) => [each, this.#of(expression, config)])),
        ...blocksOf(body).map((block) =>
          objectOf([[typeOf(block), block.type === "dynamic" ? wholly([inBody(block.body)]) : inBody(block.body)]]),
        ),
      ]);
    return inBody(config.body);
  }

  secretArguments(isData: boolean, type: string, name: string): readonly string[] {
    const config = this.#resourceConfig(isData, type, name);
    if (config === undefined) return [];
    const isGivenSecret = (argument: string): boolean =>
      wholly([this.#of(attributesOf(config.body).get(argument)?.expression, config)]) !== false;
    return this.#trace.sensitiveNames?.(config).filter(isGivenSecret) ?? [];
  }

  /** A resource's block types that contain a `dynamic` block with a secret `for_each` and nested blocks. */
  secretBlocks(isData: boolean, type: string, name: string): Taint {
    const config = this.#resourceConfig(isData, type, name);
    if (config === undefined) return false;
    return this.#once(`blocks ${config.mode} ${type}.${name}`, () =>
      objectOf(
        blocksOf(config.body).map((block) => [
          typeOf(block),
          this.#isSecretBlock(block, config, new Map()) && "the sensitive for_each of a dynamic block",
        ]),
      ),
    );
  }

  secretKeyBlocks(): readonly string[] {
    const { module, children } = this.#node;
    const hasSecretKeys = (block: Repeated | undefined): boolean => isWhole(this.#of(block?.forEach));
    const resources = [...module.managedResources.values(), ...module.dataResources.values()];
    return [
      ...resources.filter(hasSecretKeys).map(({ type, name }) => `${type}.${name}`),
      ...[...children].flatMap(([name, { call }]) => (hasSecretKeys(call) ? `module.${name}` : [])),
      ...[...children.keys()].flatMap((name) => this.child(name)?.secretKeyBlocks() ?? []),
    ];
  }

  #receivedTaint(source: string, output?: string): Taint {
    const { received, keys } = this.#trace;
    const secretLabel = received !== undefined && receivedLabel(received, source, output);
    return keys === "computed" ? collectionOf(secretLabel) : secretLabel;
  }

  #addressOf(resource: ResourceConfig): string {
    return formatConfigResource({ module: this.#node.path, resource });
  }

  #isSecretBlock(block: Block, resource: Repeated, iterators: ReadonlyMap<string, Taint>): boolean {
    const inner = new Map(iterators);
    if (block.type === "dynamic") {
      const attributes = attributesOf(block.body);
      const forEach = this.#of(attributes.get("for_each")?.expression, resource, iterators);
      if (isWhole(forEach) && hasNestedContent(block)) return true;
      const iterator = attributes.get("iterator")?.expression;
      const name = iterator?.kind === "traversal" ? iterator.traversal.root : typeOf(block);
      inner.set(name, objectOf([["value", memberOf(forEach, undefined)]]));
    }
    return blocksOf(block.body).some((nested) => this.#isSecretBlock(nested, resource, inner));
  }

  #resourceConfig(isData: boolean, type: string, name: string): ResourceConfig | undefined {
    const { dataResources, managedResources } = this.#node.module;
    return isData ? dataResources.get(`data.${type}.${name}`) : managedResources.get(`${type}.${name}`);
  }

  #inBody(body: Body, block: Repeated): Taint {
    const nested = blocksOf(body).map((each) => [typeOf(each), wholly([this.#inBody(each.body, block)])] as const);
    const own = [...attributesOf(body)].map(([name, { expression }]) => [name, this.#of(expression, block)] as const);
    return objectOf([...own, ...nested]);
  }

  #of(expression: Expression | undefined, block?: Repeated, iterators?: ReadonlyMap<string, Taint>): Taint {
    const resolve = (traversal: Traversal): Taint => {
      const iterator = iterators?.get(traversal.root);
      return iterator === undefined ? this.#resolve(traversal, block) : afterSteps(iterator, traversal.steps);
    };
    const options = { followsCalls: this.#followsAll, ignoresNonsensitive: this.#trace.ignoresNonsensitive };
    return expression !== undefined && taintOf(expression, resolve, options);
  }

  get #followsAll(): boolean {
    return this.#trace.sensitiveNames !== undefined;
  }

  #resolve({ root, steps }: Traversal, block: Repeated | undefined): Taint {
    const [name = "", second = ""] = steps.map(nameOf);
    switch (root) {
      case "var":
        return afterSteps(this.#variable(name), steps.slice(1));
      case "local": {
        const taint = this.#once(`local ${name}`, () => this.#of(this.#node.module.locals.get(name)?.expression));
        return afterSteps(taint, steps.slice(1));
      }
      case "each":
        if (name === "key") return [this.#of(block?.forEach)].find(isWhole) ?? false;
        return name === "value" && afterSteps(memberOf(this.#of(block?.forEach), undefined), steps.slice(1));
      case "module":
        return this.#call(name, steps.slice(1));
      case "ephemeral":
        return this.#followsAll && anySecret;
      case "data":
        return afterSteps(this.#resource(true, name, second), steps.slice(2));
      default:
        return afterSteps(this.#resource(false, root, name), steps.slice(1));
    }
  }

  #variable(name: string): Taint {
    const [parent, { call, module }] = [this.#parent, this.#node];
    const variable = module.variables.get(name);
    if (this.#followsAll && (variable?.sensitive || variable?.ephemeral)) return anySecret;
    if (parent === undefined || call === undefined)
      return this.#trace.received?.variables.has(name) === true && this.#receivedTaint(name);
    return this.#once(`var ${name}`, () => parent.#of(inputOf(this.#node, name), call));
  }

  /** A reference to one output follows only that one, because modules can use each other's outputs. */
  #call(name: string, steps: Traversal["steps"]): Taint {
    const child = this.child(name);
    if (child === undefined) return this.#trace.missingModule ?? false;
    const { call, module } = child.#node;
    const outputStep = isRepeated(call) ? 1 : 0;
    const output = nameOf(steps[outputStep]);
    if (output !== undefined) return afterSteps(child.output(output), steps.slice(outputStep + 1));
    const instance = objectOf([...module.outputs.keys()].map((each) => [each, child.output(each)]));
    return afterSteps(isRepeated(call) ? collectionOf(instance) : instance, steps);
  }

  #resource(isData: boolean, type: string, name: string): Taint {
    const config = this.#resourceConfig(isData, type, name);
    const bySchema = (config && this.#trace.sensitiveNames?.(config)) ?? [];
    const copies = (config && this.#trace.copies?.get(this.#addressOf(config))) ?? false;
    const instance = union([this.arguments(isData, type, name), objectOf(bySchema.map((each) => [each, anySecret]))]);
    if (!isRepeated(config)) return union([instance, memberOf(copies, undefined)]);
    // An edit may have added `count` since the state was written, or changed it to `for_each`.
    const isKeyed = (key: string): boolean => isPosition(key) === (config?.count !== undefined);
    const fits = typeof copies === "object" && [...copies.keys()].every(isKeyed);
    return union([collectionOf(instance), fits ? copies : collectionOf(memberOf(copies, undefined))]);
  }

  #once(key: string, compute: () => Taint): Taint {
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    // A cycle ends here.
    this.#known.set(key, false);
    const taint = ++this.#trace.depth > maxDepth ? anySecret : compute();
    this.#trace.depth--;
    this.#known.set(key, taint);
    return taint;
  }
}

function isRepeated(block: Repeated | undefined): boolean {
  return (block?.count ?? block?.forEach) !== undefined;
}

export function blocksOf(body: Body): readonly Block[] {
  return body.kind === "native" ? body.blocks : [];
}

/** For a `dynamic` block, the type of the blocks that it makes. */
function typeOf({ type, labels: [label = type] }: Block): string {
  return type === "dynamic" ? label : type;
}

export function attributesOf(body: Body) {
  return body.kind === "native" ? body.attributes : justAttributes(body, new DiagnosticList());
}

/** Whether this is a `dynamic` block whose content has blocks. */
export function hasNestedContent({ type, body }: Block): boolean {
  return type === "dynamic" && blocksOf(body).some((content) => blocksOf(content.body).length > 0);
}
