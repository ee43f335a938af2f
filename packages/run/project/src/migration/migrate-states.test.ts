import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { MemoryStateServer } from "../../../../../tests/support/memory-state-server.js";
import { migrateStates } from "./migrate-states.js";

const stateOf = (name, lineage = name) =>
  Buffer.from(
    JSON.stringify({
      version: 4,
      terraform_version: "1.5.0",
      serial: 1,
      lineage,
      outputs: { name: { value: name, type: "string" } },
    }),
  );

/** A backend whose workspaces have these states. */
function backendWith(states, hasWorkspaces = true) {
  const servers = new Map();
  const server = (name = "default") => {
    if (!servers.has(name)) servers.set(name, Object.assign(new MemoryStateServer(), { state: states[name] }));
    return servers.get(name);
  };
  const backend = {
    hasWorkspaces,
    workspaces: async () => ({ value: Object.keys(states), diagnostics: [] }),
    open: async (name) => ({ value: server(name).connect(), diagnostics: [] }),
  };
  const holds = (name = "default") => server(name).state && JSON.parse(server(name).text).outputs.name.value;
  return { type: "memory", backend, warnings: [], server, holds };
}

async function migrate(from, to, answer, workspace = "default") {
  const asked = [];
  const ask = async ({ kind }) => {
    asked.push(kind);
    return answer();
  };
  const access = { dialect: dialects.terraform, lock: { timeoutMs: 0 }, leaseMs: 60_000, log: {} };
  const { diagnostics, isDeclined } = await migrateStates({ ...access, from, to, workspace, ask });
  // The local states are emptied after a migration without errors, unless it was declined.
  const isComplete = !isDeclined && diagnostics.every(({ severity }) => severity !== "error");
  return { asked, isComplete };
}

describe("a migration", () => {
  it.each([
    { answer: "yes", there: stateOf("theirs"), want: "ours" },
    { answer: "no", there: stateOf("theirs"), want: "theirs" },
    { answer: { undecided: "no terminal" }, there: stateOf("theirs"), want: "theirs" },
    { answer: "no", there: stateOf("older", "ours"), want: "older" },
  ])("replaces a state only after a yes: $answer leaves $want", async ({ answer, there, want }) => {
    const [from, to] = [backendWith({ default: stateOf("ours") }), backendWith({ default: there })];
    expect(await migrate(from, to, () => answer)).toEqual({ asked: ["overOther"], isComplete: answer === "yes" });
    expect([from.holds(), to.holds()]).toEqual(["ours", want]);
  });

  it("does not copy an empty state over another", async () => {
    const to = backendWith({ default: stateOf("theirs") });
    await migrate(backendWith({ default: undefined }), to, () => "yes");
    expect(to.holds()).toBe("theirs");
  });

  it.each([
    { answer: "yes", want: ["a", "b"] },
    { answer: "no", want: [undefined, undefined] },
  ])("copies each workspace to the one of its name, or none: $answer", async ({ answer, want }) => {
    const [from, to] = [backendWith({ default: stateOf("a"), blue: stateOf("b") }), backendWith({})];
    expect(await migrate(from, to, () => answer)).toEqual({ asked: ["allWorkspaces"], isComplete: answer === "yes" });
    expect([to.holds(), to.holds("blue")]).toEqual(want);
  });

  it("is not complete if the destination can take only the selected workspace", async () => {
    const [from, to] = [backendWith({ default: stateOf("a"), blue: stateOf("b") }), backendWith({}, false)];
    expect(await migrate(from, to, () => "yes", "blue")).toMatchObject({ isComplete: false });
    expect(to.holds()).toBe("b");
  });

  const otherRun = { id: "other", operation: "apply", info: "", who: "", version: "", created: "", path: "" };

  it.each([
    ["the source is locked", "before", (from) => (from.lock = otherRun)],
    ["the destination is locked", "before", (_, to) => (to.lock = otherRun)],
    ["the source's lock is lost during the question", "during", (from) => (from.lock = otherRun)],
    ["the destination's lock is lost during the question", "during", (_, to) => (to.lock = otherRun)],
    ["the destination refuses the state", "before", (_, to) => (to.deniesWrite = true)],
  ])("fails and copies nothing if %s", async (_, when, disturb) => {
    const [from, to] = [backendWith({ default: stateOf("ours") }), backendWith({ default: stateOf("theirs") })];
    if (when === "before") disturb(from.server(), to.server());
    const answer = () => {
      if (when === "during") disturb(from.server(), to.server());
      return "yes";
    };
    expect(await migrate(from, to, answer)).toMatchObject({ isComplete: false });
    expect([from.holds(), to.holds()]).toEqual(["ours", "theirs"]);
  });
});
