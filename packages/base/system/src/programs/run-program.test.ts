import { getEventListeners } from "node:events";
import { existsSync, readdirSync, readFileSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { describe, expect, it } from "vitest";
import { runProgram } from "./run-program.js";
import { startProgram } from "./start-program.js";

const env = { PATH: process.env.PATH };

describe("runProgram", () => {
  it.each([
    { script: "echo a >/dev/stdout; echo b >/dev/stderr", want: { stdout: "a\n", stderr: "b\n", exitCode: 0 } },
    { script: "echo a | tee /dev/fd/2", want: { stdout: "a\n", stderr: "a\n" } },
    { script: "echo a; echo b >/dev/stderr; echo c", combinesOutput: true, want: { stdout: "a\nb\nc\n", stderr: "" } },
    { script: "sleep 0.1; cat /dev/stdin", input: "late", want: { stdout: "late" } },
    { script: "cat /dev/stdin", want: { stdout: "", exitCode: 0 } },
    { script: "cat", input: "é".repeat(200_000), want: { stdout: "é".repeat(200_000) } },
    { script: "exit 3", input: "x".repeat(200_000), want: { exitCode: 3, failure: "exit status 3" } },
    { script: "(sleep 0.1; echo late) &", want: { stdout: "late\n" } },
    { script: "kill -TERM $$", want: { exitCode: -1, failure: "signal: terminated" } },
    { script: "sleep 5 & wait", timeoutMs: 50, want: { failure: "signal: killed", timedOut: true } },
    { script: "echo a", isInteractive: true, want: { stdout: "a\n", timedOut: false } },
    { script: "sleep 5", signal: AbortSignal.abort(), want: { failure: "signal: killed" } },
    { script: "pwd -P", directory: tmpdir(), want: { stdout: `${realpathSync(tmpdir())}\n` } },
  ])("$script", async ({ script, want, ...options }) => {
    expect(await runProgram("sh", ["-c", script], { env, ...options })).toMatchObject(want);
  });

  it.each(["app.mode", "db-host", "two words", "1st", "BASH_FUNC_f%%", "größe", "__proto__"])(
    "passes the variable %s, and no others",
    async (name) => {
      const result = await runProgram("/usr/bin/env", [], { env: { [name]: "x" }, combinesOutput: true });
      expect(result).toMatchObject({ stdout: `${name}=x\n` });
    },
  );

  it.each([
    { program: "absent", message: 'exec: "absent": executable file not found in $PATH' },
    { program: "./absent", message: "fork/exec ./absent: no such file or directory" },
    { program: "/etc/passwd", message: "fork/exec /etc/passwd: permission denied" },
    { program: "sh", directory: "/absent", message: "chdir /absent: no such file or directory" },
    { program: "sh", directory: "/etc/passwd", message: "chdir /etc/passwd: not a directory" },
    { program: "sh", argument: "secret\0", message: "fork/exec: an argument contains a NUL character" },
    { program: "sh", argument: "x".repeat(3_000_000), message: "fork/exec sh: argument list too long" },
  ])("reports $message", async ({ program, argument = "", directory, message }) => {
    expect(await runProgram(program, [argument], { env, directory })).toMatchObject({ kind: "notStarted", message });
  });

  it.skipIf(!existsSync("/proc/self/fd"))("leaves no descriptor, child or listener (needs /proc)", async () => {
    const { signal } = new AbortController();
    const children = () => readFileSync("/proc/thread-self/children", "utf8").match(/\d+/g) ?? [];
    // Test files share this process, so an earlier one may have left a child.
    const earlierChildren = children();
    const round = async () => {
      await runProgram("cat", [], { env, input: "x", signal });
      await runProgram("sh", ["x".repeat(3_000_000)], { env, input: "x", signal });
      const guarded = await startProgram("sleep", ["60"], { env, isGuarded: true });
      if (guarded.kind === "notStarted") throw new Error(guarded.message);
      await guarded.kill();
      await guarded.exited;
      guarded.closePipes();
      await guarded.drained;
    };
    await round();
    const before = readdirSync("/proc/self/fd").length;
    for (let count = 0; count < 10; count++) await round();
    expect(readdirSync("/proc/self/fd").length).toBeLessThanOrEqual(before);
    expect(children().filter((pid) => !earlierChildren.includes(pid))).toEqual([]);
    expect(getEventListeners(signal, "abort")).toEqual([]);
  });
});
