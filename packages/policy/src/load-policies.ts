import { readdir, stat } from "node:fs/promises";
import path from "node:path";
import { DiagnosticList, type DiagnosticSink, fileProblem, quoted, type WithDiagnostics } from "@landform/diagnostics";
import type { Loader } from "@landform/typescript";
import { isPolicy, type Policy } from "./policy.js";

export interface PolicyRuntime {
  readonly loader: Loader;
  readonly timeoutMs: number;
}

/** The policies in files and directories, each once. A path that gives none is an error, because it would approve everything. */
export async function loadPolicies(
  sources: readonly (string | Policy)[],
  options: PolicyRuntime,
): Promise<WithDiagnostics<readonly Policy[]>> {
  const diags = new DiagnosticList();
  const policies: Policy[] = [];
  for (const source of sources) {
    if (typeof source === "string") {
      for (const file of await policyFiles(source, diags)) policies.push(...(await loadFile(file, options, diags)));
    } else if (isPolicy(source)) policies.push(source);
    else addError(diags, "Invalid policy", "A policy must be the result of definePolicy, or a path.");
  }
  return { value: [...new Set(policies)], diagnostics: diags.items };
}

async function policyFiles(source: string, diags: DiagnosticSink): Promise<readonly string[]> {
  try {
    if (!(await stat(source)).isDirectory()) return [source];
    const files = await filesBelow(source);
    if (files.length === 0)
      addError(diags, "No policies found", `The directory ${quoted(source)} has no .ts or .js file with a policy.`);
    return files;
  } catch (error) {
    addError(diags, "Failed to read policies", `${quoted(source)} cannot be read: ${fileProblem(error, source)}.`);
    return [];
  }
}

const script = /\.[cm]?[jt]s$/;
const ignored = /^[._]|^node_modules$|\.(d|test|spec)\.[cm]?[jt]s$/;

async function filesBelow(directory: string): Promise<readonly string[]> {
  const files: string[] = [];
  for (const name of (await readdir(directory)).filter((each) => !ignored.test(each)).sort()) {
    const entry = path.join(directory, name);
    if ((await stat(entry)).isDirectory()) files.push(...(await filesBelow(entry)));
    else if (script.test(name)) files.push(entry);
  }
  return files;
}

async function loadFile(
  file: string,
  { loader, timeoutMs }: PolicyRuntime,
  diags: DiagnosticSink,
): Promise<readonly Policy[]> {
  if (!script.test(file)) {
    addError(diags, "Invalid policy", `${quoted(file)} is not a TypeScript or JavaScript file.`);
    return [];
  }
  const { value: exports, diagnostics } = await loader.load(file, { what: "The policy file", timeoutMs });
  for (const diagnostic of diagnostics) diags.add(diagnostic);
  if (exports === undefined) return [];
  const policies = Object.values(exports).flat().filter(isPolicy);
  if (policies.length === 0 || ("default" in exports && ![exports.default].flat().every(isPolicy))) {
    const detail = `${quoted(file)} must export a policy or an array of policies, as in "export default definePolicy({ name, check })". In a directory of policies, start the name of a helper file with "_".`;
    addError(diags, "Invalid policy", detail);
  }
  return policies;
}

function addError(diags: DiagnosticSink, summary: string, detail: string): void {
  diags.add({ severity: "error", summary, detail });
}
