import type { Module, ModuleNode, ResourceConfig } from "@landform/config";
import { type Diagnostic, memoize, quoted } from "@landform/diagnostics";
import { didYouMean, parseTraversal } from "@landform/hcl";
import type { Project } from "@landform/project";
import { keyOfStep } from "./expression-flow.js";
import type { LinkedRoot } from "./linked-root.js";
import { missingKey } from "./missing-key.js";

/** A named value of a module, or a part of it. */
export interface Subject {
  /** A step without a key stands for all instances of that call. */
  readonly module: readonly { readonly name: string; readonly key: string | undefined }[];
  /** As in a reference: `var.a`, `aws_vpc.main`, `module.m`. An output is `output.NAME`. */
  readonly symbol: string;
  /** Set for one instance of a resource or a module call. */
  readonly instance?: string | undefined;
  /** The steps from the value, or from the instance, to the part. */
  readonly path: readonly string[];
}

interface Step {
  readonly text: string;
  readonly isIndex: boolean;
}

/** What an address names in a root, or in its module `node`: one subject, or the members of a component. */
export function findSubjects(
  address: string,
  root: LinkedRoot,
  node = root.loaded?.project.root,
): readonly Subject[] | Diagnostic {
  const steps = stepsOf(node?.module.stackComponents ? address.replace(/^component\./, "module.") : address);
  if (steps === undefined) return notAnAddress(address);
  const [first, name, ...rest] = steps;
  // A unit's source that has not been fetched may declare any output.
  const isUnfetched = root.run !== undefined && root.run.packageDirectory === undefined;
  if (isUnfetched && first?.text === "output" && name)
    return [{ module: [], symbol: `output.${name.text}`, path: rest.map(({ text }) => text) }];
  const module = node?.path.map((call) => ({ name: call, key: undefined })) ?? [];
  const found =
    node && root.loaded ? subjectsIn(root.loaded.project, node, module, steps) : `${address} cannot be looked up.`;
  if (typeof found !== "string") return found;
  const note = root.hasWholeModule
    ? ""
    : ` The root ${root.source.name} is not read completely, because ${root.gaps[0]}.`;
  return { severity: "error", summary: "Address not found", detail: found + note };
}

/** An error if `address` could name nothing in any root. */
export function invalidAddressError(address: string): Diagnostic | undefined {
  return stepsOf(address) === undefined ? notAnAddress(address) : undefined;
}

function notAnAddress(address: string): Diagnostic {
  const detail = `${quoted(address)} is no address. Name a resource, module.NAME, var.NAME, local.NAME or output.NAME, with attributes or literal keys after it. For a provider or a module, give its source, such as hashicorp/aws.`;
  return { severity: "error", summary: "Invalid address", detail };
}

function stepsOf(address: string): readonly Step[] | undefined {
  const { value, diagnostics } = parseTraversal(address, "");
  if (value === undefined || value.steps.length === 0 || diagnostics.length > 0) return undefined;
  const steps: Step[] = [{ text: value.root, isIndex: false }];
  for (const step of value.steps) {
    const text = keyOfStep(step);
    if (typeof text !== "string") return undefined;
    steps.push({ text, isIndex: step.kind === "index" });
  }
  return steps;
}

/** Returns a sentence if the module does not declare what the steps name. */
function subjectsIn(
  project: Project,
  node: ModuleNode,
  module: Subject["module"],
  steps: readonly Step[],
): readonly Subject[] | string {
  const length = /^(?:data|ephemeral)$/.test(steps[0]?.text ?? "") ? 3 : 2;
  const names = steps.slice(0, length).map(({ text }) => text);
  const symbol = names.join(".");
  const [kind, name = ""] = names;
  const shown = (each: string): string => [...module.map((step) => `module.${step.name}`), each].join(".");
  const symbols = symbolsOf(node.module);
  const members = kind === "component" && steps.length === 2 ? node.module.program?.components.get(name) : undefined;
  if (members && !symbols.has(symbol)) return members.map((member) => ({ module, symbol: member, path: [] }));
  const block = symbols.get(symbol);
  if (block === undefined) {
    const components = [...(node.module.program?.components.keys() ?? [])].map((key) => `component.${key}`);
    const advice = didYouMean(shown(symbol), [...symbols.keys(), ...components].map(shown));
    return `The configuration does not declare ${shown(symbol)}.${advice}`;
  }
  const [next] = steps.slice(length);
  const isRepeated = block.count !== undefined || block.forEach !== undefined;
  const hasInstances = !/^(?:var|local|output)$/.test(kind ?? "");
  if (hasInstances && next?.isIndex && !isRepeated)
    return `${shown(symbol)} has neither count nor for_each. Remove the key after it.`;
  const instance = isRepeated && next?.isIndex ? next.text : undefined;
  const rest = steps.slice(instance === undefined ? length : length + 1);
  const child = kind === "module" ? node.children.get(name) : undefined;
  const [inner] = rest;
  const subject = { module, symbol, instance, path: rest.map(({ text }) => text) };
  const missing = missingKey(project, node, subject);
  if (missing !== undefined) return `${shown(symbol)} ${missing}`;
  if (child === undefined || inner === undefined) return [subject];
  // `module.NAME.OUTPUT` is how the caller's code names an output.
  const isOutput = rest.length === 1 || child.module.outputs.has(inner.text);
  const inside = (given: readonly Step[]) => subjectsIn(project, child, [...module, { name, key: instance }], given);
  const declared = inside(rest);
  return typeof declared === "string" && isOutput ? inside([{ text: "output", isIndex: false }, ...rest]) : declared;
}

type Repetition = Pick<ResourceConfig, "count" | "forEach">;

/** The named values of a module, with the `count` or `for_each` of each. */
export const symbolsOf = memoize((module: Module): ReadonlyMap<string, Repetition> => {
  const values = (kind: string, names: Iterable<string>) =>
    Array.from(names, (name) => [`${kind}.${name}`, {}] as const);
  return new Map<string, Repetition>([
    ...values("var", module.variables.keys()),
    ...values("local", module.locals.keys()),
    ...values("output", module.outputs.keys()),
    ...Array.from(module.moduleCalls.values(), (call) => [`module.${call.name}`, call] as const),
    ...module.managedResources,
    ...module.dataResources,
    ...module.ephemeralResources,
  ]);
});
