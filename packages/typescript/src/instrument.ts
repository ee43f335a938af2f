/** The module that instrumented code requires. */
export const runtimeSpecifier = "landform:runtime";

/** Part of the cache's path, because jiti does not know when the plugins change. */
export const instrumentationVersion = "4";

/** The parts of Babel's API that the plugin uses. jiti bundles Babel without its types. */
export interface Babel {
  readonly template: Readonly<Record<"statement" | "expression", { ast(code: string): BabelNode }>>;
  readonly types: {
    blockStatement(body: readonly BabelNode[]): BabelNode;
    callExpression(callee: BabelNode, args: readonly BabelNode[]): BabelNode;
    cloneNode(node: BabelNode): BabelNode;
    tryStatement(block: BabelNode, handler: null, finalizer: BabelNode): BabelNode;
  };
}
export interface BabelNode {
  readonly type: string;
  loc?: unknown;
}
interface BlockPath {
  readonly node: BabelNode & {
    readonly body: { body: BabelNode[] };
    readonly async?: boolean;
    readonly generator?: boolean;
  };
  ensureBlock(): void;
}
interface StatementPath {
  readonly node: {
    expression: BabelNode & { readonly callee?: BabelNode; readonly operator?: string; readonly argument?: BabelNode };
  };
}
interface CallPath {
  readonly node: { callee: BabelNode };
  get(member: "callee"): { matchesPattern(pattern: string): boolean };
}
interface ProgramPath {
  readonly node: { readonly body: BabelNode[] };
  readonly scope: { hasOwnBinding(name: string): boolean };
}

/**
 * A Babel plugin. Each file registers itself and gets the runtime's `console`, and each loop checks the time limit:
 * nothing else can stop a loop that starts after an `await`. Async functions and dropped results are reported to `BackgroundWork`.
 * `process.exit` goes through the runtime.
 */
export function instrument({ template, types }: Babel): object {
  const { statement, expression } = template;
  return {
    visitor: {
      Loop(path: BlockPath): void {
        path.ensureBlock();
        const check = statement.ast("__landform.checkTimeLimit();");
        check.loc = path.node.loc;
        path.node.body.body.unshift(check);
      },
      Function: {
        exit(path: BlockPath): void {
          if (path.node.async !== true || path.node.generator === true) return;
          path.ensureBlock();
          const { body } = path.node;
          const end = statement.ast("{ __landform.work?.end(); }");
          const guarded = types.tryStatement(types.blockStatement(body.body), null, end);
          body.body = [statement.ast("__landform.work?.begin();"), guarded];
        },
      },
      CallExpression(path: CallPath): void {
        if (path.get("callee").matchesPattern("process.exit")) path.node.callee = expression.ast("__landform.exit");
      },
      ExpressionStatement: {
        exit({ node }: StatementPath): void {
          const { operator, argument, type, callee } = node.expression;
          const isCall = type === "CallExpression" && callee?.type !== "Super";
          const dropped = isCall ? node.expression : operator === "void" ? argument : undefined;
          if (dropped !== undefined)
            node.expression = types.callExpression(expression.ast("__landform.drop"), [dropped]);
        },
      },
      Program: {
        exit({ node, scope }: ProgramPath): void {
          const prelude = [`var __landform = require("${runtimeSpecifier}").enter(module.filename);`];
          if (!scope.hasOwnBinding("console")) prelude.push("var console = __landform.console;");
          // Babel sorts statements by this priority, and gives 3 to imports.
          node.body.unshift(...prelude.map((code) => Object.assign(statement.ast(code), { _blockHoist: 4 })));
        },
      },
    },
  };
}
