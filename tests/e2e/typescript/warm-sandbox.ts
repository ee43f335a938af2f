import { type ChildProcess, fork } from "node:child_process";
import { afterAll } from "vitest";
import { type CommandResult, cleanEnvironment, sandbox } from "../../support/sandbox.js";

/** A busy machine adds this. */
const slowLock = /^(?:Acquiring|Releasing) state lock\. .*\n/gm;

/**
 * Makes sandboxes whose commands run in turn in one process, which loads the TypeScript compiler once for the test file.
 * Use an ordinary sandbox if a program prints, uses `process` or leaves work behind, or if a saved plan must carry a
 * function to another process.
 */
export function warmSandboxes() {
  let host: ChildProcess | undefined;
  afterAll(() => void host?.kill());

  function call(directory: string, argv: readonly string[], env = {}): Promise<CommandResult> {
    if (!host?.connected) host = fork(new URL("warm-host.mjs", import.meta.url), { execArgv: [] });
    const child = host;
    return new Promise((resolve, reject) => {
      const onExit = () => reject(new Error(`landform ${argv.join(" ")} has ended its process`));
      child.once("exit", onExit).once("message", (result: CommandResult) => {
        child.off("exit", onExit);
        resolve({ ...result, stderr: result.stderr.replace(slowLock, "") });
      });
      child.send({ argv, directory, env: cleanEnvironment(env) });
    });
  }

  return (files = {}) => {
    const box = sandbox(files);
    return { ...box, run: (argv: readonly string[], { env = {} } = {}) => call(box.directory, argv, env) };
  };
}
