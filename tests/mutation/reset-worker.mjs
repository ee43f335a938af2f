// A test that a mutant has failed may not have cleaned up, and the next mutant runs in the same worker.
import { afterAll, vi } from "vitest";

afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});
