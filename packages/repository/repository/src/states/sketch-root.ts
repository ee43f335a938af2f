import { missingArguments, type StateLocation, stateLocation } from "@landform/backends";
import { parseInputs, type ResolveModule, resolveInstalledModules } from "@landform/config";
import { dynamicUnknown } from "@landform/cty";
import { type Diagnostic, DiagnosticList, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { InputValues } from "@landform/engine";
import { isScriptFile } from "@landform/hcl";
import { dataDirectoryOf, readModuleManifest } from "@landform/installer";
import {
  collectInputs,
  declaredBackend,
  openProject,
  type Project,
  withBackend,
  withLocalModules,
} from "@landform/project";
import { rootsFileName } from "../find/roots-file.js";
import type { ModuleFetcher, RootSource } from "../root-source.js";
import { backendOfRoot } from "./backend-arguments.js";

/** What a loaded root shows of its own state, and of those that it reads. */
export interface LoadedSource {
  readonly project: Project;
  /** The root's variables. Those that take another root's output are unknown. Only a plan reports the diagnostics. */
  readonly inputs: WithDiagnostics<InputValues>;
  /** Where the root's state lives, if its files say so. */
  readonly location: StateLocation | undefined;
  /** Whether a module is missing or has errors, so that the root may read states that we do not know of. */
  readonly isPartial?: boolean;
  /** Whether a module that has been found has errors, so that some of its blocks may be missing. */
  readonly hasErrors?: boolean | undefined;
  /** Whether one of the root's TypeScript programs has not run to its end, so that it may declare anything else. */
  readonly hasFailedProgram?: boolean;
}

/** A root loaded without `init`, credentials or a network. It cannot be planned. */
export interface RootSketch extends LoadedSource {
  /** Whether the project's backend settings are complete, so that its state can be read. */
  readonly hasBackend: boolean;
  /** Warnings about what could not be resolved. */
  readonly gaps: readonly Diagnostic[];
}

/** The values of a plain root's variables. Those in `shared` are given for all roots, and need not be declared. */
export async function inputsOfRoot(
  { options, settings }: RootSource,
  project: Project,
  shared: ReadonlySet<string>,
): Promise<LoadedSource["inputs"]> {
  const { directory, env } = project;
  const collected = await collectInputs({ directory, env, options: options.variables ?? [], sources: new Map() });
  const wired = new Set(settings.inputs.map(({ variable }) => variable));
  const declared = new Map([...project.root.module.variables].filter(([name]) => !wired.has(name)));
  const isOptional = (name: string): boolean =>
    shared.has(name) || wired.has(name) || settings.variables?.has(name) === true;
  const given = [...collected.value].filter(([name]) => declared.has(name) || !isOptional(name));
  const diags = new DiagnosticList();
  const value = new Map(parseInputs(new Map(given), declared, diags));
  for (const name of wired) value.set(name, { value: dynamicUnknown, source: "caller" });
  return { value, diagnostics: [...collected.diagnostics, ...diags.items] };
}

/** Load a root without `init`. With `remote`, the modules that are not installed are downloaded. */
export async function loadUninitializedRoot(
  root: RootSource,
  remote?: ModuleFetcher,
): Promise<Omit<RootSketch, "inputs">> {
  const { project, diagnostics, lacksModules } = await openUninitialized(root, remote);
  const { backendConfig = [], problems = [] } = root;
  const recorded = (await backendOfRoot(project, backendConfig)).value;
  const declared = recorded ? undefined : await declaredBackend(project, backendConfig);
  // A file that does not parse, or a program that fails, may hide a backend block.
  const { backend: block, cloud } = project.root.module;
  const hasGaps = project.rootErrors.length > 0 || hasFailedProgram(project, diagnostics);
  const isDoubtful = hasGaps && block === undefined && cloud === undefined;
  const backend = isDoubtful ? undefined : (recorded ?? declared?.value);
  const address = backend && { ...project, type: backend.type.name, config: backend.config };
  const missing = address ? missingArguments(address) : [];
  const location = address && missing.length === 0 ? stateLocation(address) : undefined;
  const hasBackend = location !== undefined && project.rootErrors.length === 0 && declared?.value?.isComplete !== false;
  const error = [...problems, ...diagnostics, ...(declared?.diagnostics ?? [])].find(
    ({ severity }) => severity === "error",
  );
  return {
    project: backend && hasBackend ? withBackend(project, { ...backend, kind: "resolved" }) : project,
    location,
    hasBackend,
    isPartial: lacksModules || project.rootErrors.length > 0,
    hasErrors: hasErrors(
      diagnostics.filter(({ extra }) => !/^(?:requiredVersion|missingModule)$/.test(extra?.kind ?? "")),
    ),
    hasFailedProgram: hasFailedProgram(project, diagnostics),
    gaps: [
      ...(error ? [incompleteWarning(error)] : []),
      ...(missing.length > 0 && root.unit === undefined ? [locationWarning(missing)] : []),
      ...(lacksModules ? [modulesWarning] : []),
    ],
  };
}

/** Load the root with its local modules, and with those that happen to be installed. */
export async function openUninitialized({ options, chooseDialect }: RootSource, remote: ModuleFetcher | undefined) {
  await chooseDialect?.();
  const { directory, dialect, env = {} } = options;
  const manifest = await readModuleManifest(dataDirectoryOf(directory, env).modulesManifest, directory);
  const resolveInstalled = resolveInstalledModules(manifest.value.values(), { dialect });
  let lacksModules = false;
  const resolveModule: ResolveModule = withLocalModules(async (request: Parameters<ResolveModule>[0]) => {
    const found = resolveInstalled(request, new DiagnosticList()) ?? (await remote?.resolve(request, options));
    lacksModules ||= found === undefined;
    return found === "unrelated" ? undefined : found;
  });
  const { value: project, diagnostics } = await openProject({ ...options, resolveModule, forOperation: true });
  return { project, diagnostics, lacksModules };
}

/** A program stops at its first error, such as a deleted import. An unmet `required_version` does not stop it. */
export function hasFailedProgram({ sources }: Project, diagnostics: readonly Diagnostic[]): boolean {
  const problems = diagnostics.filter(({ extra }) => extra?.kind !== "requiredVersion");
  return hasErrors(problems) && [...sources.keys()].some(isScriptFile);
}

function incompleteWarning({ summary, detail: reason, subject }: Diagnostic): Diagnostic {
  const detail = `Some of this root's dependencies on other roots may be missing, because of this error: ${summary}. ${reason}`;
  return { severity: "warning", summary: "Root is not read completely", detail, ...(subject && { subject }) };
}

function locationWarning(missing: readonly string[]): Diagnostic {
  const advice = missing.includes("workspace") ? "workspace" : "backend_config or backend_files";
  const detail = `The backend has no ${missing.join(" or ")}, so the roots that read this state cannot be found. Set ${advice} in ${rootsFileName}.`;
  return { severity: "warning", summary: "State location is not known", detail };
}

const modulesWarning: Diagnostic = {
  severity: "warning",
  summary: "Modules are not searched",
  detail:
    "Some of the root's modules are not installed, so any state that they read is not known. Run init -all to include them.",
};
