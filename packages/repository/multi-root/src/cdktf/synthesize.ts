// Runs the app of a project of the CDK for Terraform, which writes one root module for each stack. See docs/getting-started/from-cdktf.md.
import { existsSync, mkdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { type DiagnosticSink, fileProblem, isRecord } from "@landform/diagnostics";
import { type CdktfApp, rootError } from "@landform/repository/roots";
import {
  findProgram,
  mergeEnvironments,
  type ProcessEnvironment,
  programEnvironment,
  runProgram,
} from "@landform/system";
import type { UnitCommand } from "../root-unit.js";

export interface AppCommand extends Pick<UnitCommand, "print" | "signal"> {
  /** Run the app only if it has no output yet. A new run could replace the assets that a saved plan refers to. */
  readonly reusesStacks?: boolean;
}

type Json = Readonly<Record<string, unknown>>;

/** Run the CDKTF app in the absolute path `directory`, and list its stacks. Undefined after errors. */
export async function synthesizeCdktfApp(
  directory: string,
  env: ProcessEnvironment,
  command: AppCommand,
  diags: DiagnosticSink,
): Promise<CdktfApp | undefined> {
  const file = path.join(directory, "cdktf.json");
  const config = readObject(file, diags);
  if (config === undefined) return undefined;
  const { app, output: written = "cdktf.out", context } = config;
  if (typeof app !== "string" || app.trim() === "" || typeof written !== "string") {
    const detail = `${file} needs an "app" with the command that synthesizes the stacks, such as "npx tsx main.ts". Its "output", if any, is the path of a directory.`;
    diags.add(rootError("Invalid cdktf.json", detail));
    return undefined;
  }
  const output = path.resolve(directory, written);
  const manifestFile = path.join(output, "manifest.json");
  if (!command.reusesStacks || !existsSync(manifestFile)) {
    const settings = {
      CDKTF_OUTDIR: written,
      CDKTF_CONTINUE_SYNTH_ON_ERROR_ANNOTATIONS: "true",
      ...(isRecord(context) && { CDKTF_CONTEXT_JSON: JSON.stringify(context) }),
    };
    const problem = await runApp(app, directory, appEnvironment(env, settings, directory), manifestFile, command);
    if (problem !== undefined) {
      diags.add(rootError("Failed to synthesize the stacks", `The app in ${file}, "${app}", ${problem}`));
      return undefined;
    }
  }
  const stacks = Object.values(Object(readObject(manifestFile, diags)?.stacks)).filter(isRecord);
  for (const stack of stacks) reportAnnotations(stack, diags);
  const pathOf = (stack: Json): string => path.resolve(output, String(stack.workingDirectory));
  const paths = new Map(stacks.map((stack) => [stack.constructPath, pathOf(stack)]));
  const dependenciesOf = (stack: Json): readonly string[] =>
    [stack.dependencies].flat().flatMap((each) => paths.get(each) ?? []);
  return { stacks: new Map(stacks.map((stack) => [pathOf(stack), dependenciesOf(stack)])) };
}

function appEnvironment(env: ProcessEnvironment, settings: ProcessEnvironment, directory: string): ProcessEnvironment {
  const base = programEnvironment(env);
  const PATH = [path.join(directory, "node_modules", ".bin"), base.PATH ?? []].flat().join(path.delimiter);
  const merged = mergeEnvironments(base, { ...settings, PATH });
  // Some constructs run `terraform version`, and Terraform may not be installed.
  const usesOurs = !base.TERRAFORM_BINARY_NAME && findProgram("landform", { env: merged }) !== undefined;
  return usesOurs ? mergeEnvironments(merged, { TERRAFORM_BINARY_NAME: "landform" }) : merged;
}

/** Run the app's command. Returns undefined on success, or else a phrase such as "failed with exit code 1". */
async function runApp(
  app: string,
  directory: string,
  env: ProcessEnvironment,
  manifestFile: string,
  { print, signal }: AppCommand,
): Promise<string | undefined> {
  try {
    mkdirSync(path.dirname(manifestFile), { recursive: true });
  } catch (error) {
    return `cannot write its output: ${fileProblem(error)}.`;
  }
  const writtenAt = (): number | undefined => statSync(manifestFile, { throwIfNoEntry: false })?.ctimeMs;
  const before = writtenAt();
  const [shell, flag] = process.platform === "win32" ? ["cmd.exe", "/C"] : ["/bin/sh", "-c"];
  const result = await runProgram(shell, [flag, app], { env, directory, signal, combinesOutput: true });
  if (result.kind === "notStarted") return `cannot be started: ${result.message}.`;
  if (result.failure !== undefined) return `failed with ${result.failure}.\n\n${result.stdout}`.trimEnd();
  if (result.stdout !== "") print(undefined, result.stdout);
  return writtenAt() === before
    ? `did not write ${path.relative(directory, manifestFile)}. Call app.synth() at its end. If it sets outdir, give "output" in cdktf.json the same value.`
    : undefined;
}

/** Report a stack's annotations, which are the errors and warnings that its constructs have attached. */
function reportAnnotations({ annotations }: Json, diags: DiagnosticSink): void {
  for (const { level, constructPath, message } of [annotations].flat().filter(isRecord)) {
    const detail = `${String(constructPath)}: ${String(message)}`;
    if (String(level).endsWith("/error")) diags.add(rootError("Error in a stack", detail));
    if (String(level).endsWith("/warn")) diags.add({ severity: "warning", summary: "Warning in a stack", detail });
  }
}

function readObject(file: string, diags: DiagnosticSink): Json | undefined {
  try {
    return Object(JSON.parse(readFileSync(file, "utf8").trimStart()));
  } catch (error) {
    const problem = error instanceof SyntaxError ? `it is not valid JSON (${error.message})` : fileProblem(error, file);
    diags.add(rootError(`Invalid ${path.basename(file)}`, `${file} cannot be read: ${problem}.`));
    return undefined;
  }
}
