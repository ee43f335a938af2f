import { isUtf8 } from "node:buffer";
import { readFile } from "node:fs/promises";
import { DiagnosticList, type DiagnosticSink, fileProblem, quoted, type WithDiagnostics } from "@landform/diagnostics";
import type { ProcessEnvironment } from "@landform/system";
import { inputsFromEnvironment, loadPolicySet, type NamedText, type PolicySet } from "../hcl/index.js";
import type { PolicyTexts } from "../load-policies.js";

/** Files that share their local values and inputs. */
export interface HclPolicies {
  readonly set: PolicySet;
  readonly files: readonly NamedText[];
}

interface LoadedSets {
  readonly sets: readonly HclPolicies[];
  /** Also those with errors. */
  readonly files: readonly NamedText[];
}

/** Load a set from each list of paths, with the inputs in `env`, and from each `PolicyTexts`, with its own. */
export async function loadHclPolicies(
  sources: readonly (readonly string[] | PolicyTexts)[],
  env: ProcessEnvironment,
): Promise<WithDiagnostics<LoadedSets>> {
  const diags = new DiagnosticList();
  const sets: HclPolicies[] = [];
  const all: NamedText[] = [];
  for (const source of sources) {
    const { files, inputs, workspaceTags }: PolicyTexts =
      "files" in source ? source : { files: await readAll(source, diags), inputs: inputsFromEnvironment(env) };
    const { set, diagnostics } = loadPolicySet(files, inputs, workspaceTags);
    all.push(...files);
    diags.addAll(diagnostics);
    if (set !== undefined) sets.push({ set, files });
    if (set?.policies.length === 0 && !diags.hasErrors) {
      const detail = `There is no resource_policy, provider_policy or module_policy block in ${files.map(({ filename }) => quoted(filename)).join(", ")}, so every plan would pass.`;
      diags.add({ severity: "error", summary: "No policies found", detail });
    }
  }
  return { value: { sets, files: all }, diagnostics: diags.items };
}

async function readAll(filenames: readonly string[], diags: DiagnosticSink): Promise<readonly NamedText[]> {
  const files: NamedText[] = [];
  for (const filename of filenames) {
    try {
      const bytes = await readFile(filename);
      const detail = `${quoted(filename)} is not valid UTF-8. Save it in that encoding.`;
      if (isUtf8(bytes)) files.push({ filename, text: bytes.toString() });
      else diags.add({ severity: "error", summary: "Failed to read policies", detail });
    } catch (error) {
      const detail = `${quoted(filename)} cannot be read: ${fileProblem(error, filename)}.`;
      diags.add({ severity: "error", summary: "Failed to read policies", detail });
    }
  }
  return files;
}
