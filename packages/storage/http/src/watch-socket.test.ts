import { expect, it } from "vitest";
import { pass, useFakeClock } from "../../../../tests/support/fake-clock.js";
import { watchSocket } from "./watch-socket.js";

useFakeClock();

const limits = { usualMs: 2000, uploadMs: 5000 };

/** Watch a socket that an earlier exchange has used. `events` are in seconds. */
function watch(stallLimits?) {
  const socket = { bytesWritten: 100_000, bytesRead: 100_000 };
  const [events, start] = [[], performance.now()];
  const stop = watchSocket(socket, {
    stallLimits,
    onProgress: (ms) => events.push(`progress for ${ms / 1000}`),
    onStall: () => events.push(`stall at ${(performance.now() - start) / 1000}`),
  });
  return { socket, events, stop };
}

it.each([
  [0, "stall at 2"],
  [16 * 1024, "stall at 2.2"],
  [16 * 1024 + 1, "stall at 5.2"],
])("reports one stall after %i bytes are sent, later for an upload", async (bytes, want) => {
  const { socket, events } = watch(limits);
  socket.bytesWritten += bytes;
  await pass(20);
  expect(events).toEqual([want]);
});

it.each(["bytesRead", "bytesWritten"])("counts the time between changes of %s as progress", async (count) => {
  const { socket, events } = watch(limits);
  for (const seconds of [1, 1.6, 1]) {
    await pass(seconds);
    socket[count]++;
  }
  await pass(20);
  expect(events).toEqual(["progress for 1.6", "progress for 1", "stall at 5.8"]);
});

it("does not count the wait for an answer as progress, and reports no stall without limits", async () => {
  const { socket, events } = watch();
  socket.bytesWritten++;
  await pass(10);
  socket.bytesRead++;
  await pass(10);
  expect(events).toEqual([]);
});

it("reports nothing once it is stopped", async () => {
  const { events, stop } = watch(limits);
  await pass(1);
  stop();
  await pass(20);
  expect(events).toEqual([]);
});
