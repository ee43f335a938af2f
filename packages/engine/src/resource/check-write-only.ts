import { formatPath, type Value } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import { writeOnlyPaths } from "@landform/schema";
import { errorAt } from "../diagnostics.js";
import { providerBug, providerName, type ResourceInstance } from "./resource-block.js";
import { valueAt } from "./value-at.js";

/**
 * Is every write-only attribute of what a provider answered null, as it must be? Otherwise errors say what was
 * answered where: the provider by name and `when`, unless `intro` says all of that. OpenTofu has one message for all.
 */
export function keepsToItself(
  instance: ResourceInstance,
  answer: Value,
  summary: string,
  words: { readonly when: string } | { readonly intro: string },
  diags: DiagnosticSink,
): boolean {
  const { block, name } = instance;
  const told = writeOnlyPaths(answer, block.schema.block).filter((path) => valueAt(answer, path)?.kind !== "null");
  if (told.length === 0) return true;
  const title = block.dialect.name === "tofu" ? "Invalid provider response" : summary;
  const intro = "intro" in words ? words.intro : `Provider ${providerName(block)}`;
  const end = "when" in words ? ` ${words.when}` : "";
  for (const path of told) {
    const detail = `${intro} returned a value for ${name}${formatPath(path)}${end}, but a write-only attribute must always come back as null.\n\n${providerBug}`;
    diags.add(errorAt(undefined, title, detail));
  }
  return false;
}
