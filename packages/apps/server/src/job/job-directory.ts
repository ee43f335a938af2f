import { existsSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import path from "node:path";
import { writeInPlace } from "@landform/system";
import type { OpenOptions } from "landform";
import { chooseDialect, dialectNamed, nameOfDialect } from "landform/internal";
import { packDirectory } from "../archive/pack-directory.js";
import { type Packed, packWithinLimits } from "../archive/pack-within-limits.js";
import { unpackArchive } from "../archive/unpack-archive.js";
import { type DialectName, pinnedDialect } from "../dialect-names.js";
import { runVariablesIn } from "../environment/special-variables.js";
import { listCode, recordUploadedCode, takeUploadedCode } from "./generated-code.js";
import type { Task, TaskVariable } from "./protocol.js";
import type { WorkerChannel } from "./worker-channel.js";

// A job's directory has the same path on every worker and in every round, because plans and states can contain absolute paths:
//
//   home/, tmp/, policies/, identity/   new in each job
//   work/                               passed from the plan to the apply, with the files that the plan has generated
//     configuration/                    also passed from an apply to the next round
//     variables/, inputs.json

/** What the apply must repeat from the plan. */
interface Inputs {
  readonly version: 1 | 2;
  /** Undefined if the state decides. */
  readonly dialect: DialectName | undefined;
  /** Nobody asked for the dialect. */
  readonly isInferred?: boolean;
  /** Only an earlier run or the client names this release before 1.6. */
  readonly isUnpinned?: boolean;
  readonly workingDirectory: string;
  /** The workspace may be renamed or moved while the plan waits. Version 1 lacks these two. */
  readonly workspace?: string;
  readonly runVariables?: Task["env"];
  /** Paths start at `work`. Version 1 has only paths. */
  readonly variableFiles: NonNullable<OpenOptions["variableFiles"]>;
  /** The root module's configuration files in the upload. Releases before 0.8 did not list them. */
  readonly uploadedCode?: readonly string[];
}

export type PreparedProject = Pick<OpenOptions, "dialect" | "variableFiles" | "policies" | "env"> & {
  readonly directory: string;
  readonly workspace: string;
  /** The configuration files in `directory` that earlier jobs have added. */
  readonly generatedCode: readonly string[];
};

/** Fill the empty directory `root`, and return the options that open the project in it. */
export async function prepareDirectory(root: string, task: Task, channel: WorkerChannel): Promise<PreparedProject> {
  const work = path.join(root, "work");
  for (const name of ["home/.terraform.d", "tmp", "policies"]) await mkdir(path.join(root, name), { recursive: true });
  await writeBelow(root, "home/.terraformrc", task.cliConfig ?? "");
  await writeBelow(root, "home/.terraform.d/credentials.tfrc.json", JSON.stringify({ credentials: task.credentials }));
  if (task.action === "plan") await prepareWork(work, task, await channel.request({ kind: "readConfiguration" }));
  else
    await unpackArchive(await channel.request({ kind: "readArtifact", name: "directory" }), work, {
      isFromJob: true,
    });
  const inputs = await readInputs(root);
  const { isInferred, isUnpinned } = inputs;
  const inferred = (isInferred || isUnpinned) && inputs.dialect && dialectNamed(inputs.dialect);
  const policies = task.policies.map(async ({ name, kind, source, inputs = {} }) =>
    kind === "hcl"
      ? { files: [{ filename: `${name}.policy.hcl`, text: source }], inputs, workspaceTags: task.workspaceTags }
      : writeBelow(root, `policies/${name}.ts`, source),
  );
  const directory = path.join(work, "configuration", inputs.workingDirectory);
  return {
    directory,
    generatedCode: (await listCode(directory)).filter((name) => inputs.uploadedCode?.includes(name) === false),
    workspace: inputs.workspace ?? task.workspace,
    dialect: inferred
      ? { ...inferred, ...(isInferred && { isInferred }), ...(isUnpinned && { isUnpinned }) }
      : inputs.dialect,
    variableFiles: inputs.variableFiles.map((each) => (typeof each === "string" ? path.resolve(work, each) : each)),
    policies: await Promise.all(policies),
    env: {
      ...task.env,
      ...inputs.runVariables,
      ...cliConfigFiles(task.env, directory),
      ...recoverySettings,
      ...noModuleCache,
    },
  };
}

export function packWork(root: string): Promise<Buffer> {
  return packDirectory(path.join(root, "work"), isLeftBehind);
}

/** The uploaded files as they are now, in the form of an upload. */
export async function packConfiguration(root: string, channel: WorkerChannel): Promise<Packed> {
  const directory = path.join(root, "work", "configuration");
  const { workingDirectory, uploadedCode } = await readInputs(root);
  if (uploadedCode !== undefined) await recordUploadedCode(directory, workingDirectory, uploadedCode);
  const readOriginal = (): Promise<Buffer> => channel.request({ kind: "readConfiguration" });
  return packWithinLimits({ directory, isExcluded: isLeftBehind, readOriginal });
}

async function readInputs(root: string): Promise<Inputs> {
  return JSON.parse(await readFile(path.join(root, "work", "inputs.json"), "utf8"));
}

/** Providers are installed again from the lock file. */
function isLeftBehind(name: string): boolean {
  return /(^|\/)\.terraform\/(providers|journal|.*\/\.git)$/.test(name);
}

/** The worker's lease replaces the lock's, and a write waits for as long as the database is away. */
const recoverySettings = {
  LANDFORM_REMOTE_JOURNAL: "auto",
  LANDFORM_LOCK_LEASE: "0",
  LANDFORM_BACKEND_TIMEOUT: "86400",
  TF_DATA_DIR: undefined,
};

/** A worker runs the jobs of several organizations, and a cache would show one the private modules of another. */
const noModuleCache = { LANDFORM_MODULE_CACHE_DIR: "" };

/** The variables that name a CLI configuration. Its path starts where Terraform would run, which this process does not. */
function cliConfigFiles(env: Task["env"], directory: string): Readonly<Record<string, string>> {
  const given = Object.entries(env).filter(
    ([name, file]) => /^(TF_CLI_CONFIG_FILE|TERRAFORM_CONFIG)$/.test(name) && file,
  );
  return Object.fromEntries(given.map(([name, file]) => [name, path.resolve(directory, file)]));
}

async function prepareWork(
  work: string,
  { workspace, workingDirectory, variables, options, cliArguments, env }: Task,
  archive: Buffer,
): Promise<void> {
  const directory = path.join(work, "configuration", workingDirectory);
  const isLaterRound = options.round?.previousRunId !== undefined;
  await unpackArchive(archive, path.join(work, "configuration"), { isFromJob: isLaterRound });
  if (!existsSync(directory))
    throw new Error(`The upload lacks the workspace's working directory, ${workingDirectory}.`);
  for (const [name, file] of Object.entries(cliConfigFiles(env, directory)))
    if (!existsSync(file))
      throw new Error(`The file that ${name} names does not exist. Upload it, or delete the variable.`);
  await mkdir(path.join(work, "variables"));
  for (const { name, text } of variables.map(variableFile)) await writeBelow(work, name, text);
  const filesOf = (source: TaskVariable["source"]): readonly string[] =>
    variables.filter((each) => each.source === source).map((each) => variableFile(each).name);
  const flags = (cliArguments.variables ?? []).map((each) =>
    typeof each === "string" ? path.resolve(directory, each) : each,
  );
  const variableFiles = [...filesOf("workspace"), ...flags, ...filesOf("run"), ...filesOf("priority")];
  const dialect = withRelease(await dialectOfRun(options, env, directory, path.join(work, "configuration")), options);
  const recordedCode = isLaterRound
    ? await takeUploadedCode(path.join(work, "configuration"), workingDirectory)
    : undefined;
  const inputs: Inputs = {
    version: 2,
    ...dialect,
    workingDirectory,
    workspace,
    runVariables: runVariablesIn(env),
    variableFiles,
    uploadedCode: recordedCode ?? (await listCode(directory)),
  };
  await writeBelow(work, "inputs.json", JSON.stringify(inputs));
}

/** One file each, so that an error in an expression names its variable. A plan's causes recognize these names. */
export function variableFile({ source, key, value, isHcl }: TaskVariable): {
  readonly name: string;
  readonly text: string;
} {
  const name = `variables/${source}.${key}.tfvars`;
  return isHcl
    ? { name, text: `${key} = ${value}\n` }
    : { name: `${name}.json`, text: JSON.stringify({ [key]: value }) };
}

/** Where this gives no dialect, opening the project chooses one by the state, or reports the file that is at fault. */
async function dialectOfRun(
  { dialect: name, isDialectFallback, mayChangeTool }: Task["options"],
  { LANDFORM_DIALECT }: Task["env"],
  directory: string,
  repository: string,
): Promise<Pick<Inputs, "dialect" | "isInferred" | "isUnpinned">> {
  if (isDialectFallback !== true || (name === undefined && !mayChangeTool)) return { dialect: name };
  const { dialect, isDefault, diagnostics } = await chooseDialect({
    directory,
    repository,
    env: { LANDFORM_DIALECT },
    fallback: name && dialectNamed(name),
  });
  return {
    dialect: diagnostics.length > 0 || isDefault ? undefined : nameOfDialect(dialect),
    isInferred: dialect.isInferred === true && !mayChangeTool,
    ...(dialect.isUnpinned === true && { isUnpinned: true }),
  };
}

/** Whether the uploaded files or the variables choose a tool. Ask before `init`, which writes a lock file. */
export async function namesTool(root: string, directory: string, { env }: Task): Promise<boolean> {
  const repository = path.join(root, "work", "configuration");
  const { isDefault } = await chooseDialect({ directory, repository, env: { LANDFORM_DIALECT: env.LANDFORM_DIALECT } });
  return isDefault !== true;
}

function withRelease<Choice extends Pick<Inputs, "dialect">>(choice: Choice, { release }: Task["options"]): Choice {
  const tool = choice.dialect && dialectNamed(choice.dialect);
  if (release === undefined || tool === undefined) return choice;
  const dialect = pinnedDialect(tool.name, release);
  if (dialect !== undefined) return { ...choice, dialect, isUnpinned: undefined };
  throw new Error(
    `This configuration runs as ${tool.productName}, which has no release for the terraform-version ${JSON.stringify(release)}. Change that setting of the workspace.`,
  );
}

export async function writeBelow(directory: string, name: string, text: string): Promise<string> {
  const file = path.join(directory, name);
  await writeInPlace(file, text);
  return file;
}
