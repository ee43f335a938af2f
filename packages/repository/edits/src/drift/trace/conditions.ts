// Recognizes the values that must not be edited because other code depends on their meaning, even if the plan shows no
// change. An example is `is_production` in a precondition.

import { argumentOf, expressionsOf, type ModuleValues } from "@landform/analysis";
import type { Module, ModuleNode } from "@landform/config";
import { objectValue, type Value, withoutMarksDeep } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { type Expression, formatTraversal, type Traversal, traversalsIn, walkExpressions } from "@landform/hcl";
import { isEmpty, primitiveText, valueAtPath } from "../values/parts.js";
import { applyPatch, type ValuePatch } from "../values/patch.js";

/**
 * Whether patching a variable or local changes the result of one of the module's conditions. Null checks, such as
 * `var.a != null`, do not count.
 */
export function decidesCondition(
  values: ModuleValues,
  root: "var" | "local",
  name: string,
  patch: ValuePatch,
): boolean {
  const reads = (traversal: Traversal): boolean => traversal.root === root && firstAttributeName(traversal) === name;
  const tests = testsOf(values.node).filter((test) => traversalsIn(test).some(reads));
  if (tests.length === 0) return false;
  const valueFor = (other: string): Value => {
    const local = root === "local" ? values.node.module.locals.get(other) : undefined;
    return withoutMarksDeep(local ? values.evaluate(local.expression) : values.variable(other)).value;
  };
  const old = valueFor(name);
  const patched = applyPatch(old, patch);
  const part = valueAtPath(old, patch.path);
  const isUnset = patch.kind === "remove" ? part?.type.kind !== "bool" : isEmpty(patch.value);
  if (isEmpty(part) || isUnset) return false;
  // A program's own conditions cannot be seen. It is taken to branch on all that it reads with `known`, except numbers.
  const isKnownNumber = part?.type.kind === "number" && values.node.module.program?.usesKnown === true;
  return tests.some((test) => {
    if (isKnownNumber && isCheckOfKnown(test)) return false;
    const names = traversalsIn(test).flatMap((each) => (each.root === root ? (firstAttributeName(each) ?? []) : []));
    const resultWith = (value: Value): string | undefined => {
      const members = new Map(names.map((each) => [each, each === name ? value : valueFor(each)]));
      return primitiveText(withoutMarksDeep(values.evaluate(test, new Map([[root, objectValue(members)]]))).value);
    };
    return resultWith(old) !== resultWith(patched);
  });
}

/** `known` has the engine compare the variable with the value that the program got. */
function isCheckOfKnown(test: Expression): boolean {
  return (
    test.kind === "binary" &&
    [test.left, test.right].every((side) => side.kind === "call" && side.name === "jsonencode")
  );
}

/** The first reference in `operand` that the module also uses elsewhere, not counting validations. */
export function firstReferenceUsedElsewhere(operand: Expression, module: Module): string | undefined {
  return traversalsIn(operand)
    .map(formatTraversal)
    .find((text) => referencesOf(module).filter((other) => other === text).length > 1);
}

const referencesOf = memoize((module: Module): readonly string[] =>
  expressionsWithoutValidations(module).flatMap((expression) => traversalsIn(expression).map(formatTraversal)),
);

function expressionsWithoutValidations(module: Module): readonly Expression[] {
  const validations = [...module.variables.values()].flatMap((each) => each.validations.map((rule) => rule.condition));
  return expressionsOf(module).flatMap(({ expression }) => (validations.includes(expression) ? [] : expression));
}

/**
 * The tests in a module's conditions, split at `!`, `&&` and `||`. An argument of a module call counts if the called
 * module tests that variable.
 */
const testsOf: (node: ModuleNode) => readonly Expression[] = memoize(({ module, children }: ModuleNode) => {
  const tests = new Set<Expression>();
  const add = (test: Expression): void => {
    if (tests.has(test)) return;
    if (test.kind === "parentheses") add(test.inner);
    else if (test.kind === "unary") add(test.operand);
    else if (test.kind === "binary" && ["&&", "||"].includes(test.operator)) [test.left, test.right].forEach(add);
    else tests.add(test);
    const local = module.locals.get(referencedNameUnder("local", test) ?? "");
    if (local) add(local.expression);
  };
  for (const expression of expressionsWithoutValidations(module)) {
    walkExpressions(expression, (inner) => {
      if ((inner.kind === "conditional" || inner.kind === "for") && inner.condition) add(inner.condition);
    });
  }
  for (const { condition } of checkRulesOf(module)) add(condition);
  for (const child of children.values()) {
    for (const name of testsOf(child).flatMap((test) => referencedNameUnder("var", test) ?? [])) {
      const argument = argumentOf(child.call?.body, name);
      if (argument) add(argument);
    }
  }
  return [...tests];
});

function checkRulesOf({ managedResources, dataResources, outputs, checks }: Module) {
  const resources = [...managedResources.values(), ...dataResources.values()];
  return [
    ...resources.flatMap(({ preconditions, postconditions }) => [...preconditions, ...postconditions]),
    ...[...outputs.values()].flatMap(({ preconditions }) => preconditions),
    ...[...checks.values()].flatMap(({ asserts }) => asserts),
  ];
}

/** The name after the root of a reference, such as `a` in `var.a`. Undefined for other expressions. */
export function referencedNameUnder(root: string, expression: Expression): string | undefined {
  return expression.kind === "traversal" && expression.traversal.root === root
    ? firstAttributeName(expression.traversal)
    : undefined;
}

function firstAttributeName({ steps: [step] }: Traversal): string | undefined {
  return step?.kind === "attribute" ? step.name : undefined;
}
