import { describe, expect, it, onTestFinished, vi } from "vitest";
import {
  answeringInstance,
  caution,
  closedGate,
  failure,
  identityOf,
  marksIn,
  thing,
  withSensitive,
} from "../../../../../tests/support/answering-instance.js";
import { summariesOf } from "../../../../../tests/support/resource-instance.js";
import { unknownText } from "../../../../language/schema/src/testing.js";
import { DeferralSink } from "./deferral/deferral-sink.js";
import { readData } from "./read-data.js";

const name = "data.test_thing.a";
const query = thing({ name: "a" });
const state = thing({ id: "1", name: "a" });

async function read(readDataSource, { validation = {}, given = query, readGroup, ...options } = {}) {
  const run = answeringInstance({ validateDataSourceConfig: validation, readDataSource }, { name, ...options });
  const result = await readData({ ...run.instance, readGroup }, given, run.diags);
  return { ...run, result, summaries: summariesOf(run.diags) };
}

describe("readData", () => {
  it("validates the configuration, and returns what the provider reads", async () => {
    const readGroup = { round: 1 };
    const { result, requests, summaries } = await read({ state }, { readGroup });
    expect(requests).toStrictEqual({
      validateDataSourceConfig: { typeName: "test_thing", config: query },
      readDataSource: { typeName: "test_thing", config: query, address: name, readGroup },
    });
    expect([result, summaries]).toEqual([state, []]);
  });

  it.each([
    ["with the id", state, { id: { key: "id", value: "1" } }],
    ["without an id", thing({}), {}],
  ])("reports how long the read took, %s", async (_, state, id) => {
    const clock = vi.spyOn(performance, "now").mockReturnValue(1000);
    onTestFinished(() => clock.mockRestore());
    const { events, instance } = await read(() => {
      clock.mockReturnValue(1250);
      return { state };
    });
    expect(events).toStrictEqual([
      { kind: "readStart", address: instance.address },
      { kind: "readDone", address: instance.address, elapsedMs: 250, ...id },
    ]);
  });

  it("goes on after warnings, which name the data source", async () => {
    const { result, diags } = await read({ state, diagnostics: [caution] }, { validation: { diagnostics: [caution] } });
    const warning = { ...caution, address: name, subject: { filename: "main.tf" } };
    expect(result).toEqual(state);
    expect(diags.items).toMatchObject([warning, warning]);
  });

  it("marks a secret argument in the result, and conceals its copies", async () => {
    const plain = thing({ name: "s3cret-name" });
    const answer = { state: thing({ id: "1", name: "s3cret-name", arn: "https://s3cret-name" }) };
    const { result, requests } = await read(answer, { given: withSensitive(plain, "name") });
    expect(requests.readDataSource.config).toEqual(plain);
    expect(marksIn(result)).toEqual([".arn concealed", ".name sensitive"]);
  });

  it("does not read with an invalid configuration", async () => {
    const { result, requests, summaries } = await read({ state }, { validation: { diagnostics: [failure] } });
    expect([result, requests.readDataSource, summaries]).toEqual([undefined, undefined, ["Access denied"]]);
  });

  it.each([
    ["an error", { state, diagnostics: [failure] }, ["Access denied"]],
    ["a null object", { state: thing(null) }, ["Provider produced null object"]],
    ["an object of another type", { state: identityOf("1") }, ["Provider produced invalid object"]],
    ["an unknown attribute", { state: thing({ id: unknownText }) }, ["Provider produced invalid object"]],
    ["a deferral", { state, deferred: "absentPrereq" }, []],
  ])("has no result after %s", async (_, answer, want) => {
    const { result, summaries } = await read(answer, { deferrals: new DeferralSink() });
    expect([result, summaries]).toEqual([undefined, want]);
  });

  it("has no result and no error after an interrupt", async () => {
    const { result, summaries } = await read({ state }, { gate: closedGate });
    expect([result, summaries]).toEqual([undefined, []]);
  });
});
