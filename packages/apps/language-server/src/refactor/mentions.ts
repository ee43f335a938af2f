import { stat } from "node:fs/promises";
import { decodeText } from "@landform/system";
import type { Position } from "vscode-languageserver";
import type { Found } from "../navigate/occurrences.js";
import { filesBelow } from "../workspace/files-below.js";
import type { Workspace } from "../workspace/workspace.js";

/** A place that seems to use a symbol. Only a text search has found it, so it is never edited. */
export interface Mention {
  readonly path: string;
  /** It counts from 0. */
  readonly line: number;
}

/** How files that the editor cannot interpret spell a symbol. Each pattern ends where the name ends. */
interface Spelling {
  readonly files: RegExp;
  /** The first part of the addresses that are spelt this way. Without it, all are. */
  readonly kind?: "var" | "output";
  readonly pattern: (name: string, address: string) => string;
}

const programs = /\.tf\.ts$/;
const variableFiles = /\.tfvars(?:\.json)?$/;
const terragruntFiles = /(?<!test|mock|query|landform)\.hcl$/;
const hclOrJson = /\.(?:tf|tofu|hcl|json)$/;
const lifecycleRules = /\/landform\.hcl$/;
/** Pipelines, scripts and files of environment variables. A name without an extension, such as `Makefile`, counts too. */
const scripts =
  /(?:\.(?:ya?ml|toml|sh|bash|zsh|fish|ps1|bat|cmd|mk|just|groovy|py|rb|go|[cm]?[jt]s|env|hcl)|\/(?:\.env\.[^/]+|\.?[^./]+|package\.json))$/;

const startOfName = String.raw`(?<![\w-])`;
const endOfName = String.raw`(?![\w-])`;
/** Quotes, which a script may have escaped, and what separates an option from its value in a shell or in a list. */
const beforeValue = String.raw`[\s=,"'\\]+(?:- ["']?)?`;
const commandsWithAddress = String.raw`(?:-target|-replace|-exclude|\b(?:state \w+|import|taint|untaint) )`;

const spellings: readonly Spelling[] = [
  // `vars.name` or `"name"`
  { files: programs, pattern: (name) => `[."']${name}` },
  // `name = 1` or `"name": 1`, outside of any object
  { files: variableFiles, kind: "var", pattern: (name) => String.raw`^(?: {0,4}")?${name}(?="?\s*[=:])` },
  // `name = 1` in an object that may become `inputs`, or `input "name"` in landform.roots.hcl
  { files: terragruntFiles, kind: "var", pattern: (name) => String.raw`${startOfName}${name}(?="?\s*=[^=])` },
  { files: terragruntFiles, kind: "var", pattern: (name) => `input "${name}` },
  // `include.root.inputs.name`
  { files: terragruntFiles, kind: "var", pattern: (name) => String.raw`\.inputs(?:\.|\[")${name}` },
  // `.outputs.name` or `.outputs["name"]` of a remote state or a dependency, or `output = "name"` in landform.roots.hcl
  { files: hclOrJson, kind: "output", pattern: (name) => String.raw`(?:\.outputs(?:\.|\[")|\boutput\s*= ")${name}` },
  // `lifecycle "module.*.type.name"`
  { files: lifecycleRules, pattern: (_, address) => `^lifecycle ".*${startOfName}${address}` },
  // `rollout_with = ["type.name"]`, or an element of that list on its own line
  {
    files: lifecycleRules,
    pattern: (_, address) => String.raw`^(?:.*\brollout_with\b.*|\s*)".*${startOfName}${address}`,
  },
  // `TF_VAR_name` or `-var name=1`
  { files: scripts, kind: "var", pattern: (name) => `TF_VAR_${name}` },
  { files: scripts, kind: "var", pattern: (name) => `-var${beforeValue}${name}(?==)` },
  // `terraform output -raw name`
  {
    files: scripts,
    kind: "output",
    pattern: (name) => String.raw`\b(?:terraform|tofu|terragrunt|landform)\b.* output +(?:-\S+ +)*["']?${name}`,
  },
  // `-target=module.a.type.name`
  { files: scripts, pattern: (_, address) => `${commandsWithAddress}.*${startOfName}${address}` },
];

/**
 * Places in `files` that look like a use of `address`, but that cannot be tied to a module: a pipeline, a variable file
 * of no root, computed inputs, the outputs of another state, a pattern with a wildcard, or TypeScript. The places in
 * `tied` are left out.
 */
export async function mentionsIn(
  files: readonly string[],
  address: string,
  tied: readonly Found[],
  workspace: Workspace,
): Promise<readonly Mention[]> {
  const name = address.slice(address.lastIndexOf(".") + 1);
  const searches = searchesFor(address.slice(0, address.indexOf(".")), name, address.replaceAll(".", "\\."));
  const key = (path: string, { line, character }: Position): string => `${path}:${line}:${character}`;
  const tiedEnds = new Set(tied.map(({ filename, document, end }) => key(filename, document.positionAt(end))));
  const mentions: Mention[] = [];
  for (const path of files) {
    const ends = (await matchesIn(path, searches, workspace)).map(endOf).filter((end) => !tiedEnds.has(key(path, end)));
    mentions.push(...ends.map(({ line }) => ({ path, line })).sort((a, b) => a.line - b.line));
  }
  return mentions;
}

/** The names of the variables that scripts and variable files seem to set. */
export async function variablesSetIn(files: readonly string[], workspace: Workspace): Promise<ReadonlySet<string>> {
  const anyName = String.raw`(?<name>[\w-]+)`;
  const searches = searchesFor("var", anyName, "").filter(
    (each) => each.kind === "var" && each.files !== terragruntFiles,
  );
  const names = new Set<string>();
  for (const path of files)
    for (const { groups } of await matchesIn(path, searches, workspace)) names.add(groups?.name ?? "");
  return names;
}

type Search = Spelling & { readonly search: RegExp };

/** `name` and `address` are patterns. */
function searchesFor(kind: string, name: string, address: string): readonly Search[] {
  return spellings
    .filter((each) => (each.kind ?? kind) === kind)
    .map((each) => ({ ...each, search: new RegExp(each.pattern(name, address) + endOfName, "gm") }));
}

async function matchesIn(path: string, searches: readonly Search[], workspace: Workspace): Promise<RegExpExecArray[]> {
  const applying = searches.filter(({ files }) => files.test(path));
  const bytes = applying.length > 0 ? await workspace.files.read(path) : undefined;
  const text = bytes === undefined ? "" : decodeText(bytes);
  return applying.flatMap(({ search }) => [...text.matchAll(search)]);
}

function endOf({ input, index, 0: text }: RegExpExecArray): Position {
  const lines = input.slice(0, index + text.length).split("\n");
  return { line: lines.length - 1, character: lines.at(-1)?.length ?? 0 };
}

/** The pipelines and scripts in the editor's repositories, also those in hidden directories such as `.github`. */
export async function scriptsIn({ environments }: Workspace): Promise<readonly string[]> {
  const found: string[] = [];
  for await (const file of filesBelow(environments.tops, (name) => !downloadsAndCaches.test(name)))
    if (scripts.test(file) && !(await isLarge(file))) found.push(file);
  return found;
}

const downloadsAndCaches = /^(?:node_modules|\.(?:git|terraform|terragrunt-cache|terragrunt-stack|cache|venv|yarn))$/;

/** A file of this size is a compiled or bundled program. */
const isLarge = (file: string): Promise<boolean> =>
  stat(file).then(
    ({ size }) => size > 500_000,
    () => true,
  );
