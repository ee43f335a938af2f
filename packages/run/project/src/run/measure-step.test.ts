import { expect, it } from "vitest";
import { sleep, timed, useFakeClock } from "../../../../../tests/support/fake-clock.js";
import { measurePlan } from "./measure-step.js";

useFakeClock();

it("reports the limit to which a plan has widened, and its first brake", async () => {
  const reports = [];
  const hooks = { showTimings: (timings) => reports.push(timings) };
  await measurePlan({ options: { timings: true } }, hooks, async ({ onReadLimit }) => {
    for (const cause of ["slowReads", "failedCall"]) {
      onReadLimit({ kind: "widened", limit: 24, limitPerService: 10 });
      await timed(sleep(2));
      onReadLimit({ kind: "braked", limit: 10, cause });
    }
  });
  expect(reports).toMatchObject([
    { bound: { limit: 24, limitPerService: 10 }, brake: { afterMs: 2000, limit: 10, cause: "slowReads" } },
  ]);
});
