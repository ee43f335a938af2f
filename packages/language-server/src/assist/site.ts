import { cleanPath, impliedLocalName, impliedProvider, type Provider } from "@landform/addrs";
import type { AnalyzedModule } from "@landform/analysis";
import { asString } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Block, type Body, type Expression, evaluate, placeAt, traversalOf } from "@landform/hcl";
import { directoryOfModule } from "../workspace/directory-of-module.js";
import type { Document } from "../workspace/document.js";
import type { Workspace } from "../workspace/workspace.js";
import { type Cursor, cursorAt } from "./typing/cursor.js";
import { repairedModule } from "./typing/repaired.js";

/** A position in a document, with all that decides which names can be written there. */
export interface Site {
  readonly workspace: Workspace;
  readonly document: Document;
  readonly cursor: Cursor;
  /** The blocks whose braces are around the cursor, outermost first. */
  readonly blocks: readonly Block[];
  /** The module that the document belongs to, tests, or has the inputs of. */
  readonly module: AnalyzedModule;
}

export async function siteAt(document: Document, byte: number, workspace: Workspace): Promise<Site | undefined> {
  const cursor = cursorAt(document, byte);
  if (cursor === undefined) return undefined;
  const depth = cursor.frames.filter(({ kind }) => kind === "body").length - 1;
  const blocks = placeAt(document.file.body, byte).blocks.slice(0, depth);
  if (blocks.length < depth) return undefined;
  return { workspace, document, cursor, blocks, module: await moduleOf(document, blocks[0], workspace) };
}

/** `run` is the block of a test file that may name another module. */
export async function moduleOf(
  document: Document,
  run: Block | undefined,
  workspace: Workspace,
): Promise<AnalyzedModule> {
  const { kind, directory, file } = document;
  const called = (from: string, body: Body | undefined, type: string): string => {
    const source = textOf(argumentOf(blocksOf(body, type)[0]?.body, "source"));
    return source?.startsWith(".") ? cleanPath(`${from}/${source}`) : from;
  };
  if (kind === "terragrunt") return repairedModule(called(directory, file.body, "terraform"), workspace);
  if (kind !== "test" && kind !== "variables") return repairedModule(directory, workspace);
  const home = (await directoryOfModule(directory, workspace.files)) ?? directory;
  return repairedModule(called(home, run?.body, "module"), workspace);
}

/** The provider that a module means by a local name. */
export function providerNamed({ root, surroundings }: AnalyzedModule, name: string): Provider {
  return root.module.providerLocalNames.get(name) ?? impliedProvider(name, surroundings.dialect.registryHost);
}

/** The provider of a block whose first label is a type. */
export function providerOf(module: AnalyzedModule, { body, labels }: Block): Provider {
  const chosen = argumentOf(body, "provider");
  return providerNamed(module, (chosen && traversalOf(chosen)?.root) ?? impliedLocalName(labels[0] ?? ""));
}

export function argumentOf(body: Body | undefined, name: string): Expression | undefined {
  return body?.kind === "native" ? body.attributes.get(name)?.expression : undefined;
}

export function blocksOf(body: Body | undefined, type: string): readonly Block[] {
  return body?.kind === "native" ? body.blocks.filter((block) => block.type === type) : [];
}

/** The value of a constant string. */
export function textOf(expression: Expression | undefined): string | undefined {
  const value = expression && evaluate(expression, undefined, new DiagnosticList());
  return value?.kind === "known" && value.type.kind === "string" ? asString(value) : undefined;
}
