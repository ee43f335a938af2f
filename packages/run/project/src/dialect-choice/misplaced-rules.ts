import path from "node:path";
import { decodeLandformFile, landformFileName, misnamedLandformFiles, selectFiles } from "@landform/config";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { attempt, directoriesUpwards, namesIn, readIfPresent } from "../evidence-files.js";
import type { Project } from "../project.js";

/**
 * A `landform.hcl` above the root module sets its dialect, so its rules would seem to apply too. They are an error, unless
 * that directory is a root module itself. So is any mistake in such a file, which would leave its settings ignored.
 */
export function misplacedRules({ directory, env, dialect }: Project): readonly Diagnostic[] {
  return directoriesUpwards(directory, env).flatMap((parent, depth): readonly Diagnostic[] => {
    if (depth === 0) return [];
    const misnamed = misnamedLandformFiles(namesIn(parent), "../".repeat(depth));
    if (misnamed.length > 0) return misnamed;
    const bytes = attempt(() => readIfPresent(path.join(parent, landformFileName)));
    if (bytes === undefined) return [];
    const { value, diagnostics } = decodeLandformFile(bytes, `${"../".repeat(depth)}${landformFileName}`);
    if (hasErrors(diagnostics)) return diagnostics;
    if (value.lifecycleBlocks.length === 0) return [];
    const { primary, programs } = selectFiles(namesIn(parent), dialect);
    // A Terragrunt unit runs in a copy below its own directory.
    const own = attempt(() => readIfPresent(path.join(directory, landformFileName)));
    const isCopied = own !== undefined && Buffer.compare(own, bytes) === 0;
    if (primary.length + programs.length > 0 || isCopied) return [];
    const detail = `${"../".repeat(depth)}${landformFileName} has lifecycle rules, but they count only beside a root module's own files. Move them to a ${landformFileName} in each root module that needs them.`;
    return [{ severity: "error", summary: "Lifecycle rules outside the root module", detail }];
  });
}

/**
 * The text of each `lifecycle` block in the content of a `landform.hcl`. Line endings and alignment do not count, and
 * neither does `takes`, which only affects the order of starts.
 */
export function ruleTexts(bytes: Uint8Array | undefined): readonly string[] {
  if (bytes === undefined) return [];
  const { lifecycleBlocks, source } = decodeLandformFile(bytes, landformFileName).value;
  const text = (from: number, to: number): string => new TextDecoder().decode(source.subarray(from, to));
  return lifecycleBlocks.flatMap(({ body, headerRange: { start }, closeBraceRange: { end } }) => {
    const attributes = body.kind === "native" ? body.attributes : undefined;
    const takes = attributes?.get("takes")?.range;
    if (takes !== undefined && attributes?.size === 1) return [];
    const rest = text(start.byte, takes?.start.byte ?? end.byte) + text(takes?.end.byte ?? end.byte, end.byte);
    return rest.replace(/\s+/g, " ");
  });
}
