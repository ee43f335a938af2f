import type { Babel, BabelFile } from "./babel.js";

const message =
  'landform runs only the decorators of "experimentalDecorators", which get other arguments than the standard ones. If this is such a decorator, set that option in tsconfig.json. Otherwise, call a function in its place.';

/** A Babel plugin for TypeScript without `experimentalDecorators`. jiti would compile its decorators as if it had that. */
export function refuseDecorators({ types }: Babel): object {
  return {
    pre({ ast }: BabelFile): void {
      types.traverseFast(ast, (node) => {
        if (node.type !== "Decorator") return;
        throw Object.assign(new SyntaxError(message), { code: "BABEL_PARSE_ERROR", loc: node.loc?.start });
      });
    },
  };
}
