import { describe, expect, it, vi } from "vitest";
import {
  bytes,
  defers,
  fails,
  formatFindings,
  formatValue,
  object,
  scriptedInstance,
  stored,
  warns,
  withCondition,
} from "../../../../../tests/support/scripted-instance.js";
import { planManaged } from "./plan-managed.js";

const existing = stored({ id: "1", name: "a" });

/** Unless `history` says otherwise, the object `{id=1, name=a}` is stored. */
async function planned(body, { history, walk, ...options } = {}) {
  const { instance, diags, calls } = await scriptedInstance(body, options);
  const findings = await planManaged(
    instance,
    { stored: existing, previousAddress: instance.address, ...history },
    { refresh: true, refreshOnly: false, conditionSeverity: "error", ...walk },
    diags,
  );
  const change = findings.effects.find(({ kind }) => kind === "change")?.change.change;
  return { lines: formatFindings(findings, diags), calls: calls.join(" "), change };
}

const same = 'name = "a"';
const edited = 'name = "b"';
const old = "{id=1, name=a}";
const kept = [`previousRun ${old}`, `refreshed ${old}`];
const unchanged = [...kept, `no-op ${old} -> ${old}`];
const created = ["create null -> {id=?, name=a}", "value {id=?, name=a}"];
const refused = "error: Refused [test_a.a, line 1]";
const nothingStored = { stored: undefined };
const importing = { stored: undefined, importing: { id: "1" } };

describe("an instance", () => {
  const protectedMove = 'zone = "z"\nlifecycle { prevent_destroy = true }';
  const prevented = "error: Instance cannot be destroyed [line 1]";

  it.each([
    ["without an object is created", same, { history: nothingStored }, created],
    ["that matches its block stays", same, {}, [...unchanged, `value ${old}`]],
    [
      "whose object is gone is created again",
      same,
      { answers: { refresh: { newState: object(null) } } },
      [`previousRun ${old}`, "refreshed nothing", "drift delete", ...created],
    ],
    [
      "is replaced on request",
      same,
      { history: { forced: "replace_by_request" } },
      [...kept, `delete-then-create ${old} -> {id=?, name=a}; replace_by_request`, "value {id=?, name=a}"],
    ],
    ["that cannot be read has no effects", same, { answers: { refresh: fails } }, [refused]],
    ["with a broken trigger is only refreshed", edited, { history: { isUndecided: true } }, kept],
    [
      "with a broken argument is only refreshed",
      "name = var.missing",
      {},
      [...kept, "error: Unsupported attribute [line 2]"],
    ],
    ["that the provider finds invalid is only refreshed", edited, { answers: { validate: fails } }, [...kept, refused]],
    [
      "with a failed precondition is only refreshed",
      withCondition("pre", "!var.plain"),
      {},
      ["check fail", ...kept, "error: Resource precondition failed [line 4]"],
    ],
    [
      "with a failed postcondition has a change but no value",
      `${same}\n${withCondition("post", 'self.name != "a"')}`,
      {},
      [...unchanged, "check fail", "error: Resource postcondition failed [line 5]"],
    ],
    [
      "that is protected has a change but no value",
      protectedMove,
      {},
      [...kept, `delete-then-create ${old} -> {id=?, zone=z}; replace_because_cannot_update; for .zone`, prevented],
    ],
    [
      "that is protected has no change in Terraform 1.6",
      protectedMove,
      { dialect: "terraform-1.6" },
      [...kept, prevented],
    ],
    [
      "that is not protected has one in Terraform 1.6",
      same,
      { dialect: "terraform-1.6" },
      [...unchanged, `value ${old}`],
    ],
  ])("%s", async (_, body, options, want) => {
    expect((await planned(body, options)).lines).toEqual(want);
  });

  it.each([
    ["a creation", same, nothingStored, 1],
    ["a replacement", 'zone = "z"', {}, 1],
    ["an update", edited, {}, 0],
  ])("has its provisioners checked for damaged strings only if they run: %s", async (_, body, history, errors) => {
    const { lines } = await planned(`${body}\nprovisioner "local-exec" { command = var.damaged }`, { history });
    expect(lines.filter((line) => line.startsWith("error"))).toHaveLength(errors);
  });
});

