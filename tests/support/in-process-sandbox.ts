import { loadLandform } from "./in-process.mjs";
import { cleanEnvironment, type RunOptions, type Sandbox, sandbox } from "./sandbox.js";

/** All files of a worker share it, so V8 compiles and optimizes its code once. */
let loaded: ReturnType<typeof loadLandform> | undefined;

/**
 * A sandbox whose commands run in the test's own process, one at a time, which costs least for a file with many commands.
 * Their terminal has no colours and 200 columns. A command with `input`, `onStart` or `program` still gets a process, which one
 * that is killed or loads TypeScript needs.
 */
export function inProcessSandbox(...given: Parameters<typeof sandbox>): Sandbox {
  const box = sandbox(...given);
  const run = async (words: readonly string[], options: RunOptions = {}) => {
    const { dialect, env, ...ofProcess } = options;
    if (Object.values(ofProcess).some((option) => option !== undefined)) return box.run(words, options);
    loaded ??= loadLandform(() => []);
    const argv = dialect === undefined ? words : [`-dialect=${dialect}`, ...words];
    return (await loaded)(argv, box.directory, cleanEnvironment(env));
  };
  return { ...box, run };
}
