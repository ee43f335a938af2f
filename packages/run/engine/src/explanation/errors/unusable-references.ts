// For an error about an unknown or a sensitive value, such as a `count`: the user's last line that has such a value.
import { inputOf } from "@landform/config";
import { containsMark, isWhollyKnown, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Expression, evaluate, type Traversal, traversalsIn } from "@landform/hcl";
import { partAt } from "../../evaluate/part-at.js";
import { usesIn } from "../find-uses.js";
import { after } from "../use.js";
import { callerOf, type Follower, outside, type Site } from "./follower.js";
import { type Line, lineOf } from "./source.js";

/** A value that is unusable as a whole is a likelier cause than one with such a part. */
const tests: Readonly<Record<"unknown" | "sensitive", readonly ((value: Value) => boolean)[]>> = {
  unknown: [(value) => value.kind === "unknown", (value) => !isWhollyKnown(value)],
  sensitive: [(value) => value.marks.has("sensitive"), (value) => containsMark(value, "sensitive")],
};

/** An undefined line stands for a cause in code that is not the user's. */
export function lastUnusableLines(
  expression: Expression,
  cause: keyof typeof tests,
  site: Site,
  follower: Follower,
): readonly (Line | undefined)[] {
  const context = follower.contextAt(site);
  const uses = usesIn(expression, [], context);
  const reached = new Set(uses.flatMap((use) => ("reference" in use ? use.reference.range.start.byte : [])));
  const values = traversalsIn(expression)
    .filter(({ range }) => reached.has(range.start.byte))
    .map((traversal) => {
      const reference = { kind: "traversal", traversal, range: traversal.range } as const;
      return { traversal, value: evaluate(reference, context.evaluations[0], new DiagnosticList()) };
    });
  const unusable = tests[cause].map((test) => values.filter(({ value }) => test(value))).find(({ length }) => length);
  const lineAt = (part: Pick<Expression, "range">) => (follower.isOwn(part, site) ? lineOf(part.range) : undefined);
  if (unusable === undefined) return [lineAt(expression)];
  return unusable.flatMap(({ traversal }) => {
    const [definition, next] = definitionOf(traversal, site);
    if (definition === undefined || next === undefined) return [lineAt(traversal)];
    const part = partAt(definition, after(traversal.steps.slice(1), [])).expression;
    return lastUnusableLines(part, cause, next, follower).map((line) => line ?? lineAt(traversal));
  });
}

function definitionOf({ root, steps: [step] }: Traversal, site: Site): [Expression | undefined, Site | undefined] {
  const { node } = site.module;
  const name = step?.kind === "attribute" ? step.name : "";
  if (root === "var") return [inputOf(node, name), callerOf(site)];
  return [root === "local" ? node.module.locals.get(name)?.expression : undefined, outside(site)];
}
