import { formatAction, formatResource } from "@landform/addrs";
import { allResources, type CheckRule, type Module, type ResourceConfig } from "@landform/config";
import type { SourceRange } from "@landform/diagnostics";
import {
  type Body,
  type Expression,
  type FunctionCallExpression,
  GeneratedRange,
  isScriptFile,
  type PartKind,
  walkExpressions,
} from "@landform/hcl";
import { type BodyItem, itemsOf, jsonItems } from "./body-items.js";

/** Something that a test can reach. */
export interface Part {
  readonly kind: PartKind;
  readonly address: string;
  /** As the recorder is told. */
  readonly recorded: SourceRange;
  /** For the reader, where that differs. */
  readonly shown?: SourceRange;
  /** The JSON string that it is in. Positions in there count the text without its escapes. */
  readonly inString?: SourceRange | undefined;
  /** The nearest part around it. */
  readonly outer: Part | undefined;
}

export interface ModuleParts {
  readonly parts: readonly Part[];
  readonly templateCalls: readonly FunctionCallExpression[];
}

type Place = Pick<Part, "address" | "outer">;
type Code = Expression | Body | undefined;

/** The parts of a module as it is written, whatever tests override. What is evaluated while loading has none. */
export function listParts(module: Module): ModuleParts {
  const list = new PartList();
  const at = (address: string): Place => ({ address, outer: undefined });
  for (const resource of allResources(module)) addResource(resource, list);
  for (const { name, range, count, forEach, enabled, body } of module.moduleCalls.values()) {
    const place = list.add("module", range, at(`module.${name}`));
    list.addCode([count, forEach, enabled, body], place);
  }
  for (const { name, validations } of module.variables.values()) list.addRules(validations, at(`var.${name}`));
  for (const { name, expression } of module.locals.values()) list.addCode([expression], at(`local.${name}`));
  for (const { name, expression, preconditions } of module.outputs.values()) {
    list.addCode([expression], at(`output.${name}`));
    list.addRules(preconditions, at(`output.${name}`));
  }
  for (const { name, asserts } of module.checks.values()) list.addRules(asserts, at(`check.${name}`));
  for (const [name, { forEach, body }] of module.providerConfigs) list.addCode([forEach, body], at(`provider.${name}`));
  for (const action of module.actions.values())
    list.addCode([action.count, action.forEach, action.body], at(formatAction(action)));
  for (const { forEach, id, identity } of module.imports) list.addCode([forEach, id, identity], at("import"));
  // The ranges of what TypeScript declares are not those of its parts.
  const parts = list.parts.filter(
    ({ recorded }) => !(recorded instanceof GeneratedRange || isScriptFile(recorded.filename)),
  );
  return { parts, templateCalls: list.templateCalls };
}

function addResource(resource: ResourceConfig, list: PartList): void {
  const { mode, range, lifecycle, provisioners } = resource;
  if (mode === "list") return;
  const place = list.add(mode === "managed" ? "resource" : mode, range, {
    address: formatResource(resource),
    outer: undefined,
  });
  list.addCode(
    [
      ...[resource.count, resource.forEach, lifecycle.enabled, resource.providerRef?.key, resource.body],
      ...(lifecycle.actionTriggers ?? []).map(({ condition }) => condition),
      ...provisioners.flatMap(({ body, connection }) => [body, connection?.body]),
      resource.connection?.body,
    ],
    place,
  );
  list.addRules([...resource.preconditions, ...resource.postconditions], place);
}

class PartList {
  readonly parts: Part[] = [];
  readonly templateCalls: FunctionCallExpression[] = [];

  /** Returns the place inside the new part. */
  add(kind: PartKind, recorded: SourceRange, place: Place, more?: Pick<Part, "shown" | "inString">): Place {
    const part = { kind, recorded, ...place, ...more };
    this.parts.push(part);
    return { address: place.address, outer: part };
  }

  addRules(rules: readonly CheckRule[], place: Place): void {
    for (const { kind, condition, errorMessage } of rules)
      this.addCode([condition, errorMessage], this.add(kind, condition.range, place));
  }

  addCode(pieces: readonly Code[], place: Place): void {
    for (const code of pieces) {
      if (code === undefined) continue;
      if ("endRange" in code) this.#addItems(itemsOf(code), place);
      else this.#addExpression(code, place);
    }
  }

  #addItems(all: readonly BodyItem[], place: Place): void {
    for (const { expression, items = [], dynamic } of all) {
      if (expression !== undefined) this.#addExpression(expression, place);
      this.#addItems(items, dynamic ? this.add("dynamic", dynamic.body, place, { shown: dynamic.header }) : place);
    }
  }

  #addExpression(expression: Expression, place: Place): void {
    if (expression.kind === "json" && expression.json.kind !== "string") {
      this.#addItems(jsonItems(expression.json), place);
      return;
    }
    const found: { readonly kind: PartKind; readonly range: SourceRange }[] = [];
    walkExpressions(expression, (inner) => {
      if (inner.kind === "for") found.push({ kind: "for", range: inner.range });
      if (inner.kind === "call" && /^(core::)?templatefile$/.test(inner.name)) this.templateCalls.push(inner);
      if (inner.kind !== "conditional") return;
      found.push(
        { kind: "true_side", range: inner.whenTrue.range },
        { kind: "false_side", range: inner.whenFalse.range },
      );
    });
    // The walk has parents first, and the sort keeps that for equal starts.
    found.sort((a, b) => a.range.start.byte - b.range.start.byte);
    const inString = expression.kind === "json" ? expression.range : undefined;
    const open: { readonly end: number; readonly inside: Place }[] = [];
    for (const { kind, range } of found) {
      while ((open.at(-1)?.end ?? Number.POSITIVE_INFINITY) <= range.start.byte) open.pop();
      open.push({ end: range.end.byte, inside: this.add(kind, range, open.at(-1)?.inside ?? place, { inString }) });
    }
  }
}
