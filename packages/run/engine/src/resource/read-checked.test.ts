import { describe, expect, it } from "vitest";
import { answeringInstance, caution, failure, thing } from "../../../../../tests/support/answering-instance.js";
import { unknownText } from "../../../../language/schema/src/testing.js";
import { DeferralSink } from "./deferral/deferral-sink.js";
import { readChecked } from "./read-checked.js";

const state = thing({ id: "1" });
const standIn = thing({ id: unknownText });

async function read(readDataSource, { checkName, name = "data.test_thing.a", ...options } = {}) {
  const answers = { validateDataSourceConfig: {}, readDataSource };
  const { instance, diags } = answeringInstance(answers, { name, config: { checkName }, ...options });
  const effects = [];
  const result = await readChecked(instance, thing({}), () => standIn, effects, diags);
  return { result, effects, diags, reported: diags.items.map(({ severity, summary }) => `${severity}: ${summary}`) };
}

describe.each([
  ["outside a check block", undefined],
  ["in a check block", "health"],
])("a data source %s", (_, checkName) => {
  it("is read, and its warnings are no failed check", async () => {
    const { result, effects, diags } = await read({ state, diagnostics: [caution] }, { checkName });
    expect([result, effects]).toEqual([{ value: state, isRead: true }, []]);
    expect(diags.items).toMatchObject([caution]);
    expect(diags.items[0].extra).toBeUndefined();
  });

  it("has the stand-in value if it is deferred, which is no failed check", async () => {
    const options = { checkName, deferrals: new DeferralSink() };
    const { result, effects } = await read({ state, deferred: "absentPrereq" }, options);
    expect([result, effects]).toEqual([{ value: standIn, isRead: false }, []]);
  });
});

describe("a failed read", () => {
  it("is an error outside a check block", async () => {
    const { result, effects, reported } = await read({ state, diagnostics: [failure] });
    expect([result, effects, reported]).toEqual([undefined, [], ["error: Access denied"]]);
  });

  it.each([
    ["data.test_thing.a", "check.health", "check.health"],
    ["module.m[0].data.test_thing.a", "module.m[0].check.health", "module.m.check.health"],
  ])("of %s fails only the check %s", async (name, address, configAddress) => {
    const diagnostics = [failure, { ...failure, summary: "Timeout", detail: "No answer in 5s." }];
    const { result, effects, reported, diags } = await read({ state, diagnostics }, { name, checkName: "health" });
    expect(result).toEqual({ value: standIn, isRead: false });
    expect(reported).toEqual(["warning: Access denied", "warning: Timeout"]);
    expect(diags.items[0].extra).toEqual({ kind: "check", address, objectKind: "check" });
    const failed = { address, status: "fail", failureMessages: ["Access denied", "Timeout: No answer in 5s."] };
    expect(effects).toEqual([{ kind: "check", check: { objectKind: "check", configAddress, result: failed } }]);
  });
});
