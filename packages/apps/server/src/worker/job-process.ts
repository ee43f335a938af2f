import path from "node:path";
import process from "node:process";
import type { Readable } from "node:stream";
import { messageOf } from "@landform/diagnostics";
import { type ProcessUser, type RunningProgram, startProgram } from "@landform/system";
import { readFrames, writeFrame } from "../job/frames.js";
import type { Task, WorkerMessage } from "../job/protocol.js";
import { parseRequest, type Session } from "../session/session.js";
import { memoryUse } from "./memory-use.js";
import type { WorkerSettings } from "./settings.js";

export interface JobExit {
  /** Undefined for the exit status 0. */
  readonly failure: string | undefined;
  /** It may have secrets anywhere. */
  readonly stderr: string;
}

interface JobPlace {
  readonly directory: string;
  /** Another path of the directory, for `HOME` and `TMPDIR`. */
  readonly shortPath?: string | undefined;
  readonly user: ProcessUser | undefined;
}

const mostStandardErrorCharacters = 64 * 1024;
const mostProblemCharacters = 500;

/** The process of one job. It dies with the worker, and its descendants with it. */
export class JobProcess {
  /** Resolves when the process is gone and all its requests have been answered. */
  readonly ended: Promise<JobExit>;
  readonly #child: RunningProgram;
  #wasAskedToEnd = false;

  private constructor(child: RunningProgram, answer: Session["answer"]) {
    this.#child = child;
    const serving = this.#serve(answer).catch((error: unknown) => {
      this.kill();
      return messageOf(error).slice(0, mostProblemCharacters);
    });
    const reading = readText(child.stderr);
    this.ended = child.exited.then(async ({ failure }) => {
      this.#killGroup();
      // A daemon that has left the group may keep the pipes open.
      const timer = setTimeout(child.closePipes, 1000);
      const [problem, stderr] = await Promise.all([serving, reading]);
      clearTimeout(timer);
      return {
        failure,
        stderr: problem === undefined ? stderr : `${stderr}\nThe worker ended the run's process: ${problem}\n`,
      };
    });
  }

  static async start(
    { jobCommand: [program, ...args], jobEnv }: Pick<WorkerSettings, "jobCommand" | "jobEnv">,
    { directory, shortPath = directory, user }: JobPlace,
    task: Task,
    answer: Session["answer"],
  ): Promise<JobProcess> {
    const env = { ...jobEnv, HOME: path.join(shortPath, "home"), TMPDIR: path.join(shortPath, "tmp") };
    const child = await startProgram(program, args, {
      env,
      directory,
      user,
      hasInput: true,
      isGuarded: true,
      isDetached: true,
    });
    if (child.kind === "notStarted") throw new Error(child.message);
    const job = new JobProcess(child, answer);
    job.#send({ kind: "start", task });
    return job;
  }

  get wasAskedToEnd(): boolean {
    return this.#wasAskedToEnd;
  }

  /** Let running changes finish, and start no others. */
  drain(): void {
    this.#wasAskedToEnd = true;
    this.#send({ kind: "drain" });
  }

  /** Interrupt the running changes, and save the state. */
  stop(): void {
    this.#wasAskedToEnd = true;
    this.#send({ kind: "stop" });
  }

  /** In bytes, with all descendants. */
  memoryUse(): Promise<number> {
    return memoryUse(this.#child.pid);
  }

  kill(): void {
    void this.#child.kill();
  }

  async #serve(answer: Session["answer"]): Promise<undefined> {
    if (this.#child.stdout === undefined) return;
    for await (const frames of readFrames(this.#child.stdout)) {
      let requests = frames.map(parseRequest);
      while (requests.length > 0) {
        const replies = await answer(requests);
        for (const { body, ...reply } of replies) this.#send({ kind: "reply", ...reply }, body);
        requests = requests.slice(replies.length);
      }
    }
  }

  #send(message: WorkerMessage, body?: Buffer): void {
    if (this.#child.stdin?.writable === true) writeFrame(this.#child.stdin, message, body);
  }

  /** What provisioners have left running in the background. */
  #killGroup(): void {
    try {
      process.kill(-this.#child.pid, "SIGKILL");
    } catch {
      // The group is empty.
    }
  }
}

/** Standard error has only what policies print, and Node's last words. */
function readText(stream: Readable | undefined): Promise<string> {
  let text = "";
  stream?.setEncoding("utf8").on("data", (chunk: string) => {
    text = (text + chunk).slice(0, mostStandardErrorCharacters);
  });
  return new Promise((resolve) => stream?.once("close", () => resolve(text)) ?? resolve(""));
}
