import { randomUUID } from "node:crypto";
import { realpath } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { isProviderSourceError, parseProviderSource } from "@landform/addrs";
import { type Backend, defaultWorkspace, withExistingWorkspaces } from "@landform/backends";
import { type ConfigFiles, nodeConfigFiles } from "@landform/config";
import { type Dialect, nameOf } from "@landform/dialect";
import { type EmbeddedProvider, loadCliConfig } from "@landform/installer";
import { currentWorkspace, type ProjectOptions, unitFileIn } from "@landform/project";
import { isReadOnlyMode, type ProcessEnvironment } from "@landform/system";
import { Call } from "./call.js";
import { dialectOf } from "./dialect-of.js";
import { checkBackend, environmentOf, stageFinder } from "./environment.js";
import { LandformError } from "./error.js";
import { guardBackend } from "./guard-backend.js";
import { memoryBackend } from "./memory-backend.js";
import { memoryFiles } from "./memory-files.js";
import { callKeys, type OpenOptions } from "./options.js";
import { LandformProject } from "./project.js";
import { projectEnvironment } from "./read-only.js";
import { Runner, type RunnerSettings } from "./runner.js";
import { checkWorkspaceName } from "./workspaces.js";

const openKeys: readonly (keyof OpenOptions)[] = [
  ...callKeys,
  "directory",
  "files",
  "program",
  "dialect",
  "root",
  "workspace",
  "variables",
  "variableFiles",
  "env",
  "readOnly",
  "providers",
  "backend",
  "policies",
  "review",
  "init",
  "lockTimeoutMs",
  "onOutput",
  "outputFormat",
  "secrets",
  "secretVariables",
  "secretOutputs",
  "log",
  "pluginLog",
  "tracer",
];

/**
 * Open a configuration on disk or in memory, and initialize it if it needs that. Projects share nothing, so any number
 * can be open at once. Throws a `LandformError` if the configuration cannot be loaded or initialized.
 *
 * @example
 * const project = await open({ directory: "infra" });
 * const plan = await project.plan({ variables: { names: ["x", "y"] } });
 * const { outputs } = await project.apply(plan);
 * await project.close();
 */
export function open(options: OpenOptions = {}): Promise<LandformProject> {
  return openIgnoring([], options);
}

/** As `open`, but the root module is loaded without the files that have these names. For the server's jobs. */
export async function openIgnoring(ignored: readonly string[], options: OpenOptions): Promise<LandformProject> {
  const settle = () => Call.run({ directory: "." }, options, openKeys, (call) => resolve(call, options, ignored));
  const runner = new Runner(await settle());
  try {
    await runner.queue({ signal: options.signal }, callKeys, async (call) => {
      const variables = runner.variables(call, {});
      if (options.init) await runner.init(call, variables, true);
      else if (runner.mayInit) await runner.load(call, variables);
      await checkBackend(call, runner.settings);
    });
  } catch (error) {
    // The modules that have been downloaded by now may require another release.
    const { dialect } = runner.settings.project;
    const mayChange = dialect.followsSavedPlans === true && isAboutVersion(error);
    const isOutdated = mayChange && nameOf((await settle()).project.dialect) !== nameOf(dialect);
    await runner.close();
    if (isOutdated) return openIgnoring(ignored, options);
    throw error;
  }
  return new LandformProject(runner);
}

