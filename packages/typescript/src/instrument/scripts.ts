import type * as t from "@babel/types";
import { type Babel, type BabelFile, type NodePath, runtimeName } from "./babel.js";

/** What code does with `this`. `"content"`: a string and its box give the same there. `"kind"`: it tests the type. */
export type ReceiverUse = "content" | "kind" | "other";

const parameters = "exports, require, module, __filename, __dirname";

/**
 * A Babel plugin, the last of all, for JavaScript that Node runs as a script unless it has `import` or `export`.
 * A script is strict only if it says so. It still cannot reach the process's own global object, which outlives the run.
 */
export function keepScript({ template, types }: Babel): object {
  let isScript = false;
  const unmapped: t.Function[] = [];
  /** Each `this` of non-strict code. */
  const receivers = new Map<t.Node, ReceiverUse>();
  const isPlain = (node: t.Function): boolean => node.params.every(({ type }) => type === "Identifier");
  /** Reading a variable that is not declared throws, where assigning to it would create a global. */
  const readFirst = ({ node, scope }: NodePath<t.AssignmentExpression | t.ForXStatement>): void => {
    const reads = Object.values(types.getBindingIdentifiers(node.left))
      .filter(({ name }) => name !== "exports" && scope.getBinding(name) === undefined)
      .map((target) => ({ ...target }));
    if (reads.length > 0) node.right = types.sequenceExpression([...reads, node.right]);
  };
  return {
    manipulateOptions(_: unknown, parserOptions: object): void {
      Object.assign(parserOptions, { sourceType: "unambiguous", allowReturnOutsideFunction: true });
    },
    pre({ path: program }: { readonly path: NodePath<t.Program> }): void {
      // Later, a compiled ES module is a script too.
      isScript = program.node.sourceType === "script";
      if (!isScript) return;
      program.traverse({
        "AssignmentExpression|ForXStatement": readFirst,
        Function({ node }: NodePath<t.Function>): void {
          if (!isPlain(node)) unmapped.push(node);
        },
        ThisExpression(path: NodePath<t.ThisExpression>): void {
          if (!path.isInStrictMode()) receivers.set(path.node, useOf(path));
        },
        // It reads members without the checks.
        WithStatement({ node }: NodePath<t.WithStatement>): void {
          const refusal = `(() => { throw new Error('"with" is not supported. Name the object before each member.'); })()`;
          node.object = template.expression.ast(refusal);
          types.traverseFast(node.object, (part) => void Object.assign(part, { loc: node.loc }));
        },
      });
    },
    post({ ast: { program } }: BabelFile): void {
      if (!isScript) return;
      // Patterns have moved into the body. With plain parameters only, `arguments` would follow their changes.
      for (const node of unmapped.splice(0))
        if (isPlain(node) && !("kind" in node && node.kind === "set"))
          node.params.push(types.restElement(types.identifier(`${runtimeName}Rest`)));
      for (const [node, use] of receivers) {
        const call = template.expression.ast(`${runtimeName}.receiver(this, "${use}", ${runtimeName}.operations)`);
        Object.assign(node, call, { loc: node.loc });
      }
      receivers.clear();
      // At the top of a script, `this` is its exports.
      const names = parameters.split(", ").map((name) => types.identifier(name));
      const script = types.functionExpression(null, names, types.blockStatement(program.body));
      const call = types.memberExpression(script, types.identifier("call"));
      program.body = [types.expressionStatement(types.callExpression(call, [types.identifier("exports"), ...names]))];
    },
  };
}

function useOf({ parent, key }: NodePath<t.ThisExpression>): ReceiverUse {
  const operator = "operator" in parent ? parent.operator : undefined;
  if (operator === "typeof" || operator === "instanceof") return "kind";
  const isConverted = parent.type === "CallExpression" && "name" in parent.callee && parent.callee.name === "String";
  return key === "object" || operator === "+" || isConverted || parent.type === "TemplateLiteral" ? "content" : "other";
}
