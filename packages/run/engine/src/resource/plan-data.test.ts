import { withMark } from "@landform/cty";
import { describe, expect, it } from "vitest";
import {
  defers,
  fails,
  formatFindings,
  formatValue,
  object,
  scriptedInstance,
  withCondition,
} from "../../../../../tests/support/scripted-instance.js";
import { planData } from "./plan-data.js";

async function planned({ body = 'name = "a"', dependenciesPending = false, walk, checkName, ...options }) {
  const { instance, diags } = await scriptedInstance(body, { mode: "data", ...options });
  const findings = await planData(
    { ...instance, config: { ...instance.config, checkName } },
    { dependenciesPending, previousAddress: instance.address },
    { refresh: true, refreshOnly: false, conditionSeverity: "error", ...walk },
    diags,
  );
  return formatFindings(findings, diags);
}

const kept = "refreshed {id=read, name=a}";
const read = [kept, "value {id=read, name=a}"];
const later = (value, reason) => ["refreshed nothing", `read null -> ${value}; ${reason}`, `value ${value}`];
const refreshOnly = { refreshOnly: true };

describe("a data source", () => {
  it.each([
    ["is read now", {}, read],
    ["is read in a walk that only refreshes", { walk: refreshOnly }, read],
    ["is read if the provider could defer but does not", { allowsDeferral: true }, read],
    [
      "waits for an unknown argument",
      { body: "name = var.unknown" },
      later("{id=?, name=?}", "read_because_config_unknown"),
    ],
    [
      "waits for its dependencies, and keeps its marks",
      { body: "name = var.sensitive", dependenciesPending: true },
      later("{id=?, name=sensitive(a)}", "read_because_dependency_pending"),
    ],
    ["that waits is missing in a refresh", { dependenciesPending: true, walk: refreshOnly }, ["refreshed nothing"]],
    [
      "that waits is unknown in a refresh that expects it",
      { dependenciesPending: true, walk: { ...refreshOnly, expectsMissing: true } },
      ["refreshed nothing", "value {id=?, name=a}"],
    ],
    [
      "is read later if the provider defers",
      { allowsDeferral: true, answers: { read: defers } },
      ["refreshed nothing", "read null -> {id=?, name=a}", "value {id=?, name=a}"],
    ],
    [
      "has no value and no postconditions to check if the read fails",
      { body: withCondition("post", "var.plain"), answers: { read: fails } },
      ["error: Refused [data.test_a.a, line 1]"],
    ],
    ["has no value if an argument fails", { body: "name = var.missing" }, ["error: Unsupported attribute [line 2]"]],
    [
      "is not read if a precondition fails",
      { body: withCondition("pre", "!var.plain") },
      ["check fail", "error: Resource precondition failed [line 4]"],
    ],
    [
      "has no value if a postcondition fails",
      { body: withCondition("post", 'self.id != "read"') },
      ["refreshed {id=read}", "check fail", "error: Resource postcondition failed [line 4]"],
    ],
    [
      "is completed with what is known of other states, which is not stored",
      { block: { otherStates: { completeRead: (_, result) => withMark(result, "sensitive") } } },
      [kept, "value sensitive({id=read, name=a})"],
    ],
  ])("%s", async (_, options, want) => {
    expect(await planned(options)).toEqual(want);
  });
});

describe("a data source in a check block", () => {
  it("is read now, and again in the apply", async () => {
    expect(await planned({ checkName: "c" })).toEqual([
      kept,
      "read null -> {id=read, name=a}; read_because_check_nested",
      "value {id=read, name=a}",
    ]);
  });

  it("only fails its check if the read fails", async () => {
    expect(await planned({ checkName: "c", answers: { read: fails } })).toEqual([
      "check fail",
      "read null -> {id=?, name=a}; read_because_check_nested",
      "value {id=?, name=a}",
      "warning: Refused [data.test_a.a, line 1]",
    ]);
  });
});

describe("a result that the caller foresees", () => {
  const foreseen = object({ id: "next", name: "a" });
  const pending = "read_because_dependency_pending";

  it.each([
    ["is planned with the marks of the arguments", foreseen, later("{id=next, name=sensitive(a)}", pending)],
    ["may be unknown", "unknown", later("{id=?, name=sensitive(a)}", pending)],
    ["may be left to a read", undefined, [`${kept}; sensitive .name`, "value {id=read, name=sensitive(a)}"]],
  ])("%s", async (_, result, want) => {
    const asked = [];
    const foreseeRead = (_address, config) => {
      asked.push(formatValue(config));
      return result;
    };
    expect(await planned({ body: "name = var.sensitive", block: { foreseeRead } })).toEqual(want);
    expect(asked).toEqual(["{name=a}"]);
  });

  it("is not used while an argument is unknown", async () => {
    expect(await planned({ body: "name = var.unknown", block: { foreseeRead: () => foreseen } })).toEqual(
      later("{id=?, name=?}", "read_because_config_unknown"),
    );
  });
});
