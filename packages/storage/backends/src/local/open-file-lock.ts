import { constants } from "node:os";
import { setTimeout } from "node:timers/promises";
import { runHelper } from "@landform/system";
import { flockLayout, helperEnvironment } from "./lock-helper.js";

/** Every failure counts as `unsupported`: the helpers that hold a lock themselves can say what is wrong. */
export type OpenFileLockResult = "locked" | "busy" | "unsupported";

/** The files that one helper locks. */
interface Batch {
  readonly files: number[];
  readonly result: Promise<OpenFileLockResult>;
}

/** Exit codes that no failure of Perl itself has. */
const exitCodes = { locked: 200, busy: 201 } as const;
const setOpenFileLock = 37;

let waiting: Batch | undefined;
let previous: Promise<unknown> | undefined;

/**
 * Take a Linux lock that belongs to the open file instead of a process (`F_OFD_SETLK`). The helper exits at once, and the
 * lock lasts until we close the file. Starting a process takes milliseconds, so requests share one if they can.
 */
export async function tryOpenFileLock(fd: number): Promise<OpenFileLockResult> {
  waiting ??= nextBatch();
  const { files, result } = waiting;
  files.push(fd);
  const shared = await result;
  // A failure does not say which file it was for. Locking an open file again changes nothing.
  return shared === "locked" || files.length === 1 ? shared : lockAll([fd]);
}

/** The first starts at once. A later one starts when the previous helper has ended and other work has come to a pause. */
function nextBatch(): Batch {
  const files: number[] = [];
  const result = Promise.resolve(previous?.then(untilIdle)).then(() => {
    waiting = undefined;
    return lockAll(files);
  });
  previous = result.catch(() => undefined);
  return { files, result };
}

const longestWaitMs = 250;

/** While the event loop is busy with other states, waiting loses no time, and their next requests can join this one. */
async function untilIdle(): Promise<void> {
  for (const start = performance.now(); performance.now() - start < longestWaitMs;) {
    const before = performance.eventLoopUtilization();
    await setTimeout(1);
    if (performance.eventLoopUtilization(before).utilization < 0.5) return;
  }
}

async function lockAll(files: readonly number[]): Promise<OpenFileLockResult> {
  const layout = flockLayout();
  if (process.platform !== "linux" || layout === undefined) return "unsupported";
  const script = `
my $request = ${layout.request};
for my $fd (3 .. ${files.length + 2}) {
  open(my $file, "+<&=", $fd) or exit 1;
  fcntl($file, ${setOpenFileLock}, $request) or exit($! == ${constants.errno.EAGAIN} ? ${exitCodes.busy} : 1)
}
exit ${exitCodes.locked}`;
  const code = await runHelper("perl", ["-e", script], { env: helperEnvironment(), files });
  if (code === exitCodes.locked) return "locked";
  return code === exitCodes.busy ? "busy" : "unsupported";
}
