import type * as t from "@babel/types";
import { type Babel, type BabelFile, type NodePath, runtimeName } from "./babel.js";
import { handlingIn } from "./outcomes.js";

type Types = Babel["types"];

const declaring = /^(?:component|module|output|resource)$/;

/**
 * A Babel plugin for code whose failure nothing acts on: a `try` whose handler only prints the error, and
 * `await Promise.allSettled(...)` as a statement. It must come before `instrumentOperations`.
 */
export function instrumentAttempts({ types }: Babel): object {
  const call = (name: string, { loc }: t.Node, ...args: readonly t.Expression[]): t.CallExpression => {
    const callee = types.memberExpression(types.identifier(runtimeName), types.identifier(name));
    return Object.assign(types.callExpression(callee, [...args]), { loc });
  };
  const begin = (code: t.Node): t.Expression => call("attempt", code, types.booleanLiteral(declares(code, types)));
  /** Found before the other plugins have changed the statements of a handler. */
  const printing = new WeakSet<t.CatchClause>();
  const rewriteTry = (node: t.TryStatement): void => {
    const { block, handler } = node;
    if (handler?.param?.type !== "Identifier" || !printing.has(handler)) return;
    const name = `${runtimeName}Attempt`;
    const report = call("abandoned", handler, types.identifier(name), types.identifier(handler.param.name));
    handler.body.body.unshift(types.expressionStatement(report));
    const start = types.variableDeclaration("const", [types.variableDeclarator(types.identifier(name), begin(block))]);
    Object.assign(node, types.blockStatement([start, { ...node }]));
  };
  return {
    visitor: {
      CatchClause({ node }: NodePath<t.CatchClause>): void {
        if (node.param?.type === "Identifier" && onlyPrints(node.body, node.param.name, types)) printing.add(node);
      },
    },
    post({ ast }: BabelFile): void {
      const tries: t.TryStatement[] = [];
      types.traverseFast(ast, (node) => {
        if (node.type === "TryStatement") tries.push(node);
        if (node.type !== "ExpressionStatement" || node.expression.type !== "AwaitExpression") return;
        const { argument } = node.expression;
        if (argument.type === "CallExpression" && types.matchesPattern(argument.callee, "Promise.allSettled"))
          node.expression.argument = call("settled", argument, begin(argument), argument);
      });
      for (const node of tries) rewriteTry(node);
    },
  };
}

function onlyPrints(body: t.BlockStatement, error: string, types: Types): boolean {
  const handling = handlingIn(body, { silent: "skips", printing: "prints" }, types);
  return handling === "prints" && has(body, (node) => types.isIdentifier(node, { name: error }), types);
}

/** An imported name has become a member by now, which is called as `(0, module.name)(...)`. */
function declares(code: t.Node, types: Types): boolean {
  const isDeclaration = (node: t.Node): boolean => {
    if (node.type !== "CallExpression") return false;
    const callee = node.callee.type === "SequenceExpression" ? node.callee.expressions.at(-1) : node.callee;
    const name = callee?.type === "MemberExpression" ? callee.property : callee;
    return name?.type === "Identifier" && declaring.test(name.name);
  };
  return has(code, isDeclaration, types);
}

function has(code: t.Node, matches: (node: t.Node) => boolean, types: Types): boolean {
  let isFound = false;
  types.traverseFast(code, (node) => {
    isFound ||= matches(node);
  });
  return isFound;
}
