// The wall time, processor time and peak memory of a command and the providers that it starts, from Linux's /proc.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";

const sampleMs = 50;
const timeoutMs = 600_000;

/** `mib` is the largest sum of the peaks of processes that ran at the same time. `output` has both streams. */
export async function measure(program, argv, options) {
  const cpuBefore = cpuSecondsOfEndedChildren();
  const started = performance.now();
  const child = spawn(program, argv, { ...options, stdio: ["ignore", "pipe", "pipe"], timeout: timeoutMs });
  let mib = 0;
  const sampler = setInterval(() => {
    mib = Math.max(mib, peakMibOf(child.pid));
  }, sampleMs);
  const [stdout, stderr, [code]] = await Promise.all([
    child.stdout.toArray(),
    child.stderr.toArray(),
    once(child, "close"),
  ]).finally(() => clearInterval(sampler));
  return {
    seconds: (performance.now() - started) / 1000,
    cpuSeconds: cpuSecondsOfEndedChildren() - cpuBefore,
    mib,
    code,
    output: Buffer.concat([...stdout, ...stderr]).toString(),
  };
}

/** The fields `cutime` and `cstime` of proc_pid_stat(5), which count hundredths of a second. */
function cpuSecondsOfEndedChildren() {
  const fields = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1).split(" ");
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

function peakMibOf(pid) {
  try {
    const own = Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1] ?? 0) / 1024;
    // Go starts processes from any of its threads.
    const children = readdirSync(`/proc/${pid}/task`).flatMap(
      (thread) => readFileSync(`/proc/${pid}/task/${thread}/children`, "utf8").match(/\d+/g) ?? [],
    );
    return children.reduce((sum, child) => sum + peakMibOf(child), own);
  } catch {
    // The process has just ended.
    return 0;
  }
}
