import { type AnalyzedModule, type SourceFile, sourceFile, withSources } from "@landform/analysis";
import { analyzeDirectory } from "@landform/project";
import type { Position } from "vscode-languageserver";
import { Document, pathOf } from "../../workspace/document.js";
import type { Workspace } from "../../workspace/workspace.js";
import { nextRepair } from "./repair.js";

/** A half-typed document with its quotes and brackets closed. Its bytes are its own, and its positions the editor's. */
export function repaired(document: Document): Document {
  const { file, inserted } = repair(document.file);
  return inserted.length === 0 ? document : new RepairedDocument(file, document, inserted);
}

/** Undefined for a file in JSON syntax, and for one that cannot be read. */
export async function repairedAt(uri: string, workspace: Workspace): Promise<Document | undefined> {
  const document = await workspace.document(pathOf(uri));
  return document?.file.body.kind === "native" ? repaired(document) : undefined;
}

const modules = new WeakMap<AnalyzedModule, Promise<AnalyzedModule>>();

/** A module with the declarations that come after an open quote or bracket. Its ranges are not the editor's. */
export async function repairedModule(directory: string, workspace: Workspace): Promise<AnalyzedModule> {
  const module = await workspace.module(directory);
  const result = modules.get(module) ?? analyzeRepaired(module, workspace);
  modules.set(module, result);
  return result;
}

async function analyzeRepaired(module: AnalyzedModule, { files, env }: Workspace): Promise<AnalyzedModule> {
  const changed = module.files.map((file) => repair(file)).filter(({ inserted }) => inserted.length > 0);
  if (changed.length === 0) return module;
  const sources = new Map(changed.map(({ file }) => [file.path, file.source]));
  const overlay = withSources(files, sources);
  return analyzeDirectory(module.directory, { dialect: module.surroundings.dialect, files: overlay, env });
}

/** Each offset counts in the text after the earlier insertions. */
type Inserted = readonly { readonly byte: number; readonly length: number }[];

interface Repair {
  readonly file: SourceFile;
  readonly inserted: Inserted;
}

/** Each repair scans the file again. */
const mostRepairs = 16;

const repairs = new WeakMap<Uint8Array, Repair>();

function repair(file: SourceFile): Repair {
  if (file.syntaxProblems.length === 0 || file.body.kind !== "native") return { file, inserted: [] };
  const known = repairs.get(file.source);
  if (known !== undefined) return known;
  const inserted: Inserted[number][] = [];
  let { source } = file;
  for (let next = nextRepair(source); next && inserted.length < mostRepairs; next = nextRepair(source)) {
    const text = Buffer.from(next.text);
    source = Buffer.concat([source.subarray(0, next.byte), text, source.subarray(next.byte)]);
    inserted.push({ byte: next.byte, length: text.length });
  }
  const result = { file: sourceFile(file.path, source), inserted };
  repairs.set(file.source, result);
  return result;
}

class RepairedDocument extends Document {
  readonly #original: Document;
  readonly #inserted: Inserted;

  constructor(file: SourceFile, original: Document, inserted: Inserted) {
    super(file);
    this.#original = original;
    this.#inserted = inserted;
  }

  /** A cursor stays before what was inserted at its place. */
  override byteAt(position: Position): number {
    const start = this.#original.byteAt(position);
    return this.#inserted.reduce((at, { byte, length }) => (at > byte ? at + length : at), start);
  }

  override positionAt(own: number): Position {
    const original = this.#inserted.reduceRight(
      (at, { byte, length }) => (at > byte ? Math.max(byte, at - length) : at),
      own,
    );
    return this.#original.positionAt(original);
  }
}
