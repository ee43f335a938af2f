import { type SourceFile, textAt } from "@landform/analysis";
import type { Fix, SourceRange, TextEdit } from "@landform/diagnostics";
import { replaceRange, type SplatEach, type TraversalStep } from "@landform/hcl";
import type { Finding, Rule } from "../../rule.js";
import { expressionsInFile, operandOfStep } from "../../syntax.js";

export const deprecatedIndex: Rule = {
  id: "terraform_deprecated_index",
  summary: "Legacy index syntax",
  description: "`list.0` and `list.*.id` are the forms of Terraform 0.11. `-fix` writes `list[0]` and `list[*].id`.",
  isDefault: true,
  example: `output "first" {\n  value = ["a", "b"].0\n}\n`,
  *check({ files }) {
    for (const file of files) {
      const expressions = expressionsInFile(file);
      const indexed = new Set(expressions.map(operandOfStep));
      for (const expression of expressions) {
        if (expression.kind === "traversal") yield* inSteps(file, expression.traversal.steps);
        if (expression.kind === "relativeTraversal") yield* inSteps(file, expression.steps);
        if (expression.kind !== "splat") continue;
        // A further step applies to the whole result of `.*`, but to each element after `[*]`.
        const enclosed = indexed.has(expression) ? parentheses(expression.range) : [];
        yield* inSplat(file, expression, enclosed);
      }
    }
  },
};

interface Splat {
  readonly each: SplatEach;
  readonly full: boolean;
  readonly markerRange: SourceRange;
}

/** `enclosed` has the edits that keep later steps out of the splat. It is undefined if there are no such edits. */
function* inSplat(file: SourceFile, splat: Splat, enclosed: readonly TextEdit[] | undefined): Iterable<Finding> {
  const { each, full, markerRange: range } = splat;
  if (!full) {
    const fix = enclosed && brackets(file, [replaceRange(range, "[*]"), ...enclosed]);
    yield { range, detail: "Write [*] in place of .* here.", fix };
  }
  for (const step of each.steps) {
    if (step.kind === "splat") yield* inSplat(file, step, step === each.steps.at(-1) ? [] : undefined);
    // Brackets would end a `.*`, so that is fixed first.
    if (step.kind === "literal") yield* inSteps(file, [step.step], full);
  }
}

function* inSteps(file: SourceFile, steps: readonly TraversalStep[], isFixable = true): Iterable<Finding> {
  for (const { kind, range } of steps) {
    const index = kind === "index" ? /^\.\s*(\d+)$/.exec(textAt(file, range))?.[1] : undefined;
    if (index === undefined) continue;
    const fix = isFixable ? brackets(file, [replaceRange(range, `[${index}]`)]) : undefined;
    yield { range, detail: `Write [${index}] in place of .${index} here.`, fix };
  }
}

function brackets({ body }: SourceFile, edits: readonly TextEdit[]): Fix | undefined {
  return body.kind === "native" ? { title: "Use square brackets", edits, isSafe: true } : undefined;
}

function parentheses({ filename, start, end }: SourceRange): readonly TextEdit[] {
  return [replaceRange({ filename, start, end: start }, "("), replaceRange({ filename, start: end, end }, ")")];
}
