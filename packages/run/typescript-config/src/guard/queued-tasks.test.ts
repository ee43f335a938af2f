import { AsyncLocalStorage } from "node:async_hooks";
import { describe, expect, it } from "vitest";
import { shared } from "../api/shared.js";
import { handOver, inOwnScope, waitsElsewhere } from "./queued-tasks.js";

const functionNamed = (name) => Object.defineProperty(() => {}, "name", { value: name });
const program = {};
const [first, second] = ["first_", "second_"].map((prefix) => ({ collector: program, prefix }));
const otherProgram = { collector: {}, prefix: "other_" };
const limit = functionNamed("limit");
const pending = () => new Promise(() => {});

/** Pass `task` to `callee` in `scope`. Returns a function that continues the asynchronous work of that call. */
function queue(scope, task, { callee = limit, isExclusive = false, result = pending } = {}) {
  let continueWork = AsyncLocalStorage.snapshot();
  void shared.scopes.run(scope, () =>
    handOver({ callee, callbacks: [task], isExclusive }, () => {
      continueWork = AsyncLocalStorage.snapshot();
      return result();
    }),
  );
  return continueWork;
}

const prefixOf = (task) => inOwnScope(task, () => shared.scopes.getStore()?.prefix);

describe("a task of the second component", () => {
  it.each([
    { rule: "runs there although the work of the first starts it", want: "second_" },
    { rule: "runs there if the queue returns no promise", own: { result: () => 1 }, want: "second_" },
    {
      rule: "runs there if only the queue has the named function",
      name: "f",
      own: { isExclusive: true },
      want: "second_",
    },
    { rule: "belongs to the caller if other code may know it by name", name: "f", want: "first_" },
    { rule: "belongs to the caller once the queue is done", own: { result: async () => {} }, want: "first_" },
    { rule: "belongs to a caller that works for another function", callee: functionNamed("limit"), want: "first_" },
    {
      rule: "runs there although another program's copy of the queue starts it",
      from: otherProgram,
      callee: functionNamed("limit"),
      want: "second_",
    },
    {
      rule: "belongs to another program that works for another function",
      from: otherProgram,
      callee: functionNamed("retry"),
      want: "other_",
    },
    {
      rule: "never belongs to another program if only the queue has it",
      from: otherProgram,
      callee: functionNamed("retry"),
      own: { isExclusive: true },
      want: "second_",
    },
  ])("$rule", ({ from = first, callee, name = "", own, want }) => {
    const task = functionNamed(name);
    const afterEarlierTask = queue(from, functionNamed(""), { callee });
    queue(second, task, own);
    expect(afterEarlierTask(() => prefixOf(task))).toBe(want);
  });

  it("runs in a component that the queue's own work has begun", () => {
    const task = functionNamed("");
    const inner = () => shared.scopes.run({ ...shared.scopes.getStore(), prefix: "inner_" }, () => prefixOf(task));
    expect(queue(second, task)(inner)).toBe("inner_");
  });

  it("runs there only once if the queue returns no promise", () => {
    const task = functionNamed("");
    const afterEarlierTask = queue(first, functionNamed(""));
    queue(second, task, { result: () => 1 });
    expect(afterEarlierTask(() => [prefixOf(task), prefixOf(task)])).toEqual(["second_", "first_"]);
  });

  it("belongs to a later caller if the queue has run it at once", () => {
    const task = functionNamed("");
    const afterEarlierTask = queue(first, functionNamed(""));
    queue(second, task, { result: () => prefixOf(task) });
    expect(afterEarlierTask(() => prefixOf(task))).toBe("first_");
  });

  it("belongs to the caller if the first component has queued it too", () => {
    const task = functionNamed("");
    const afterEarlierTask = queue(first, task);
    queue(second, task);
    expect(afterEarlierTask(() => prefixOf(task))).toBe("first_");
  });
});

it.each([
  ["another component", first, pending, true],
  ["another program", { ...otherProgram, prefix: second.prefix }, pending, true],
  ["its own component", second, pending, false],
  ["another component, once it is done", first, async () => {}, false],
  ["no program", undefined, pending, false],
])("a task waits elsewhere, as seen from %s", (_, scope, result, want) => {
  const task = functionNamed("");
  queue(second, task, { result });
  expect(shared.scopes.run(scope, () => waitsElsewhere(task))).toBe(want);
});

it("only makes the call outside a program", () => {
  const task = functionNamed("");
  expect(handOver({ callee: limit, callbacks: [task], isExclusive: true }, () => prefixOf(task) ?? "none")).toBe(
    "none",
  );
});
