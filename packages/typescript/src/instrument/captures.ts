import type * as t from "@babel/types";
import { type Babel, type Binding, type NodePath, runtimeName, type Scope } from "./babel.js";

/** The position of the callback, for the functions that call it later, or once for many elements. */
const callbackPositions = new Map([
  ...["compute", "dynamic", "map", "on", "once"].map((name) => [name, 1] as const),
  ...["setImmediate", "setInterval", "setTimeout", "then"].map((name) => [name, 0] as const),
]);

/** A Babel plugin that passes those callbacks through `Operations.capture`. Another function of the same name is unaffected. */
export function instrumentCaptures({ template, types }: Babel): object {
  return {
    visitor: {
      CallExpression({ node, scope }: NodePath<t.CallExpression>): void {
        const position = callbackPositions.get(originalName(node.callee, scope)) ?? -1;
        const callback = node.arguments[position];
        if (!types.isExpression(callback) || !/Function|Identifier|^Member/.test(callback.type)) return;
        const readers = Array.from(capturedPaths(callback, scope, types), ([text, steps]) => {
          const read = types.arrayExpression(steps.map((step) => types.cloneNode(step)));
          return types.objectProperty(types.stringLiteral(text), types.arrowFunctionExpression([], read));
        });
        const capture = template.expression.ast(`${runtimeName}.operations.capture`);
        node.arguments[position] = types.callExpression(capture, [callback, types.objectExpression(readers)]);
      },
    },
  };
}

function originalName(callee: t.Node | undefined, scope: Scope): string {
  if (callee?.type === "SequenceExpression") return originalName(callee.expressions.at(-1), scope);
  if (callee?.type === "MemberExpression") return callee.property.type === "Identifier" ? callee.property.name : "";
  if (callee?.type !== "Identifier") return "";
  const declaration = scope.getBinding(callee.name)?.path.node;
  const isImported = declaration?.type === "ImportSpecifier";
  return isImported && declaration.imported.type === "Identifier" ? declaration.imported.name : callee.name;
}

interface Path {
  /** Such as `ports[name].http`. */
  readonly text: string;
  /** The variable, and then the keys. */
  readonly steps: readonly t.Expression[];
}

/** What `callback` uses of the variables around the call, directly or through the functions that are declared there. */
function capturedPaths(callback: t.Node, scope: Scope, types: Babel["types"]): ReadonlyMap<string, Path["steps"]> {
  const paths = new Map<string, Path["steps"]>();
  const covered = new Set<t.Node>();
  const followed = new Set<t.Node>();
  const visit = (node: t.Node): void => {
    const path = covered.has(node) ? undefined : pathOf(node, scope, types);
    if (path === undefined) return;
    if (node.type === "MemberExpression") types.traverseFast(node.object, (inner) => void covered.add(inner));
    const helper = node.type === "Identifier" ? functionOf(scope.getBinding(node.name)) : undefined;
    if (helper === undefined) paths.set(path.text, path.steps);
    else if (!followed.has(helper)) {
      followed.add(helper);
      types.traverseFast(helper, visit);
    }
  };
  types.traverseFast(callback, visit);
  return paths;
}

function pathOf(node: t.Node, scope: Scope, types: Babel["types"]): Path | undefined {
  if (node.type === "ThisExpression") return { text: "this", steps: [node] };
  if (node.type === "Identifier")
    return isUseOf(scope.getBinding(node.name), node)
      ? { text: node.name, steps: [types.identifier(node.name)] }
      : undefined;
  if (node.type !== "MemberExpression") return undefined;
  const { object, property, computed } = node;
  const owner = pathOf(object, scope, types);
  if (owner === undefined) return undefined;
  const extended = (text: string, key: t.Expression): Path => ({
    text: owner.text + text,
    steps: [...owner.steps, key],
  });
  if (property.type === "StringLiteral" || property.type === "NumericLiteral")
    return extended(`[${JSON.stringify(property.value)}]`, property);
  if (property.type !== "Identifier") return undefined;
  if (!computed) return extended(`.${property.name}`, types.stringLiteral(property.name));
  return pathOf(property, scope, types) && extended(`[${property.name}]`, types.identifier(property.name));
}

function isUseOf(binding: Binding | undefined, name: t.Identifier): boolean {
  const isAssigned = ({ node }: NodePath<t.Node>): boolean =>
    node.type === "AssignmentExpression" && node.left === name;
  if (binding === undefined) return false;
  return binding.referencePaths.some(({ node }) => node === name) || binding.constantViolations.some(isAssigned);
}

/** The function that a name always stands for. */
function functionOf(binding: Binding | undefined): t.Node | undefined {
  if (binding === undefined || binding.constantViolations.length > 0) return undefined;
  const { node } = binding.path;
  const value = node.type === "VariableDeclarator" ? node.init : node;
  return value?.type.includes("Function") === true ? value : undefined;
}