describe("the refreshed state", () => {
  const createsFirst = "lifecycle { create_before_destroy = true }";
  const keeps = "lifecycle { destroy = false }";
  const block = { dependencies: ["new"] };
  const history = { stored: { ...existing, dependencies: ["old"] } };
  const unrefreshed = { refresh: false };

  it.each([
    ["an unchanged object", same, { block, history }, "; after new"],
    ["a changed object", edited, { block, history }, "; after new old"],
    ["a changed object without a refresh", edited, { block, history, walk: unrefreshed }, "; after old"],
    ["a changed import", edited, { block, history: importing }, ""],
    ["create_before_destroy", createsFirst, {}, "; create before destroy"],
    ["destroy = false", keeps, { dialect: "tofu" }, "; skip destroy"],
    ["destroy = true", "lifecycle { destroy = true }", { dialect: "tofu" }, ""],
    ["destroy = false in OpenTofu 1.11", keeps, { dialect: "tofu-1.11" }, ""],
  ])("has the metadata of %s", async (_, body, options, want) => {
    expect((await planned(body, options)).lines[1]).toBe(`refreshed ${old}${want}`);
  });

  it.each([
    ["that stays and has dependencies", same, { block }, true],
    ["that stays and has none", same, {}, false],
    ["that changes", edited, { block }, false],
    ["in OpenTofu", edited, { dialect: "tofu" }, false],
    ["in OpenTofu without a refresh", edited, { dialect: "tofu", walk: unrefreshed }, true],
    ["in Terraform without a refresh", edited, { walk: unrefreshed }, false],
    ["that is not planned", same, { block, dialect: "tofu", walk: { refresh: false, refreshOnly: true } }, false],
  ])("has create_before_destroy at once, or not, for an import %s", async (_, body, options, want) => {
    const { lines } = await planned(`${body}\n${createsFirst}`, { history: importing, ...options });
    expect(lines[1].endsWith("create before destroy")).toBe(want);
  });
});

describe("a walk that only refreshes", () => {
  const walk = { refreshOnly: true };
  const named = withCondition("post", 'self.name == "a"');
  const missing = () => ({ kind: "stepProblem", summary: "No object", detail: "" });

  it.each([
    ["takes the object as it is", edited, {}, [...kept, `value ${old}`]],
    ["checks preconditions", withCondition("pre", "var.plain"), {}, [...kept, "check pass", `value ${old}`]],
    ["checks postconditions on the object", named, { history: { missing } }, [...kept, "check pass", `value ${old}`]],
    ["has no value without an object", same, { history: nothingStored }, []],
    ["leaves a postcondition open without an object", named, { history: nothingStored }, ["check unknown"]],
    [
      "tells a postcondition why there is no object",
      named,
      { history: { ...nothingStored, missing } },
      ["check error", "error: No object [line 4]"],
    ],
    [
      "has an unknown value for an object that it expects to miss",
      named,
      { history: { ...nothingStored, missing }, walk: { ...walk, expectsMissing: true } },
      ["check unknown", "value ?"],
    ],
  ])("%s", async (_, body, options, want) => {
    expect((await planned(body, { walk, ...options })).lines).toEqual(want);
  });

  it("does not ask why an object is missing unless a postcondition needs it", async () => {
    const history = { ...nothingStored, missing: vi.fn() };
    await planned(same, { walk, history });
    expect(history.missing).not.toHaveBeenCalled();
  });
});

describe("a minimal refresh", () => {
  const walk = { refresh: false, minimalRefresh: true };

  it.each([
    ["an unchanged object", same, {}, "upgrade validate plan"],
    ["a changed object", edited, {}, "upgrade validate plan refresh validate plan"],
    ["a new object", same, { history: nothingStored }, "validate plan"],
    ["a forced replacement", same, { history: { forced: "replace_by_request" } }, "upgrade refresh validate plan plan"],
    ["a broken trigger", same, { history: { isUndecided: true } }, "upgrade refresh"],
    [
      "an object of an older schema",
      same,
      { history: { stored: { ...existing, schemaVersion: -1 } } },
      "upgrade refresh validate plan",
    ],
  ])("makes only the calls needed for %s", async (_, body, options, want) => {
    expect((await planned(body, { walk, ...options })).calls).toBe(want);
  });

  it.each([
    [
      "keeps the warnings about an object that it does not read",
      same,
      { plan: warns },
      [...unchanged, "unread", `value ${old}`, "warning: Careful [test_a.a, line 1]"],
    ],
    [
      "reads an object that fails a postcondition as stored",
      `${same}\n${withCondition("post", 'self.id == "2"')}`,
      { refresh: { newState: object({ id: "2", name: "a" }) } },
      [
        `previousRun ${old}`,
        "refreshed {id=2, name=a}",
        "drift update",
        "no-op {id=2, name=a} -> {id=2, name=a}",
        "check pass",
        "value {id=2, name=a}",
      ],
    ],
    ["stops if the object cannot be decoded", same, { upgrade: fails }, [refused]],
    ["stops if the object cannot be read", edited, { refresh: fails }, [refused]],
  ])("%s", async (_, body, answers, want) => {
    expect((await planned(body, { walk, answers })).lines).toEqual(want);
  });
});

