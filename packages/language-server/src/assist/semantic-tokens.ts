import type { SourceRange } from "@landform/diagnostics";
import {
  type Body,
  type Expression,
  type LocalNames,
  type SplatEach,
  type TraversalStep,
  walkExpressions,
} from "@landform/hcl";
import { SemanticTokensBuilder } from "vscode-languageserver";
import type { Feature } from "../feature.js";
import { repairedAt } from "./typing/repaired.js";

export const tokenTypes = [
  "keyword",
  "type",
  "enumMember",
  "property",
  "variable",
  "parameter",
  "function",
  "number",
  "string",
] as const;

type Add = (type: (typeof tokenTypes)[number], range: SourceRange, name?: string) => void;

/** Classifies names and literals. Comments, operators and text over several lines are left to the editor's grammar. */
export const semanticTokens: Feature = {
  capabilities: { semanticTokensProvider: { legend: { tokenTypes: [...tokenTypes], tokenModifiers: [] }, full: true } },
  register(connection, workspace) {
    connection.languages.semanticTokens.on(async ({ textDocument }) => {
      const document = await repairedAt(textDocument.uri, workspace);
      const builder = new SemanticTokensBuilder();
      if (document === undefined) return builder.build();
      const found: { start: number; end: number; type: number }[] = [];
      addBody(document.file.body, "", (type, { start, end }, name) => {
        const first = name === undefined ? start.byte : end.byte - Buffer.byteLength(name);
        found.push({ start: first, end: end.byte, type: tokenTypes.indexOf(type) });
      });
      let covered = 0;
      for (const token of found.sort((a, b) => a.start - b.start)) {
        const [start, end] = [document.positionAt(token.start), document.positionAt(token.end)];
        if (token.start < covered || start.line !== end.line || start.character === end.character) continue;
        builder.push(start.line, start.character, end.character - start.character, token.type, 0);
        covered = token.end;
      }
      return builder.build();
    });
  },
};

/** `owner` is the type of the block that has `body`. */
function addBody(body: Body, owner: string, add: Add): void {
  if (body.kind !== "native") return;
  for (const { name, nameRange, expression } of body.attributes.values()) {
    add("property", nameRange);
    const isType = name === "type" && (owner === "variable" || owner === "output");
    walkExpressions(expression, (each, locals) => addExpression(each, locals, isType, add));
  }
  for (const { type, typeRange, labelRanges, body: inner } of body.blocks) {
    add(owner === "" ? "keyword" : "type", typeRange);
    for (const [index, range] of labelRanges.entries())
      add(index < labelRanges.length - 1 ? "type" : "enumMember", range);
    addBody(inner, type, add);
  }
}

function addExpression(expression: Expression, locals: LocalNames | undefined, isType: boolean, add: Add): void {
  const addSteps = (steps: readonly TraversalStep[]): void => {
    for (const step of steps) if (step.kind === "attribute") add("variable", step.range, step.name);
  };
  const addEach = ({ steps }: SplatEach): void => {
    for (const step of steps) {
      if (step.kind === "literal") addSteps([step.step]);
      else if (step.kind === "splat") addEach(step.each);
    }
  };
  if (expression.kind === "traversal") {
    const { root, rootRange, steps } = expression.traversal;
    const role = isLoopName(root, locals) ? "parameter" : "variable";
    add(isType ? "type" : role, rootRange);
    addSteps(steps);
  } else if (expression.kind === "relativeTraversal") addSteps(expression.steps);
  else if (expression.kind === "splat") addEach(expression.each);
  else if (expression.kind === "call") add(isType ? "type" : "function", expression.nameRange);
  else if (expression.kind === "object") {
    for (const { key } of expression.items) if (key.literalName !== undefined) add("property", key.range);
  } else if (expression.kind === "literal") {
    const { kind } = expression.value.type;
    add(kind === "number" || kind === "string" ? kind : "keyword", expression.range);
  }
}

function isLoopName(name: string, locals: LocalNames | undefined): boolean {
  return locals !== undefined && (locals.names.includes(name) || isLoopName(name, locals.outer));
}
