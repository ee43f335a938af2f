import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, statSync } from "node:fs";
import { Socket } from "node:net";
import process from "node:process";
import type { Readable, Writable } from "node:stream";
import type { ProcessEnvironment } from "../environment.js";
import { wrapCommand } from "./command-line.js";
import { lookUpProgram } from "./find-program.js";
import { isHangupIgnored } from "./hangup.js";
import { createPipes, type Pipe } from "./pipes.js";
import { type ProgramExit, programExit } from "./program-exit.js";
import { type NotStarted, notStarted } from "./start-failure.js";
import { guardProcess } from "./watchdog.js";

export interface StartOptions {
  /** The program's whole environment. Its `PATH` is searched for a name without a directory. */
  readonly env: ProcessEnvironment;
  /** The program's working directory, where a relative program name starts too. The process's by default. */
  readonly directory?: string | undefined;
  /** Give it a pipe as standard input, instead of the null device. */
  readonly hasInput?: boolean;
  /** Send standard error to `stdout`, in the order of writing. */
  readonly combinesOutput?: boolean;
  /** Hand it our own standard input and standard error, for prompts. Not with `hasInput` or `combinesOutput`. */
  readonly isInteractive?: boolean;
  /** Kill it and its descendants when our process ends, however that happens. */
  readonly isGuarded?: boolean;
  /** Start it in a session of its own, without our terminal and its signals. */
  readonly isDetached?: boolean;
  /** Run it as this user, without supplementary groups. Only root may. */
  readonly user?: ProcessUser | undefined;
  /** Open files of ours that it gets as the descriptors from 3 up. */
  readonly descriptors?: readonly number[];
}

export interface ProcessUser {
  readonly uid: number;
  readonly gid: number;
}

export interface RunningProgram {
  readonly kind: "running";
  readonly pid: number;
  readonly stdin: Writable | undefined;
  readonly stdout: Readable | undefined;
  readonly stderr: Readable | undefined;
  /** Resolves when the process and its watchdog are gone. Output may still be unread. */
  readonly exited: Promise<ProgramExit>;
  /** Resolves when the output has ended, which a descendant of the program can delay. */
  readonly drained: Promise<void>;
  kill(): Promise<void>;
  /** Does nothing once the process has exited. */
  signal(name: NodeJS.Signals): void;
  /** Close our ends of the pipes, and drop unread output. */
  closePipes(): void;
}

/** Start a program without a shell. The caller must read its output at once. Never rejects. */
export async function startProgram(
  program: string,
  args: readonly string[],
  options: StartOptions,
): Promise<RunningProgram | NotStarted> {
  const file = inputProblem(program, args, options) ?? lookUpProgram(program, options);
  if (typeof file !== "string") return file;
  try {
    const { child, ...streams } = spawnConnected(file, args, options, await createStandardPipes(options));
    if (child.pid !== undefined) return running(child, child.pid, streams, options);
    for (const stream of Object.values(streams)) stream?.destroy();
    return notStarted(`fork/exec ${program}`, await new Promise((resolve) => child.once("error", resolve)));
  } catch (error) {
    return notStarted(`fork/exec ${program}`, error);
  }
}

/** Node would quote a value with a NUL character in its error, and report a missing directory as a missing program. */
function inputProblem(program: string, args: readonly string[], options: StartOptions): NotStarted | undefined {
  const { env, directory } = options;
  if ([program, ...args, directory, ...Object.entries(env).flat()].some((text) => text?.includes("\0"))) {
    return notStarted("fork/exec", "an argument contains a NUL character");
  }
  if (directory === undefined) return undefined;
  try {
    return statSync(directory).isDirectory() ? undefined : notStarted(`chdir ${directory}`, "not a directory");
  } catch (error) {
    return notStarted(`chdir ${directory}`, error);
  }
}

interface StandardPipes {
  readonly input?: Pipe | undefined;
  readonly output?: Pipe | undefined;
  readonly errors?: Pipe | undefined;
}

type Streams = Pick<RunningProgram, "stdin" | "stdout" | "stderr">;

