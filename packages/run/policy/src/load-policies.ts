import { readdir, readFile, stat } from "node:fs/promises";
import path from "node:path";
import type { Limiter } from "@landform/dag";
import {
  DiagnosticList,
  type DiagnosticSink,
  fileProblem,
  isRecord,
  quoted,
  type WithDiagnostics,
} from "@landform/diagnostics";
import type { Loader } from "@landform/typescript-loader";
import type { Definitions } from "./definitions.js";
import { exportedPolicies } from "./exported-policies.js";
import { isPolicy, type Policy, policyShape } from "./policy.js";

export interface PolicyRuntime {
  /** Its files get their `definePolicy` from `definitions`. */
  readonly loader: Loader;
  readonly definitions: Definitions;
  readonly timeoutMs: number;
  /** Lets one check run at a time, as a policy's time limit and its module's variables assume. */
  readonly limiter: Limiter;
}

/** Texts in Terraform's policy language. They get these inputs, and none from the environment. */
export interface PolicyTexts {
  readonly files: readonly { readonly filename: string; readonly text: string }[];
  readonly inputs: Readonly<Record<string, string>>;
  /** `meta.tfe_workspace.tags`. Without them, a policy that reads them is refused. */
  readonly workspaceTags?: Readonly<Record<string, string>> | undefined;
}

export interface LoadedPolicies {
  readonly policies: readonly Policy[];
  /** The `.policy.hcl` files of each source that has any. They are not read yet. */
  readonly hclSources: readonly (readonly string[] | PolicyTexts)[];
  /** The file that each policy was loaded from, unless it was passed as an object. */
  readonly files: ReadonlyMap<Policy, string>;
  readonly runtime: PolicyRuntime;
}

/** The policies in files and directories, each once. A path that gives none is an error, because it would approve everything. */
export async function loadPolicies(
  sources: readonly (string | Policy | PolicyTexts)[],
  runtime: PolicyRuntime,
): Promise<WithDiagnostics<LoadedPolicies>> {
  const diags = new DiagnosticList();
  const policies = new Set<Policy>();
  const files = new Map<Policy, string>();
  const hclSources = new Map<unknown, readonly string[] | PolicyTexts>();
  for (const source of sources) {
    if (typeof source === "string") {
      const found = await policyFiles(source, diags);
      if (found.some(isHcl)) hclSources.set(path.resolve(source), found.filter(isHcl));
      for (const file of found.filter((each) => !isHcl(each)))
        for (const policy of await loadFile(file, runtime, diags)) {
          policies.add(policy);
          if (!files.has(policy)) files.set(policy, path.resolve(file));
        }
    } else if (isPolicy(source)) policies.add(source);
    else if (isRecord(source) && Array.isArray(source.files)) hclSources.set(source, source);
    else addError(diags, "Invalid policy", `Neither a path nor a policy was given. ${policyShape}`);
  }
  return {
    value: { policies: [...policies], hclSources: [...hclSources.values()], files, runtime },
    diagnostics: diags.items,
  };
}

async function policyFiles(source: string, diags: DiagnosticSink): Promise<readonly string[]> {
  try {
    if (!(await stat(source)).isDirectory()) return [source];
    const files = await filesBelow(source);
    if (files.length === 0)
      addError(
        diags,
        "No policies found",
        `The directory ${quoted(source)} has no .policy.hcl, .ts or .js file with a policy.`,
      );
    // Rego is an error unless a policy may pass it to a tool, because nothing else would run it.
    const [rego, others] = [files.find(isRego), files.filter((file) => !isRego(file))];
    if (rego === undefined) return others;
    const texts = await Promise.all(others.map((file) => readFile(file, "utf8")));
    return texts.some((text) => /\b(?:conftest|opa|trivy)\b/.test(text)) ? others : [...others, rego];
  } catch (error) {
    addError(diags, "Failed to read policies", `${quoted(source)} cannot be read: ${fileProblem(error, source)}.`);
    return [];
  }
}

const script = /\.[cm]?[jt]s$/;
const ignored = /^[._]|^node_modules$|\.(d|test|spec)\.[cm]?[jt]s$|\.policytest\.hcl$|\.(md|map|json|orig|bak)$|~$/;
const otherCode = /\.([cm]?[jt]sx?|rego|sentinel|policy\.hcl)$/i;
const policyText = /definePolicy\(|^(?:resource|provider|module)_policy +"/m;
const isHcl = (file: string): boolean => file.endsWith(".policy.hcl");
const isRego = (file: string): boolean => file.endsWith(".rego");

/** Includes the files that have policies but cannot be loaded, so that they are reported. */
async function filesBelow(directory: string): Promise<readonly string[]> {
  const files: string[] = [];
  for (const name of (await readdir(directory)).sort()) {
    const entry = path.join(directory, name);
    if (ignored.test(name)) continue;
    const stats = await stat(entry);
    if (stats.isDirectory()) files.push(...(await filesBelow(entry)));
    else if (otherCode.test(name) || (stats.isFile() && policyText.test(await readFile(entry, "latin1"))))
      files.push(entry);
  }
  return files;
}

async function loadFile(
  file: string,
  { loader, timeoutMs, definitions }: PolicyRuntime,
  diags: DiagnosticSink,
): Promise<readonly Policy[]> {
  if (!script.test(file)) {
    const detail = `${quoted(file)} cannot be run: policies are in .policy.hcl, .ts, .mts, .cts, .js, .mjs or .cjs files. ${isRego(file) ? regoAdvice : skipping}`;
    addError(diags, "Invalid policy", detail);
    return [];
  }
  const { value: exports, diagnostics } = await loader.load(file, { what: "The policy file", timeoutMs });
  for (const diagnostic of diagnostics) diags.add(diagnostic);
  const { policies: exported, problems } = exportedPolicies(exports ?? {});
  // `{ ...policy, name }` is that policy once more.
  const checks = new Set(exported.map(({ check }) => check));
  const defined = definitions.take(({ check }) => checks.has(check));
  if (exports === undefined) return [];
  const others = defined.filter((policy) => !checks.has(policy.check) || /\bthis\b/.test(String(policy.check)));
  const policies = [...exported, ...others];
  const advice = `Write "export default definePolicy({ name, check })".`;
  for (const problem of problems) addError(diags, "Invalid policy", `${quoted(file)}: ${problem}\n\n${advice}`);
  if (policies.length + problems.length === 0)
    addError(diags, "Invalid policy", `${quoted(file)} has no policy. ${advice} ${skipping}`);
  return policies;
}

const regoAdvice = 'For Rego, write a .ts file that has: export default conftest({ policy: "PATH" }).';
const skipping = 'In a directory of policies, files whose names start with "_" are skipped.';

function addError(diags: DiagnosticSink, summary: string, detail: string): void {
  diags.add({ severity: "error", summary, detail });
}
