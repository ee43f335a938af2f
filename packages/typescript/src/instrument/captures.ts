import type * as t from "@babel/types";
import { type Babel, type NodePath, runtimeName, type Scope } from "./babel.js";
import { readersOf } from "./captured-paths.js";

/** The position of the callback, for the functions that call it later, or once for many elements. */
const callbackPositions = new Map([
  ...["compute", "dynamic", "map", "on", "once"].map((name) => [name, 1] as const),
  ...["setImmediate", "setInterval", "setTimeout", "then"].map((name) => [name, 0] as const),
]);

/** The methods that do not keep their callback. */
const immediateMethods = /^(?:catch|every|filter|find|flatMap|forEach|map|reduce|replace|some|sort|then)$/;

type Edit = () => void;

/**
 * A Babel plugin that passes those callbacks through `Operations.capture`, and each function that they could call through
 * `Operations.define`. Another function of the same name is unaffected.
 */
export function instrumentCaptures({ template, types }: Babel): object {
  const call = (operation: string, ...args: readonly t.Expression[]): t.Expression =>
    types.callExpression(template.expression.ast(`${runtimeName}.${operation}`), [...args]);
  const definition = (path: NodePath<t.Node>, code: t.Node = path.node): t.Expression => {
    const isMethod = code.type !== "ArrowFunctionExpression";
    return types.arrowFunctionExpression(
      [],
      readersOf(code, path.parentPath, { isMethod, followsHelpers: false }, types),
    );
  };
  const callback = (path: NodePath<t.CallExpression>): Edit | undefined => {
    const args = path.node.arguments;
    const position = callbackPosition(path);
    const given = args[position];
    if (!types.isExpression(given) || !/Function|Identifier|^Member/.test(given.type)) return undefined;
    const readers = readersOf(given, path, { isMethod: false, followsHelpers: true }, types);
    return () => void args.splice(position, 1, call("capture", given, readers));
  };
  const expression = (path: NodePath<t.FunctionExpression | t.ArrowFunctionExpression>): Edit | undefined => {
    const name = inferredName(path);
    if (name === undefined || isCalledAtOnce(path)) return undefined;
    const defined = call("define", path.node, definition(path), types.stringLiteral(name));
    return () => void Reflect.set(path.container, path.key, defined);
  };
  const declaration = (path: NodePath<t.FunctionDeclaration>): Edit | undefined => {
    const block = path.parent.type.startsWith("Export") ? path.parentPath.parent : path.parent;
    if (!types.isBlock(block)) return undefined;
    const readers = definition(path);
    return () => {
      path.node.id ??= types.identifier("default$");
      const defined = call("define", types.identifier(path.node.id.name), readers, types.stringLiteral(""));
      block.body.unshift(types.expressionStatement(defined));
    };
  };
  const method = (path: NodePath<t.ClassMethod | t.ObjectMethod>): Edit | undefined => {
    const { node, parent, parentPath } = path;
    const name = keyOf(node);
    if (name === undefined || node.kind === "set") return undefined;
    const readers = definition(path);
    const defined = (owner: t.Expression): t.Expression =>
      call("defineMember", owner, types.stringLiteral(name), readers);
    if (parent.type !== "ClassBody") {
      const { container, key } = parentPath;
      return () => void Reflect.set(container, key, defined(Reflect.get(container, key)));
    }
    const isStatic = node.type === "ClassMethod" && node.static;
    const owner = template.expression.ast(isStatic ? "this" : "this.prototype");
    return () => void parent.body.unshift(types.staticBlock([types.expressionStatement(defined(owner))]));
  };
  return {
    visitor: {
      // All edits come last, because they change the code that the readers are derived from.
      Program(program: NodePath<t.Program>): void {
        const edits: (Edit | undefined)[] = [];
        const collect =
          <Path>(find: (path: Path) => Edit | undefined) =>
          (path: Path): void =>
            void edits.push(find(path));
        program.traverse({
          CallExpression: collect(callback),
          "ArrowFunctionExpression|FunctionExpression": collect(expression),
          FunctionDeclaration: collect(declaration),
          "ClassMethod|ObjectMethod": collect(method),
        });
        // Inner nodes first: an edit may move the nodes around its own.
        for (const edit of edits.reverse()) edit?.();
      },
    },
  };
}

function callbackPosition({ node, scope }: NodePath<t.Node>): number {
  return (node.type === "CallExpression" ? callbackPositions.get(originalName(node.callee, scope)) : undefined) ?? -1;
}

function isCalledAtOnce({ parent, parentPath, key }: NodePath<t.Node>): boolean {
  if (parent.type !== "CallExpression") return false;
  const isMethod = parent.callee.type === "MemberExpression";
  if (key === "callee" || key === callbackPosition(parentPath)) return true;
  return isMethod && immediateMethods.test(originalName(parent.callee, parentPath.scope));
}

function originalName(callee: t.Node | undefined, scope: Scope): string {
  if (callee?.type === "SequenceExpression") return originalName(callee.expressions.at(-1), scope);
  if (callee?.type === "MemberExpression") return callee.property.type === "Identifier" ? callee.property.name : "";
  if (callee?.type !== "Identifier") return "";
  const declaration = scope.getBinding(callee.name)?.path.node;
  const isImported = declaration?.type === "ImportSpecifier";
  return isImported && declaration.imported.type === "Identifier" ? declaration.imported.name : callee.name;
}

/** The name that a function gets from its place, and would lose as an argument. `undefined` if that is computed. */
function inferredName({ parent, parentPath }: NodePath<t.Node>): string | undefined {
  switch (parent.type) {
    case "VariableDeclarator":
      return parent.id.type === "Identifier" ? parent.id.name : "";
    case "AssignmentExpression":
    case "AssignmentPattern":
      return parent.left.type === "Identifier" ? parent.left.name : "";
    case "ObjectProperty":
    case "ClassProperty":
      return keyOf(parent);
    case "ClassPrivateProperty":
      return `#${parent.key.id.name}`;
    case "ExportDefaultDeclaration":
      return "default";
    default:
      return /^(?:TS|Parenthesized)/.test(parent.type) ? inferredName(parentPath) : "";
  }
}

function keyOf({ key, computed }: t.ObjectMember | t.ClassMethod | t.ClassProperty): string | undefined {
  if (key.type === "StringLiteral" || key.type === "NumericLiteral") return String(key.value);
  return key.type === "Identifier" && !computed ? key.name : undefined;
}
