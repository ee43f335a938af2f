import type { ProgramRequest } from "@landform/config";
import type { ProgramRun } from "@landform/typescript-config";
import { fileIn } from "./program-modules.js";
import { type FilesRun, readAll, type Sources } from "./run-files.js";

const mentionsBackend = (text: string): boolean => /\b(?:backend|cloud)\b/.test(text);
const otherImport = /\b(?:from|import)\s*["'](?!landform\b|node:)/;
const backendBlock = /(?:^|\{)\s*(?:backend\s+"?\w+"?|cloud)\s*\{/m;

/** Whether the part of a failed program that has run says where the state is, or the rest cannot. */
export async function knowsBackend(
  run: ProgramRun,
  { sources, lacksValue }: Pick<FilesRun, "sources" | "lacksValue">,
  { directory, files }: ProgramRequest,
): Promise<boolean> {
  const { declarations } = run.value;
  if (declarations.some(({ path, body }) => path[0] === "terraform" && mentionsBackend(JSON.stringify(body))))
    return true;
  const texts = textsOf(sources);
  if (texts.some((text) => /\bterraform\s*\(/.test(text) && mentionsBackend(text))) return false;
  const mayHaveUnreadCode =
    run.diagnostics.some(({ summary }) => summary === "Import not found") ||
    (!lacksValue && declarations.length === 0 && texts.some((text) => otherImport.test(text)));
  if (!mayHaveUnreadCode) return true;
  const names = ((await files.list(directory)) ?? []).filter((name) => /\.(?:tf|tofu)$/.test(name));
  const paths = names.map((name) => fileIn(directory, name));
  return textsOf(await readAll(paths, files)).some((text) => backendBlock.test(text));
}

function textsOf(sources: Sources): readonly string[] {
  return Array.from(sources.values(), (bytes) => Buffer.from(bytes).toString());
}
