import type * as t from "@babel/types";
import { type Babel, type BabelFile, importPrefix, runtimeName, stepsSpecifier } from "./babel.js";

/** What a file that may wait tells the loader. The specifiers have `importPrefix`. */
export interface EvaluationSteps {
  /** Starts an import. If the result is true, the file awaits `started` before it links. */
  start(specifier: string): boolean;
  started(): Promise<unknown>;
  /** The namespace of the import that was started last. */
  link(specifier: string): unknown;
  /** After the imports. If the result is true, the file awaits `turn`. */
  mustWait(hasAwait: boolean): boolean;
  turn(): Promise<void>;
  /** Before the first statement. */
  run(): void;
  fail(error: unknown): void;
  finish(): void;
}

const steps = `${runtimeName}Steps`;

/** A Babel plugin, the last of all. jiti awaits each import, where Node waits only for a top-level `await`, and after the last import. */
export function instrumentEvaluation({ template, types }: Babel): object {
  const call = (method: keyof EvaluationSteps, ...args: readonly t.Expression[]): t.Expression =>
    types.callExpression(types.memberExpression(types.identifier(steps), types.identifier(method)), [...args]);
  const awaitIf = (test: t.Expression, method: keyof EvaluationSteps): t.Expression =>
    types.logicalExpression("&&", test, types.awaitExpression(call(method)));
  const linkImport = (node: t.Node): void => {
    const specifier = node.type === "AwaitExpression" ? specifierIn(node.argument) : undefined;
    if (specifier === undefined) return;
    const parts = [awaitIf(call("start", specifier), "started"), call("link", types.stringLiteral(specifier.value))];
    Object.assign(node, types.sequenceExpression(parts), { argument: undefined, loc: node.loc });
  };
  const hasAwait = (node: t.Node): boolean => {
    if (node.type === "AwaitExpression" || (node.type === "ForOfStatement" && node.await)) return true;
    const keys = types.isFunction(node) ? ["key"] : (types.VISITOR_KEYS[node.type] ?? []);
    return keys.some((key) => [Reflect.get(node, key)].flat().some((child) => types.isNode(child) && hasAwait(child)));
  };
  return {
    post({ ast: { program } }: BabelFile): void {
      // Babel has moved the imports to the top, by this priority.
      const end = program.body.findLastIndex((statement) => Reflect.get(statement, "_blockHoist") >= 3) + 1;
      const [imports, statements] = [program.body.slice(0, end), program.body.slice(end)];
      for (const statement of imports) types.traverseFast(statement, linkImport);
      const wait = awaitIf(call("mustWait", types.booleanLiteral(statements.some(hasAwait))), "turn");
      const between = [wait, call("run")].map((each) => types.expressionStatement(each));
      const block = (step: t.Expression): t.BlockStatement => types.blockStatement([types.expressionStatement(step)]);
      program.body = [
        template.statement.ast(`var ${steps} = require("${stepsSpecifier}");`),
        types.tryStatement(
          types.blockStatement([...imports, ...between, ...statements]),
          types.catchClause(types.identifier("error"), block(call("fail", types.identifier("error")))),
          block(call("finish")),
        ),
      ];
    },
  };
}

/** Other plugins may have put calls around that of the import. */
function specifierIn(node: t.Node | undefined): t.StringLiteral | undefined {
  if (node?.type === "CallExpression") return specifierIn(node.arguments[0]);
  return node?.type === "StringLiteral" && node.value.startsWith(importPrefix) ? node : undefined;
}