describe("an import", () => {
  const imported = [...kept, `no-op ${old} -> ${old}; import 1`, `value ${old}`];
  const secret = { id: "1", concealed: true };

  it.each([
    ["is planned from the object that is found", {}, imported],
    ["is planned if the provider could defer but does not", { allowsDeferral: true }, imported],
    ["is ignored if there is an object", { history: { importing: secret } }, [...unchanged, `value ${old}`]],
    ["that fails has no effects", { answers: { import: fails } }, ["error: Refused"]],
    [
      "that is deferred is planned from nothing",
      { allowsDeferral: true, answers: { import: defers } },
      ["create null -> {id=?, name=a}; import 1", "value {id=?, name=a}"],
    ],
  ])("%s", async (_, options, want) => {
    expect((await planned(same, { history: importing, ...options })).lines).toEqual(want);
  });

  it("conceals a secret id in the planned object", async () => {
    const { change } = await planned(same, { history: { ...nothingStored, importing: { ...secret, address: {} } } });
    expect([formatValue(change.after), change.importing]).toEqual(["{id=concealed(1), name=a}", secret]);
  });

  it.each([
    ["terraform", {}, old],
    ["tofu", {}, "{id=1, name=sensitive(a)}"],
    ["tofu", { isPlaceholder: true }, old],
  ])("in %s with %j finds %s for a sensitive argument", async (dialect, history, want) => {
    const { change } = await planned("name = var.sensitive", { dialect, history: { ...importing, ...history } });
    expect(formatValue(change.before)).toBe(want);
  });

  it("of a mocked instance asks the mock, which gets the arguments without marks", async () => {
    const mock = await scriptedInstance();
    const importMock = vi.fn(() => mock.instance.block.provider);
    const { calls } = await planned("name = var.sensitive", { history: importing, block: { importMock } });
    expect([calls, mock.calls]).toEqual(["validate plan", ["import", "refresh"]]);
    expect(importMock.mock.calls).toEqual([[object({ name: "a" })]]);
  });

  it("by the command stores the further objects that the provider finds", async () => {
    const found = [{ id: "1", name: "a" }, { id: "2" }].map((data) => ({ state: object(data), private: bytes("") }));
    const { lines } = await planned(same, {
      history: { ...nothingStored, importing: { id: "1", checkAdditional: () => [] } },
      walk: { refreshOnly: true },
      answers: { import: { imported: found } },
    });
    expect(lines).toEqual([...kept, "previousRun {id=2}", "refreshed {id=2}", `value ${old}`]);
  });
});

describe("a generated configuration", () => {
  const history = { ...importing, isPlaceholder: true };
  const generates = { dialect: "terraform-1.15", capabilities: { generateResourceConfig: true } };

  it.each([
    ["is what the object is planned by", {}, [...kept, `no-op ${old} -> ${old}; import 1`, `value ${old}`]],
    ["is in the plan even if it is invalid", { validate: fails }, [...unchanged, refused]],
  ])("%s", async (_, answers, want) => {
    const { lines, change } = await planned("", { history, answers });
    expect(lines).toEqual(want);
    expect(change.generatedConfig).toMatch(/^resource "test_a" "a" \{\n {2}name += "a"\n/);
  });

  it.each([
    ["the import is deferred", { allowsDeferral: true, answers: { import: defers } }, []],
    ["the provider cannot write it", { ...generates, answers: { generate: fails } }, ["error: Refused"]],
  ])("is left out if %s", async (_, options, want) => {
    expect((await planned("", { history, ...options })).lines).toEqual(want);
  });
});
