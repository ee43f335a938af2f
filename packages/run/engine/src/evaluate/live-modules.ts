import { type ModuleInstance, rootModuleInstance } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { dynamicNull, type Value } from "@landform/cty";
import { LiveModule } from "./live-module.js";
import type { Repetition } from "./repetition.js";

type GivenOutputs = (instance: ModuleInstance) => ReadonlyMap<string, Value> | undefined;

/** All module instances of a walk. */
export class LiveModules {
  readonly root: LiveModule;
  readonly #instances = new Map<ModuleNode, LiveModule[]>();

  readonly #givenOutputs: GivenOutputs;

  /** Of instances that have `givenOutputs` nothing but these is there. */
  constructor(root: ModuleNode, givenOutputs: GivenOutputs = () => undefined) {
    this.#givenOutputs = givenOutputs;
    this.root = new LiveModule(root, rootModuleInstance);
    this.#instances.set(root, [this.root]);
  }

  /** Every instance of a module, as far as its calls are expanded, but for those with given outputs. */
  instancesOf(node: ModuleNode): readonly LiveModule[] {
    return this.#instances.get(node) ?? [];
  }

  /** Whether a call on the way to a module was expanded and has no instances, as opposed to not being expanded. */
  isWithoutInstances({ path }: ModuleNode): boolean {
    let node: ModuleNode | undefined = this.root.node;
    for (const name of path) {
      node = node?.children.get(name);
      if (node !== undefined && this.#instances.get(node)?.length === 0) return true;
    }
    return false;
  }

  /** Returns the new instances, but for those with given outputs. */
  expand(parent: LiveModule, callName: string, repetition: Repetition): readonly LiveModule[] {
    const node = parent.node.children.get(callName);
    if (node === undefined) return [];
    const { instances } = parent.expandCall(callName, node, repetition);
    const evaluated = [...instances.values()].filter((instance) => !this.#takeGivenOutputs(instance));
    const known = this.#instances.get(node);
    if (known === undefined) this.#instances.set(node, evaluated);
    else known.push(...evaluated);
    return evaluated;
  }

  /** Drop all instances of a module call, so that it can be expanded again. */
  forgetCall(caller: ModuleNode, callName: string): void {
    const node = caller.children.get(callName);
    if (node !== undefined) this.#instances.delete(node);
  }

  #takeGivenOutputs(instance: LiveModule): boolean {
    const given = this.#givenOutputs(instance.address);
    if (given === undefined) return false;
    for (const name of instance.node.module.outputs.keys()) {
      instance.setValue("output", name, given.get(name) ?? dynamicNull);
    }
    return true;
  }

  /** The instance at `address`; none when a call on the way does not have that instance. */
  at(address: ModuleInstance): LiveModule | undefined {
    let module: LiveModule | undefined = this.root;
    for (const step of address) module = module?.call(step.name)?.instances.get(step.key);
    return module;
  }
}
