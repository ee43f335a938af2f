import { expect, it } from "vitest";
import { abortedAfter, timed, useFakeClock } from "../../../../../tests/support/fake-clock.js";
import { error, object, warning } from "../../../../../tests/support/instance-to-apply.js";
import { withRetries } from "./with-retries.js";

useFakeClock();

const prior = object("id=1");
const busy = { diagnostics: [error("Busy")], newState: prior };
const done = { diagnostics: [], newState: object("id=1 name=a") };

/** The provider gives the `responses` in turn, and then repeats the last. */
async function retrying(block, ...responses) {
  const start = performance.now();
  const [seconds, warnings] = [[], []];
  const call = async () => responses[seconds.push((performance.now() - start) / 1000) - 1] ?? responses.at(-1);
  const { result } = await timed(withRetries({ block, name: "a.b" }, prior, call, (each) => warnings.push(each)));
  return { result, seconds, warnings };
}

it.each([
  ["a failure that leaves the object as it was", busy, true],
  ["a failure without an object", { ...busy, newState: object("null") }, true],
  ["a failure that has changed the object", { ...busy, newState: object("id=2") }, false],
  ["a failure with an unknown outcome", { ...busy, isOutcomeUnknown: true }, false],
  ["a warning", { ...busy, diagnostics: [warning("Slow")] }, false],
])("whether a call is repeated after %s", async (_, first, isRepeated) => {
  expect((await retrying({ retry: { retries: 3 } }, first, done)).result).toBe(isRepeated ? done : first);
});

it.each([
  [undefined, [0]],
  [{}, [0]],
  [{ retries: 7 }, [0, 1, 3, 7, 15, 31, 61, 91]],
  [{ retries: 2, retryDelayMs: 5000 }, [0, 5, 15]],
])("with the limit %j, the calls are made at the seconds %j", async (retry, seconds) => {
  expect(await retrying({ retry }, busy)).toMatchObject({ result: busy, seconds });
});

it("warns of each failure that it has repeated", async () => {
  const second = { ...busy, diagnostics: [error("Busy", "Try later."), warning("Slow")] };
  expect((await retrying({ retry: { retries: 2 } }, busy, second, busy)).warnings).toEqual([
    warning("Change was retried", "Attempt 1 of 3 to change a.b failed.\n\nBusy"),
    warning("Change was retried", "Attempt 2 of 3 to change a.b failed.\n\nBusy: Try later.\nSlow"),
  ]);
});

it("returns the failure if an interrupt ends the wait", async () => {
  const block = { retry: { retries: 2 }, signal: abortedAfter(500) };
  expect(await retrying(block, busy, done)).toEqual({ result: busy, seconds: [0], warnings: [] });
});
