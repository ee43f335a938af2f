import { type CodeKind, codeKindMark } from "../operations.js";
import type { Babel, BabelFile } from "./babel.js";

/** A Babel plugin that marks each function and class, so that `Function.prototype.toString` reveals its `CodeKind`. */
export function markCodeKind(codeKind: Exclude<CodeKind, "builtIn">): (babel: Babel) => object {
  const mark = codeKindMark(codeKind);
  return ({ types }) => ({
    post({ ast }: BabelFile): void {
      types.traverseFast(ast, (node) => {
        if (node.type === "ClassBody")
          node.body.push(types.staticBlock([types.expressionStatement(types.stringLiteral(mark))]));
        if (!types.isFunction(node)) return;
        if (node.body.type !== "BlockStatement") node.body = types.blockStatement([types.returnStatement(node.body)]);
        node.body.directives.push(types.directive(types.directiveLiteral(mark)));
      });
    },
  });
}
