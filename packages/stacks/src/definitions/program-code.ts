import type { ModuleNode } from "@landform/config";
import { isScriptFile, type JsonNode } from "@landform/hcl";
import type { Project } from "@landform/project";
import { hash } from "./committed-files.js";

/** Ways to a value of the job. Any package but ours may have one. */
const reachesJob =
  /\b(?:process|globalThis|Date|random|fetch|require)\b|import\s*[.(]|\b(?:from|import)\s*["'](?!\.|landform["'/])/;

/**
 * Undefined if the commit alone decides what the root's programs declare. Otherwise a literal in a declaration may be a
 * value of the job, or a function may compute more than it shows, and this digest of their files stands for it.
 */
export function opaqueProgramDigest(
  { root, sources }: Project,
  isShared: (file: string) => boolean,
): string | undefined {
  const scripts = [...sources].filter(([file]) => isScriptFile(file));
  const texts = scripts.flatMap(([file, bytes]) => (isShared(file) ? Buffer.from(bytes).toString() : []));
  const isOpaque = texts.length < scripts.length || texts.some((text) => reachesJob.test(text)) || computes(root);
  return isOpaque ? hash(texts.sort()) : undefined;
}

function computes({ module: { program }, children }: ModuleNode): boolean {
  return program?.usesKnown === true || program?.hasComputations === true || [...children.values()].some(computes);
}

/** A declared value, whatever the code that has built it. */
export function declaredText(json: JsonNode): string {
  return JSON.stringify(json, (key, value: unknown) => (/^range$|Range$/.test(key) ? undefined : value));
}
