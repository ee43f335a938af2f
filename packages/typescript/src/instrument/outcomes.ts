import type * as t from "@babel/types";
import type { Handling } from "../operations.js";
import { type Babel, type BabelFile, type NodePath, runtimeName } from "./babel.js";

type Types = Babel["types"];

/** What to call a handler that does nothing, and one that only prints. */
export interface Kinds {
  readonly silent: Handling;
  readonly printing: Handling;
}

/** A Babel plugin for what an `Observer` needs besides `Operations`. It must come before `instrumentOperations`. */
export function instrumentOutcomes({ template, types }: Babel): object {
  const call = (name: string, ...args: readonly t.Expression[]): t.CallExpression =>
    types.callExpression(template.expression.ast(`${runtimeName}.${name}`), [...args]);
  /** Returns the handler's parameter, which it may not have had. */
  const report = (parameter: t.Node | null | undefined, body: t.BlockStatement, kinds: Kinds) => {
    const handling = handlingIn(body, kinds, types);
    const error = parameter ?? types.identifier(`${runtimeName}Error`);
    if (handling === undefined || error.type !== "Identifier") return undefined;
    body.body.unshift(
      types.expressionStatement(call("discarded", types.identifier(error.name), types.stringLiteral(handling))),
    );
    return error;
  };
  return {
    visitor: {
      TryStatement({ node: { block, handler } }: NodePath<t.TryStatement>): void {
        if (!handler) return;
        const [only, ...others] = block.body;
        const isOneCall = others.length === 0 && only?.type === "ExpressionStatement" && isCall(only.expression);
        const silent = isOneCall && handler.body.body.length === 0 ? "drops" : "skips";
        const printing = block.body.every(isAssignment) ? "fallsBack" : "prints";
        handler.param = report(handler.param, handler.body, { silent, printing }) ?? handler.param ?? null;
      },
      ExpressionStatement({ node: { expression } }: NodePath<t.ExpressionStatement>): void {
        const last = expression.type === "AwaitExpression" ? expression.argument : expression;
        if (last.type !== "CallExpression" || !isMember(last.callee, "catch")) return;
        const [handler] = last.arguments;
        if (handler?.type !== "ArrowFunctionExpression" || handler.body.type !== "BlockStatement") return;
        const error = report(handler.params[0], handler.body, { silent: "drops", printing: "prints" });
        if (error !== undefined) handler.params[0] = error;
      },
      Program({ node: { body } }: NodePath<t.Program>): void {
        for (const each of body.flatMap(variablesOf))
          if (each.init && !/Function|Class/.test(withoutTypes(each.init).type))
            each.init = call("constant", each.init);
        for (const name of body.flatMap(importedJson))
          body.push(types.expressionStatement(call("constant", types.identifier(name))));
      },
      // In `case undefined: case null:` the order does not matter, and in the other one a null never meets `undefined`.
      SwitchStatement({ node: { cases } }: NodePath<t.SwitchStatement>): void {
        const at = cases.findIndex(({ test }) => test && isUndefined(test));
        const [first, second] = [cases[at], cases[at + 1]];
        if (first?.consequent.length === 0 && second?.test?.type === "NullLiteral")
          [first.test, second.test] = [second.test, first.test ?? null];
      },
      BinaryExpression(path: NodePath<t.BinaryExpression>): void {
        const { node } = path;
        const subject = isUndefined(node.right) ? node.left : isUndefined(node.left) ? node.right : undefined;
        if (!/^[=!]==$/.test(node.operator) || !types.isExpression(subject)) return;
        if (testsForNull(path, subject, types)) {
          Object.assign(node, { left: call("isUndefined", subject), right: types.booleanLiteral(true) });
          return;
        }
        // Unlike `typeof name`, this still throws for a name that is not declared.
        node.left = types.unaryExpression("typeof", types.sequenceExpression([types.numericLiteral(0), subject]));
        node.right = types.stringLiteral("undefined");
      },
    },
    post({ ast }: BabelFile): void {
      const wrapped = new Set<t.Node>();
      types.traverseFast(ast, (node) => {
        if (node.type === "ExpressionStatement" && node.expression.type === "AwaitExpression")
          node.expression = call("dropped", node.expression);
        if (node.type === "AwaitExpression") node.argument = call("awaited", node.argument);
        if (node.type !== "ObjectExpression" || wrapped.has(node)) return;
        const hasCheck = node.properties.some(
          (each) => "key" in each && types.isIdentifier(each.key, { name: "check" }),
        );
        const values = node.properties.map((each) => (each.type === "ObjectProperty" ? each.value.type : each.type));
        const hasOwnNull = values.includes("NullLiteral") && values.every((type) => type.endsWith("Literal"));
        if (!hasCheck && !hasOwnNull) return;
        const literal = { ...node };
        wrapped.add(literal);
        Object.assign(node, call(hasCheck ? "created" : "constant", literal), { loc: literal.loc });
      });
    },
  };
}

/** `undefined` if the handler does more than print and go on. */
export function handlingIn(
  { body }: t.BlockStatement,
  { silent, printing }: Kinds,
  types: Types,
): Handling | undefined {
  const acts = body.filter(
    (each) => each.type !== "ContinueStatement" && !types.isReturnStatement(each, { argument: null }),
  );
  const prints = (each: t.Statement): boolean =>
    each.type === "ExpressionStatement" &&
    each.expression.type === "CallExpression" &&
    types.matchesPattern(each.expression.callee, "console", true);
  return acts.length === 0 ? silent : acts.every(prints) ? printing : undefined;
}

/** Whether the condition around `path` also compares `subject` with null. */
function testsForNull(path: NodePath<t.Node>, subject: t.Node, types: Types): boolean {
  let condition = path;
  while (condition.parent.type === "LogicalExpression") condition = condition.parentPath;
  let isFound = false;
  types.traverseFast(condition.node, (node) => {
    if (node.type === "BinaryExpression" && node.right.type === "NullLiteral")
      isFound ||= types.isNodesEquivalent(node.left, subject);
  });
  return isFound;
}

function variablesOf(statement: t.Statement): readonly t.VariableDeclarator[] {
  const inner = statement.type === "ExportNamedDeclaration" ? statement.declaration : statement;
  return inner?.type === "VariableDeclaration" ? inner.declarations : [];
}

function importedJson(statement: t.Statement): readonly string[] {
  const isJson = statement.type === "ImportDeclaration" && statement.source.value.endsWith(".json");
  return isJson ? statement.specifiers.map(({ local }) => local.name) : [];
}

function withoutTypes(node: t.Expression): t.Expression {
  return node.type.startsWith("TS") && "expression" in node && typeof node.expression === "object"
    ? withoutTypes(node.expression)
    : node;
}

function isCall(node: t.Expression): boolean {
  return (node.type === "AwaitExpression" ? node.argument : node).type === "CallExpression";
}

function isAssignment(node: t.Statement): boolean {
  return node.type === "ExpressionStatement" && node.expression.type === "AssignmentExpression";
}

function isMember(node: t.Node, name: string): boolean {
  return node.type === "MemberExpression" && node.property.type === "Identifier" && node.property.name === name;
}

function isUndefined(node: t.Node): boolean {
  if (node.type === "UnaryExpression") return node.operator === "void" && node.argument.type === "NumericLiteral";
  return node.type === "Identifier" && node.name === "undefined";
}
