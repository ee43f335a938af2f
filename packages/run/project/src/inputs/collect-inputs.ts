import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import path from "node:path";
import { isAutoVariablesFile, isStackDirectory, parseVariablesFile, type RawInput } from "@landform/config";
import { dynamicUnknown } from "@landform/cty";
import {
  codeOf,
  DiagnosticList,
  type DiagnosticSink,
  fileProblem,
  limits,
  nowhere,
  type WithDiagnostics,
} from "@landform/diagnostics";
import { evaluate } from "@landform/hcl";
import { type ProcessEnvironment, readBounded } from "@landform/system";
import type { VariableOption } from "../variable-option.js";

export interface CollectOptions {
  readonly directory: string;
  readonly env: ProcessEnvironment;
  /** The names in `directory`, from a caller that has just listed it. */
  readonly names?: readonly string[] | undefined;
  /** The explicit values and files, in order. */
  readonly options: readonly VariableOption[];
  /** Receives the contents of the files that are read, for diagnostic snippets. */
  readonly sources: Map<string, Uint8Array>;
  /** Contents to use in place of those on disk, by absolute path. */
  readonly unsaved?: { readonly get: (file: string) => Uint8Array | undefined } | undefined;
}

const environmentPrefix = "TF_VAR_";
const standardFiles = ["terraform.tfvars", "terraform.tfvars.json"];

/**
 * Collect the values of the root variables. Later sources override earlier ones: environment,
 * `terraform.tfvars`, `terraform.tfvars.json`, `*.auto.tfvars` by name, then options in their order.
 */
export async function collectInputs(collect: CollectOptions): Promise<WithDiagnostics<ReadonlyMap<string, RawInput>>> {
  const diags = new DiagnosticList();
  const given = new Map<string, RawInput>();
  for (const name of Object.keys(collect.env)) {
    const text = name.startsWith(environmentPrefix) ? collect.env[name] : undefined;
    if (text === undefined) continue;
    given.set(name.slice(environmentPrefix.length), { kind: "text", text, source: "environment" });
  }
  for (const file of await automaticFiles(collect)) addFile({ path: file }, collect, given, diags);
  for (const option of collect.options) {
    if (option.kind === "file") addFile(option, collect, given, diags);
    else given.set(option.name, { kind: "text", text: option.text, source: "command-line" });
  }
  return { value: given, diagnostics: diags.items };
}

/** The files that are loaded automatically, in rising precedence. */
async function automaticFiles({ directory, names: listed }: CollectOptions): Promise<readonly string[]> {
  const names = listed ?? (await readdir(directory).catch(() => []));
  // A link to a file that this checkout lacks, such as secrets that CI does not have, counts as no file.
  // Whether letter case matters is up to the file system.
  const standard = standardFiles.filter(
    (name) => names.some((each) => each.toLowerCase() === name) && existsSync(path.join(directory, name)),
  );
  const found = [...standard, ...names.filter(isAutoVariablesFile).sort()];
  // A Terraform Stack has its values in its deployments.
  return found.length > 0 && isStackDirectory(names) ? [] : found.map((name) => path.join(directory, name));
}

function addFile(
  file: Omit<Extract<VariableOption, { kind: "file" }>, "kind">,
  collect: CollectOptions,
  given: Map<string, RawInput>,
  diags: DiagnosticSink,
): void {
  const content = collect.unsaved?.get(path.resolve(file.path)) ?? file.content ?? readVariablesFile(file.path, diags);
  if (content === undefined) return;
  // The library passes its caller's values as a file with a name in angle brackets.
  if (!file.path.startsWith("<")) markAsFallbacks(given);
  // No snippet may quote a secret, and the generated text no longer says which lines have one.
  const sources = file.secrets === undefined ? collect.sources : new Map<string, Uint8Array>();
  for (const [name, input] of parseVariablesFile(content, file.path, diags, sources)) {
    const range = file.places?.get(name);
    if (range === undefined || input.kind !== "expression") given.set(name, input);
    else {
      const value = evaluate(input.expression, undefined, diags);
      given.set(name, { ...input, expression: { kind: "literal", value, range } });
    }
  }
  const unknown = { kind: "literal", value: dynamicUnknown, range: nowhere } as const;
  for (const name of file.missing?.keys() ?? [])
    if (!given.has(name)) given.set(name, { kind: "expression", expression: unknown, source: "file" });
}

function markAsFallbacks(given: Map<string, RawInput>): void {
  for (const [name, input] of given) if (input.source === "file") given.set(name, { ...input, isFallback: true });
}

function readVariablesFile(file: string, diags: DiagnosticSink): Uint8Array | undefined {
  try {
    return readBounded(file, limits.sourceFileBytes);
  } catch (error) {
    const isMissing = codeOf(error) === "ENOENT";
    const detail = isMissing
      ? `Given variables file ${file} does not exist.`
      : `Error while reading ${file}: ${fileProblem(error, file)}.`;
    diags.add({ severity: "error", summary: "Failed to read variables file", detail });
    return undefined;
  }
}
