import type * as t from "@babel/types";
import { type Babel, type NodePath, runtimeName } from "./babel.js";

export const connectingGlobals = ["EventSource", "fetch", "WebSocket"];

/** A Babel plugin that passes these globals through the loader at each use, so that a dry run can block them. */
export function instrumentConnections({ template, types }: Babel): object {
  return {
    visitor: {
      Program(program: NodePath<t.Program>): void {
        const uses: NodePath<t.Identifier>[] = [];
        program.traverse({
          ReferencedIdentifier(path: NodePath<t.Identifier>): void {
            const { node, parent, scope } = path;
            const isValue = parent.type !== "UnaryExpression" && !/^TS(?!As|NonNull|Satisfies)/.test(parent.type);
            if (isValue && connectingGlobals.includes(node.name) && scope.getBinding(node.name) === undefined)
              uses.push(path);
          },
        });
        for (const { node, container, key } of uses)
          Reflect.set(
            container,
            key,
            types.callExpression(template.expression.ast(`${runtimeName}.connecting`), [node]),
          );
      },
    },
  };
}
