import process from "node:process";
import { afterAll, vi } from "vitest";

// A worker runs many files, so each leaves the process as it found it.
const directory = process.cwd();
afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  process.chdir(directory);
});
