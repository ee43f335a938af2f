/** The module that instrumented code requires. */
export const runtimeSpecifier = "landform:runtime";

/** Part of the cache's path, because jiti does not know when this plugin changes. */
export const instrumentationVersion = "1";

/** The parts of Babel's API that the plugin uses. jiti bundles Babel without its types. */
interface Babel {
  readonly template: { readonly statement: { ast(code: string): BabelNode } };
}
interface BabelNode {
  loc?: unknown;
}
interface LoopPath {
  readonly node: BabelNode & { readonly body: { readonly body: BabelNode[] } };
  ensureBlock(): void;
}
interface ProgramPath {
  readonly node: { readonly body: BabelNode[] };
  readonly scope: { hasOwnBinding(name: string): boolean };
}

/**
 * A Babel plugin. Each file registers itself and gets the runtime's `console`, and each loop checks the time limit:
 * nothing else can stop a loop that starts after an `await`.
 */
export function instrument({ template }: Babel): object {
  const { statement } = template;
  return {
    visitor: {
      Loop(path: LoopPath): void {
        path.ensureBlock();
        const check = statement.ast("__landform.checkTimeLimit();");
        check.loc = path.node.loc;
        path.node.body.body.unshift(check);
      },
      Program: {
        exit({ node, scope }: ProgramPath): void {
          if (!scope.hasOwnBinding("console")) node.body.unshift(statement.ast("var console = __landform.console;"));
          node.body.unshift(statement.ast(`var __landform = require("${runtimeSpecifier}").enter(module.filename);`));
        },
      },
    },
  };
}
