import type { ModuleNode } from "@landform/config";
import type { Attribute, Body, Expression, TraversalStep } from "@landform/hcl";
import { argumentOf, iteratorOf } from "../syntax.js";
import { addressIn, type BoundNames, ReferenceFollower, under } from "./follow-references.js";
import type { Report, Role } from "./occurrence.js";
import { addressLists, type Visit, visitAddresses, visitJson } from "./visit-strings.js";

interface BodyRules {
  /** The argument whose value is followed to its readers. */
  readonly followed?: string;
  /** The argument that has no references. */
  readonly skipped?: string;
  /** The name that the body's `for_each` defines. */
  readonly iterator?: string;
}

/** Reports the symbols in parts of a file, whose names mean those of the module `node`. */
export class FileReader {
  readonly #node: ModuleNode;
  readonly #source: Uint8Array;
  readonly #report: Report;

  constructor(node: ModuleNode, source: Uint8Array, report: Report) {
    this.#node = node;
    this.#source = source;
    this.#report = report;
  }

  /** The references in a body and in its nested blocks. */
  body(
    body: Body,
    outer: BoundNames,
    { followed, skipped = "ignore_changes", iterator = "each" }: BodyRules = {},
  ): void {
    const forEach = argumentOf(body, "for_each");
    const silent = new ReferenceFollower(this.#node);
    const element = forEach && silent.elements(silent.follow(forEach, outer), forEach.range);
    const names = element ? new Map(outer).set(iterator, under("value", element)) : outer;
    for (const { name, expression } of membersOf(body)) {
      if (addressLists.has(name)) visitAddresses(expression, this.#source, this.#report, this.#visit(names, true));
      else if (name === "for_each") this.#forEach(expression, outer);
      else if (name !== skipped) this.value(expression, names, name === followed);
    }
    for (const block of body.kind === "native" ? body.blocks : [])
      this.body(block.body, names, block.type === "dynamic" ? { iterator: iteratorOf(block) } : {});
  }

  /** `isFollowed`: module instances in the value do not escape, because whatever reads them is read too. */
  value(expression: Expression, names: BoundNames, isFollowed: boolean): void {
    if (expression.kind !== "json") this.#visit(names, isFollowed)(expression, this.#report);
    else {
      const visit = this.#visit(names, isFollowed && expression.json.kind === "string");
      visitJson(expression.json, this.#source, this.#report, visit);
    }
  }

  /** An address, or a list of them, that may lead through module calls. `lastRole` is for the symbol that it ends with. */
  address(given: Expression | undefined, role: Role, lastRole = role): void {
    visitAddresses(given, this.#source, this.#report, (expression, report) => {
      let steps = stepsOf(expression, (key) => this.#visit(new Map(), true)(key, report));
      for (let node: ModuleNode | undefined = this.#node; node !== undefined;) {
        const [first, ...others] = steps;
        const found = first?.kind === "attribute" ? addressIn({ root: first.name, steps: others }) : undefined;
        if (first?.kind !== "attribute" || found === undefined) return;
        const { address, range, rest } = found;
        report({ scope: node.module.directory, address }, rest.length === 0 ? lastRole : role, range);
        node = first.name === "module" ? node.children.get(address.slice("module.".length)) : undefined;
        steps = rest[0]?.kind === "attribute" ? rest : rest.slice(1);
      }
    });
  }

  /** Whether an address ends with a key, and the module that its calls lead to. */
  target(given: Expression | undefined): { isKeyed: boolean; node: ModuleNode | undefined } {
    let steps: readonly TraversalStep[] = [];
    visitAddresses(given, this.#source, this.#report, (expression) => {
      steps = stepsOf(expression, () => {});
    });
    const calls = steps.flatMap((step) => (step.kind === "attribute" ? [step.name] : [])).filter((_, at) => at % 2);
    const node = calls.reduce<ModuleNode | undefined>((parent, name) => parent?.children.get(name), this.#node);
    return { isKeyed: steps.at(-1)?.kind !== "attribute", node };
  }

  #forEach(expression: Expression, names: BoundNames): void {
    this.value(expression, names, true);
    const held = new ReferenceFollower(this.#node).follow(expression, names);
    new ReferenceFollower(this.#node, this.#report).elements(held, expression.range);
  }

  #visit(names: BoundNames, isFollowed: boolean): Visit {
    return (expression, report) => {
      const follower = new ReferenceFollower(this.#node, report);
      const held = follower.follow(expression, names);
      if (!isFollowed) follower.escape(held, expression.range);
    };
  }
}

/** The arguments of a body. In JSON they include its blocks, whose types may repeat. */
export function membersOf(body: Body): readonly Omit<Attribute, "range">[] {
  if (body.kind === "native") return [...body.attributes.values()];
  const members = body.kind === "json" && body.node.kind === "object" ? body.node.members : [];
  return members
    .filter(({ name }) => name !== "//")
    .map(({ name, nameRange, value }) => ({
      name,
      nameRange,
      expression: { kind: "json", json: value, range: value.range },
    }));
}

/** All steps of an address, beginning with its root. A computed key goes to `onKey`, and counts as a splat. */
function stepsOf(expression: Expression, onKey: (key: Expression) => void): readonly TraversalStep[] {
  const anyKey = { kind: "splat", range: expression.range } as const;
  switch (expression.kind) {
    case "traversal": {
      const { root, rootRange, steps } = expression.traversal;
      return [{ kind: "attribute", name: root, range: rootRange }, ...steps];
    }
    case "relativeTraversal":
      return [...stepsOf(expression.source, onKey), ...expression.steps];
    case "index":
      onKey(expression.key);
      return [...stepsOf(expression.collection, onKey), anyKey];
    case "splat": {
      const rest = expression.each.steps.map((step) => (step.kind === "literal" ? step.step : anyKey));
      return [...stepsOf(expression.source, onKey), anyKey, ...rest];
    }
    default:
      return [];
  }
}
