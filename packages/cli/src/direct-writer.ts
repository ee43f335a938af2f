import { fstatSync, statSync, writeSync } from "node:fs";
import process from "node:process";
import { codeOf, fileProblem } from "@landform/diagnostics";

/** Writes to a file descriptor at once; false when nobody reads it any more. */
export type DirectWriter = (text: string) => boolean;

/**
 * A writer for what is behind `fd` if that is a file, a pipe or the null device; a terminal is left to Node's streams.
 * Node writes to those at once, too, but first sets up its streams, which takes a tenth of the time of a short command.
 */
export function directWriter(fd: number): DirectWriter | undefined {
  if (process.platform === "win32" || !canBeWrittenTo(fd)) return undefined;
  return (text) => {
    try {
      writeAll(fd, text);
      return true;
    } catch (error) {
      if (fd === 1 && ["ENOSPC", "EDQUOT", "EFBIG", "EIO"].includes(codeOf(error))) {
        isOutputLost = true;
        const printError = directWriter(2) ?? ((message: string) => process.stderr.write(message));
        printError(`Error: ${fileProblem(error, "/dev/stdout")}\n`);
      }
      return false;
    }
  };
}

let isOutputLost = false;

/** Whether standard output is a file that could not be written, as in `state pull > backup` on a full disk. */
export function outputWasLost(): boolean {
  return isOutputLost;
}

function canBeWrittenTo(fd: number): boolean {
  try {
    const about = fstatSync(fd);
    return about.isFile() || about.isFIFO() || about.isSocket() || isNullDevice(about);
  } catch {
    return false;
  }
}

function isNullDevice(about: { isCharacterDevice(): boolean; readonly rdev: number }): boolean {
  return about.isCharacterDevice() && about.rdev === statSync("/dev/null").rdev;
}

function writeAll(fd: number, text: string): void {
  let written = whenReady(() => writeSync(fd, text));
  if (written === Buffer.byteLength(text)) return;
  const bytes = Buffer.from(text);
  while (written < bytes.length) written += whenReady(() => writeSync(fd, bytes, written));
}

function whenReady(write: () => number): number {
  for (;;) {
    try {
      return write();
    } catch (error) {
      // A pipe that somebody else made non-blocking is full.
      if (!isBusy(error)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
}

function isBusy(error: unknown): boolean {
  return codeOf(error) === "EAGAIN";
}
