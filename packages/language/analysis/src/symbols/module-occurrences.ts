import { type ModuleNode, moduleCallSchema } from "@landform/config";
import type { SourceRange } from "@landform/diagnostics";
import type { Block } from "@landform/hcl";
import type { SourceFile } from "../source-file.js";
import { argumentOf, blocksOf, constantText } from "../syntax.js";
import { FileReader, membersOf } from "./file-reader.js";
import { type Occurrence, reportInto } from "./occurrence.js";

const none = new Map();

/** The names that `module` blocks use themselves, so that no variable can have them. */
export function isCallSetting(name: string): boolean {
  const { attributes, blocks } = moduleCallSchema;
  return attributes.some((attribute) => attribute.name === name) || blocks.some(({ type }) => type === name);
}

/** The symbols that a configuration file of the module `node` names. They need not be declared. */
export function occurrencesInConfiguration({ body, source }: SourceFile, node: ModuleNode): readonly Occurrence[] {
  const found: Occurrence[] = [];
  const report = reportInto(found, source);
  const reader = new FileReader(node, source, report);
  const scope = node.module.directory;
  const declared = (type: string, labelCount: number, prefix = `${type}.`, within = body): readonly Block[] =>
    blocksOf(within, type, labelCount).map((block) => {
      const range = block.labelRanges.at(-1) ?? block.headerRange;
      report({ scope, address: prefix + block.labels.join(".") }, "declaration", range, block);
      return block;
    });

  for (const block of declared("variable", 1, "var."))
    for (const rule of blocksOf(block.body, "validation")) reader.body(rule.body, none);
  for (const block of declared("output", 1)) reader.body(block.body, none, { followed: "value" });
  for (const { name, nameRange, expression } of blocksOf(body, "locals").flatMap((block) => membersOf(block.body))) {
    report({ scope, address: `local.${name}` }, "declaration", nameRange);
    reader.value(expression, none, true);
  }
  for (const block of declared("module", 1)) {
    const called = node.children.get(block.labels[0] ?? "")?.module.directory;
    for (const { name, nameRange } of membersOf(block.body))
      if (called && !isCallSetting(name)) report({ scope: called, address: `var.${name}` }, "assignment", nameRange);
    reader.body(block.body, none);
  }
  const checks = blocksOf(body, "check", 1);
  for (const check of checks) declared("data", 2, "data.", check.body);
  const resources = [...declared("resource", 2, ""), ...["data", "ephemeral", "action"].flatMap((t) => declared(t, 2))];
  const providers = blocksOf(body, "provider", 1);
  for (const block of providers) {
    const alias = argumentOf(block.body, "alias");
    if (alias)
      report({ scope, address: `${block.labels[0]}.${constantText(alias)}` }, "declaration", alias.range, block);
  }
  const others = [...providers, ...blocksOf(body, "terraform"), ...blocksOf(body, "list", 2)];
  for (const block of [...resources, ...checks, ...others]) reader.body(block.body, none);

  for (const block of blocksOf(body, "moved")) {
    const ends = ["from", "to"].map((name) => argumentOf(block.body, name));
    const isWhole = !ends.some((end) => reader.target(end).isKeyed);
    for (const end of ends) reader.address(end, "partOfMove", isWhole ? "move" : "partOfMove");
  }
  for (const block of blocksOf(body, "removed")) reader.address(argumentOf(block.body, "from"), "partOfMove");
  for (const block of blocksOf(body, "import")) {
    reader.address(argumentOf(block.body, "to"), "address");
    reader.body(block.body, none, { skipped: "to" });
  }
  return found;
}

/** The variables of `node` that a variable file sets. */
export function occurrencesInVariables({ body, source }: SourceFile, node: ModuleNode): readonly Occurrence[] {
  const found: Occurrence[] = [];
  const report = reportInto(found, source);
  for (const { name, nameRange } of membersOf(body))
    report({ scope: node.module.directory, address: `var.${name}` }, "assignment", nameRange);
  return found;
}

/** The symbols in the lifecycle rules of a `landform.hcl`. A pattern is read up to its first `*` in a name. */
export function occurrencesInRules({ body, source }: SourceFile, node: ModuleNode): readonly Occurrence[] {
  const found: Occurrence[] = [];
  const reader = new FileReader(node, source, reportInto(found, source));
  for (const { labels, labelRanges, body: rule } of blocksOf(body, "lifecycle", 1)) {
    for (const { expression } of membersOf(rule)) reader.value(expression, none, false);
    for (const range of labelRanges) readPattern(reader, labels[0] ?? "", range);
    const siblings = argumentOf(rule, "rollout_with");
    for (const element of siblings?.kind === "tuple" ? siblings.elements : []) {
      const text = element.kind === "template" && element.parts.length === 1 ? constantText(element) : undefined;
      if (text !== undefined) readPattern(reader, text, element.range);
    }
  }
  return found;
}

function readPattern(reader: FileReader, text: string, range: SourceRange): void {
  // Keys become literals of the same length, so that the pattern parses as an address.
  const plain = text.replace(/\[[^\]]*\]/g, (key) => `[${"0".repeat(new TextEncoder().encode(key).length - 2)}]`);
  const value = plain.replace(/\.?[^.]*\*.*$/, "");
  reader.address({ kind: "json", json: { kind: "string", value, range }, range }, "address");
}
