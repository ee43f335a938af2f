import path from "node:path";
import { buffer } from "node:stream/consumers";
import { DiagnosticList, hasErrors } from "@landform/diagnostics";
import { type Block, type Expression, parseConfig, parseJson, partialContentOf } from "@landform/hcl";
import { decodeText } from "@landform/system";
import { readArchiveEntries } from "./read-archive.js";

/** A variable or an output. Nothing is evaluated, so `type` and `default` are source text. */
export interface Declaration {
  readonly name: string;
  readonly description: string;
  readonly type: string | undefined;
  /** Undefined if the variable is required. */
  readonly default: string | undefined;
  readonly isSensitive: boolean;
}

export interface ModuleDescription {
  readonly readme: string;
  readonly inputs: readonly Declaration[];
  readonly outputs: readonly Declaration[];
  /** The directories below `modules/` that have configuration files. */
  readonly submodules: readonly string[];
  /** The directory's files that have a syntax error. */
  readonly invalidFiles: readonly string[];
}

const configurationFile = /\.(tf|tofu)(\.json)?$/;
/** The server parses the files while a visitor waits. */
const mostBytes = 2 * 1024 * 1024;

const blocks = ["variable", "output"].map((type) => ({ type, labels: ["name"] }));
const attributes = ["description", "type", "default", "sensitive"].map((name) => ({ name }));

/** What one directory of a module's archive declares. Its top is `.`. Files with errors count as far as they parse. */
export async function describeModule(archive: Buffer, directory: string): Promise<ModuleDescription> {
  const declared = { variable: new Map<string, Declaration>(), output: new Map<string, Declaration>() };
  const submodules = new Set<string>();
  const invalidFiles: string[] = [];
  let readme = "";
  let room = mostBytes;
  for await (const entry of readArchiveEntries(archive)) {
    const parent = path.posix.dirname(entry.name);
    const name = path.posix.basename(entry.name);
    const isConfiguration = configurationFile.test(name) && !name.startsWith(".");
    if (isConfiguration && parent.startsWith("modules/")) submodules.add(parent);
    if (entry.kind !== "file" || parent !== directory || entry.size > room) continue;
    if (!isConfiguration && !/^readme(\.md)?$/i.test(name)) continue;
    room -= entry.size;
    const text = decodeText(await buffer(entry.content));
    if (!isConfiguration) {
      readme = text;
      continue;
    }
    const { value: body, diagnostics } = name.endsWith(".json") ? parseJson(text, name) : parseConfig(text, name);
    if (hasErrors(diagnostics)) invalidFiles.push(name);
    const source = Buffer.from(text);
    for (const block of partialContentOf(body, { attributes: [], blocks }, new DiagnosticList()).content.blocks) {
      const declaration = declarationOf(block, source);
      declared[block.type === "variable" ? "variable" : "output"].set(declaration.name, declaration);
    }
  }
  const sorted = (found: Map<string, Declaration>): readonly Declaration[] =>
    [...found.values()].sort((left, right) => left.name.localeCompare(right.name));
  return {
    readme,
    inputs: sorted(declared.variable),
    outputs: sorted(declared.output),
    submodules: [...submodules].sort(),
    invalidFiles,
  };
}

function declarationOf({ labels: [name = ""], body }: Block, source: Buffer): Declaration {
  const { content } = partialContentOf(body, { attributes, blocks: [] }, new DiagnosticList());
  const written = (attribute: string): string | undefined => {
    const range = content.attributes.get(attribute)?.expression.range;
    return range && source.toString("utf8", range.start.byte, range.end.byte);
  };
  return {
    name,
    description: literalText(content.attributes.get("description")?.expression).trim(),
    type: written("type"),
    default: written("default"),
    isSensitive: written("sensitive") === "true",
  };
}

function literalText(expression: Expression | undefined): string {
  if (expression?.kind === "template") return expression.parts.map(literalText).join("");
  if (expression?.kind === "json") return expression.json.kind === "string" ? expression.json.value : "";
  if (expression?.kind !== "literal" || expression.value.kind !== "known") return "";
  return typeof expression.value.raw === "string" ? expression.value.raw : "";
}
