import { formatPath, type Value } from "@landform/cty";
import { type DiagnosticSink, quoted } from "@landform/diagnostics";
import { writeOnlyPaths } from "@landform/schema";
import { errorAt } from "../diagnostics.js";
import { providerName, type ResourceInstance } from "./resource-block.js";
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
  if (block.dialect.name === "tofu") {
    for (const path of told) {
      const detail = `Resource type "${block.typeName}" returned an actual value for the write-only attribute ${quoted(formatPath(path))} while it is meant to be nil. This is an issue in the provider SDK.`;
      diags.add(errorAt(undefined, "Invalid provider response", detail));
    }
    return false;
  }
  const intro = "intro" in words ? words.intro : `Provider ${providerName(block)}`;
  const end = "when" in words ? ` ${words.when}` : "";
  for (const path of told) {
    const detail = `${intro} returned a value for the write-only attribute "${name}${formatPath(path)}"${end}. Write-only attributes cannot be read back from the provider. This is a bug in the provider, which should be reported in the provider's own issue tracker.`;
    diags.add(errorAt(undefined, summary, detail));
  }
  return false;
}