async function createStandardPipes({ hasInput, combinesOutput, isInteractive }: StartOptions): Promise<StandardPipes> {
  const pipes = [...((await createPipes(1 + (hasInput ? 1 : 0) + (combinesOutput || isInteractive ? 0 : 1))) ?? [])];
  return { output: pipes.pop(), input: hasInput ? pipes.pop() : undefined, errors: pipes.pop() };
}

/** Node's sockets stand in for the pipes that are missing. */
function spawnConnected(
  file: string,
  args: readonly string[],
  options: StartOptions,
  { input, output, errors }: StandardPipes,
): Streams & { readonly child: ChildProcess } {
  const {
    env,
    directory,
    hasInput = false,
    combinesOutput = false,
    isInteractive = false,
    isGuarded = false,
  } = options;
  // A guarded program can leave our session to escape a hangup, since it is killed with us anyway.
  const detached = options.isDetached === true || (isGuarded && isHangupIgnored());
  const ignoresHangup = !isGuarded && isHangupIgnored();
  const command = wrapCommand(
    { file, args },
    { platform: process.platform, env, ignoresHangup, joinsOutput: combinesOutput },
  );
  try {
    const child = spawn(command.file, command.args, {
      env: withoutHugeInputs(env),
      cwd: directory,
      stdio: [
        isInteractive ? "inherit" : (input?.read ?? (hasInput ? "pipe" : "ignore")),
        output?.write ?? "pipe",
        isInteractive ? "inherit" : ((errors ?? output)?.write ?? "pipe"),
        ...(options.descriptors ?? []),
      ],
      ...options.user,
      detached,
      windowsHide: isGuarded,
      windowsVerbatimArguments: command.isVerbatim === true,
    });
    return {
      child,
      stdin: input ? new Socket({ fd: input.write, readable: false, writable: true }) : (child.stdin ?? undefined),
      stdout: output ? readerOf(output) : (child.stdout ?? undefined),
      stderr: errors ? readerOf(errors) : (child.stderr ?? undefined),
    };
  } catch (error) {
    closeAll([input?.write, output?.read, errors?.read]);
    throw error;
  } finally {
    closeAll([input?.read, output?.write, errors?.write]);
  }
}

function readerOf({ read }: Pipe): Readable {
  return new Socket({ fd: read, readable: true, writable: false });
}

function closeAll(descriptors: readonly (number | undefined)[]): void {
  for (const descriptor of descriptors) if (descriptor !== undefined) closeSync(descriptor);
}

function running(child: ChildProcess, pid: number, streams: Streams, { isGuarded }: StartOptions): RunningProgram {
  const { stdin, stdout, stderr } = streams;
  const watchdog = isGuarded ? guardProcess(pid) : undefined;
  // A program may end without reading its input; its exit status says whether that is a failure.
  for (const emitter of [child, stdin, stdout, stderr]) emitter?.on("error", () => undefined);
  const exited = new Promise<ProgramExit>((resolve) => {
    child.once("exit", (code, signal) => resolve(programExit(code, signal)));
  }).then(async (exit) => {
    stdin?.destroy();
    await watchdog?.release();
    return exit;
  });
  const closed = [stdout, stderr]
    .filter((stream) => stream !== undefined)
    .map((stream) => new Promise((resolve) => stream.once("close", resolve)));
  return {
    kind: "running",
    pid,
    ...streams,
    exited,
    drained: Promise.all(closed).then(() => undefined),
    async kill() {
      await watchdog?.trigger();
      child.kill("SIGKILL");
    },
    signal: (name) => void child.kill(name),
    closePipes() {
      for (const stream of [stdin, stdout, stderr]) stream?.destroy();
    },
  };
}

/** Linux starts no program if one entry of its environment has this many bytes. */
const entryLimit = 128 * 1024;

/** A Terragrunt unit has its inputs in `TF_VAR_` variables. One that is too long for any program must not keep a provider from starting. */
function withoutHugeInputs(env: ProcessEnvironment): ProcessEnvironment {
  const isHuge = ([name, value = ""]: readonly [string, string | undefined]): boolean =>
    name.startsWith("TF_VAR_") && Buffer.byteLength(`${name}=${value}`) >= entryLimit;
  const entries = Object.entries(env);
  return entries.some(isHuge) ? Object.fromEntries(entries.filter((entry) => !isHuge(entry))) : env;
}
