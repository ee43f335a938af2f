import { missingArguments, type StateLocation, stateLocation } from "@landform/backends";
import { type ResolveModule, resolveInstalledModules } from "@landform/config";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { dataDirectoryOf, readModuleManifest } from "@landform/installer";
import { declaredBackend, openProject, type Project, withBackend, withLocalModules } from "@landform/project";
import { rootsFileName } from "@landform/repository";
import type { ModuleFetcher, Root } from "../root.js";
import { backendOfRoot } from "./backend-arguments.js";

/**
 * A root loaded without `init`, credentials or a network. It shows its state location and dependencies, but cannot be
 * planned.
 */
export interface RootSketch {
  readonly project: Project;
  readonly location: StateLocation | undefined;
  /** Whether the project's backend settings are complete, so that its state can be read. */
  readonly hasBackend: boolean;
  /** Warnings about what could not be resolved. */
  readonly gaps: readonly Diagnostic[];
  /** Whether a module is missing or has errors, so that the root may read states that we do not know of. */
  readonly isPartial: boolean;
}

/** Load a root without `init`. With `remote`, the modules that are not installed are downloaded. */
export async function loadUninitializedRoot(root: Root, remote?: ModuleFetcher): Promise<RootSketch> {
  const { project, diagnostics, lacksModules } = await openUninitialized(root, remote);
  const { backendConfig = [], problems = [] } = root;
  const recorded = (await backendOfRoot(project, backendConfig)).value;
  const declared = recorded ? undefined : await declaredBackend(project, backendConfig);
  // A file that does not parse may hide a backend block.
  const { backend: block, cloud } = project.root.module;
  const isDoubtful = project.rootErrors.length > 0 && block === undefined && cloud === undefined;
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
    gaps: [
      ...(error ? [incompleteWarning(error)] : []),
      ...(missing.length > 0 && root.unit === undefined ? [locationWarning(missing)] : []),
      ...(lacksModules ? [modulesWarning] : []),
    ],
  };
}

/** Load the root with its local modules, and with those that happen to be installed. */
export async function openUninitialized({ options, chooseDialect }: Root, remote: ModuleFetcher | undefined) {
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

function incompleteWarning({ summary, detail: reason, subject }: Diagnostic): Diagnostic {
  const detail = `Some of its edges may be missing, because of this error: ${summary}. ${reason}`;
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
