import { rmSync } from "node:fs";

const patienceMs = 10_000;

/**
 * Remove a test's directory, in which a process that is just ending may still create files. The `maxRetries` of `rmSync`
 * does not help with that: it lists a directory once, and repeats only the `rmdir`.
 */
export function removeDirectory(directory: string): void {
  const deadline = Date.now() + patienceMs;
  for (;;) {
    try {
      rmSync(directory, { recursive: true, force: true });
      return;
    } catch (error) {
      if (error.code !== "ENOTEMPTY" || Date.now() > deadline) throw error;
    }
  }
}
