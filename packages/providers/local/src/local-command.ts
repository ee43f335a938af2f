import { textFromBytes } from "@landform/cty";
import { attr, defineDataSource, defineEphemeral, type Reporter, types } from "@landform/provider-sdk";
import { located, type ProcessEnvironment, programEnvironment, runProgram } from "@landform/system";
import { findCommand } from "./find-command.js";

const schema = {
  command: attr.string({ required: true, description: "The program: a name to find in PATH, or a path." }),
  arguments: attr.list(types.string, { optional: true, description: "Its arguments; nulls are left out." }),
  stdin: attr.string({ optional: true, description: "What it reads from its standard input." }),
  working_directory: attr.string({ optional: true, description: "Where it runs." }),
  allow_non_zero_exit_code: attr.bool({
    optional: true,
    description: "Whether an exit code other than 0 is no error.",
  }),
  exit_code: attr.integer({ computed: true, description: "Its exit code." }),
  stdout: attr.string({ computed: true, description: "What it wrote to its standard output, as text." }),
  stderr: attr.string({ computed: true, description: "What it wrote to its standard error, as text." }),
};

interface CommandContext {
  /** Where relative paths start. */
  readonly directory: string;
  readonly env: ProcessEnvironment;
}

interface CommandArguments {
  readonly command: string;
  readonly arguments: readonly (string | null)[] | null;
  readonly stdin: string | null;
  readonly working_directory: string | null;
  readonly allow_non_zero_exit_code: boolean | null;
}

const warning = "A way out where no provider does it; it makes a configuration depend on programs of the machine.";

/** `local_command` as a data source. */
export function defineCommandDataSource(context: CommandContext) {
  return defineDataSource({
    type: "local_command",
    description: `Runs a program and reads what it writes. ${warning}`,
    schema,
    async read({ config, signal, error }) {
      const result = await execute("data source", config, context, signal, error);
      return result === undefined ? undefined : { ...config, ...result };
    },
  });
}

/** `local_command` as an ephemeral resource. */
export function defineCommandEphemeral(context: CommandContext) {
  return defineEphemeral({
    type: "local_command",
    description: `Runs a program and uses what it writes without storing it. ${warning}`,
    schema,
    async open({ config, signal, error }) {
      const result = await execute("ephemeral resource", config, context, signal, error);
      return result === undefined ? undefined : { ...config, ...result };
    },
  });
}

async function execute(
  what: string,
  config: CommandArguments,
  context: CommandContext,
  signal: AbortSignal,
  error: Reporter["error"],
) {
  const { command } = config;
  const { directory } = context;
  const env = programEnvironment(context.env);
  const found = findCommand(command, directory, env);
  if ("problem" in found) return error("Command Lookup Failed", lookupFailed(what, command, found.problem), "command");
  const args = (config.arguments ?? []).filter((argument) => argument !== null);
  const stdout: Buffer[] = [];
  const run = await runProgram(found.path, args, {
    env,
    directory: located(directory, config.working_directory ?? "") || directory,
    input: config.stdin ?? "",
    onOutput: (chunk) => stdout.push(chunk),
    signal,
  });
  const shown = `Command: ${[found.path, ...args].join(" ")}\n`;
  if (run.kind === "notStarted") {
    const words = `The ${what} could not start the command.`;
    return error("Command Execution Failed", `${words}\n\n${shown}State: ${run.message}`, "command");
  }
  if (run.failure !== undefined && config.allow_non_zero_exit_code !== true) {
    const words = `The ${what} executed the command but received a non-zero exit code. To accept that, set allow_non_zero_exit_code = true and check exit_code.`;
    const detail = `${words}\n\n${shown}Command Error: ${run.stderr}\nState: ${run.failure}`;
    return error("Command Execution Failed", detail, "command");
  }
  return { exit_code: run.exitCode, stdout: orNull(textFromBytes(Buffer.concat(stdout))), stderr: orNull(run.stderr) };
}

function orNull(text: string): string | null {
  return text === "" ? null : text;
}

function lookupFailed(what: string, command: string, problem: string): string {
  const advice =
    'Install it in a directory on PATH, or give the path of an executable file, such as "${path.module}/run.sh".';
  return `The ${what} cannot find the command ${command}. ${advice}\n\nError: ${problem}`;
}