async function resolve(call: Call, options: OpenOptions, ignored: readonly string[]): Promise<RunnerSettings> {
  const { program, tracer } = options;
  if (program !== undefined && typeof program !== "function")
    call.fail("Invalid option", '"program" must be a function.');
  const files = options.files ?? (program && options.directory === undefined ? {} : undefined);
  const log = tracer === undefined ? options.log : { ...options.log, tracer };
  const isTemporary = files !== undefined && options.directory === undefined;
  const given = path.resolve(
    options.directory instanceof URL ? fileURLToPath(options.directory) : (options.directory ?? "."),
  );
  // Installed modules are recorded by their real paths, and `path.module` is relative to the root's.
  const start = isTemporary
    ? path.join(await realpath(tmpdir()), `landform-${randomUUID()}`)
    : await realpath(given).catch(() => given);
  const givenEnv = projectEnvironment({
    ...options,
    env: { ...(isTemporary && { TF_DATA_DIR: undefined }), ...options.env },
  });
  const environment = await environmentOf(call, options, start, givenEnv);
  const { directory = start, env = givenEnv } = environment ?? {};
  const base = isTemporary ? given : directory;
  const unitFile = files ? undefined : unitFileIn(directory, env);
  if (unitFile !== undefined) {
    const detail = `This run would ignore the inputs, source and backend in ${path.basename(unitFile)}. Run the unit with the command line or openAll. To use the directory as a plain root, set LANDFORM_TERRAGRUNT=off in the environment.`;
    call.fail("Directory is a Terragrunt unit", detail);
  }
  const workspace = options.workspace ?? (files ? defaultWorkspace : await currentWorkspace(env, directory));
  checkWorkspaceName(call, workspace);
  const memory = files && memoryFiles(directory, files);
  const backend: Backend | undefined = options.backend ? guardBackend(options.backend) : memory && memoryBackend();
  const searched = backend && isReadOnlyMode(env) ? withExistingWorkspaces(backend) : backend;
  const place = { directory, base, env, workspace, memory, backend: searched, environment };
  const dialect = await dialectOf(call, options, place);
  const { value: cliConfig, problems } = await loadCliConfig(env, dialect, base);
  // The command line also continues after these.
  call.record([...problems.file, ...problems.installation].map((problem) => ({ ...problem, severity: "warning" })));
  const project = {
    dialect,
    directory,
    workspace,
    env,
    cliConfig,
    providers: providersOf(call, options, dialect),
    ...(memory && { files: memory.files, fileAccess: memory.fileAccess }),
    ...(ignored.length > 0 && { disk: diskWithout(directory, ignored) }),
    ...(backend && { backend }),
    ...(environment && { instance: environment.instance, deployment: environment.deployment }),
    ...(!memory && { findStage: stageFinder(environment) }),
    ...(program && { program }),
    ...(log && { log }),
    ...(await maskingOptions(options, env)),
    ...(options.pluginLog && { pluginLog: options.pluginLog }),
  };
  return { options, project, memory, isTemporary, base, environment };
}

/** Secrets of other states are followed if the caller names secrets, and always in read-only mode. */
async function maskingOptions(
  { secretVariables: variables, secretOutputs: outputs = [] }: OpenOptions,
  env: ProcessEnvironment,
): Promise<Pick<ProjectOptions, "otherStates" | "stateReads">> {
  if (!variables && !isReadOnlyMode(env)) return {};
  const { optionsMaskingLinkedSecrets, optionsMaskingSecrets } = await import("@landform/multi-root/other-states");
  return variables ? optionsMaskingSecrets({ variables, outputs }) : optionsMaskingLinkedSecrets([]);
}

function diskWithout(directory: string, ignored: readonly string[]): ConfigFiles {
  const list: ConfigFiles["list"] = async (asked) => {
    const names = await nodeConfigFiles.list(asked);
    return path.resolve(asked) === directory ? names?.filter((name) => !ignored.includes(name)) : names;
  };
  return { ...nodeConfigFiles, list };
}

function isAboutVersion(error: unknown): boolean {
  return error instanceof LandformError && error.diagnostics.some(({ extra }) => extra?.kind === "requiredVersion");
}

export function providersOf(
  call: Call,
  { providers = {} }: OpenOptions,
  dialect: Dialect,
): readonly EmbeddedProvider[] {
  return Object.entries(providers).map(([source, definition]) => {
    const address = parseProviderSource(source, dialect.registryHost);
    if (isProviderSourceError(address)) return call.fail(address.summary, address.detail);
    if (typeof definition?.open !== "function")
      call.fail("Invalid option", `providers["${source}"] must be the result of defineProvider.`);
    const { hostname, namespace, type } = address;
    return { hostname, namespace, type, version: definition.version, create: async (log) => definition.open(log) };
  });
}
