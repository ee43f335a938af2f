import { describe, expect, it } from "vitest";
import { answeringInstance, failure, thing } from "../../../../../tests/support/answering-instance.js";
import { objectWith } from "../../../../../tests/support/journal-notation.js";
import { summariesOf } from "../../../../../tests/support/resource-instance.js";
import { DeferralSink } from "./deferral/deferral-sink.js";
import { startEarlyRead } from "./early-read.js";

const newState = thing({ id: "1", name: "new" });

function start(diagnostics, tracer?, options?) {
  const answers = {
    upgradeResourceState: { upgradedState: thing({ id: "1" }) },
    readResource: { newState, diagnostics },
  };
  return startEarlyRead(answeringInstance(answers, options).instance, { stored: objectWith({}) }, tracer);
}

describe("an early read", () => {
  it("refreshes the object", async () => {
    const deferrals = new DeferralSink();
    const read = start([], undefined, { deferrals });
    expect((await read.result).current.value).toEqual(newState);
    expect(read.deferrals).toBe(deferrals);
  });

  it("keeps its errors for the walk", async () => {
    const { result, diags } = start([failure]);
    expect([await result, summariesOf(diags)]).toEqual([undefined, ["Access denied"]]);
  });

  it.each([
    ["succeeds", [], {}],
    ["fails", [failure], { status: { code: 2 } }],
  ])("has a span that %s with it", async (_, diagnostics, want) => {
    const span = {};
    const tracer = {
      startActiveSpan(name, { attributes }, work) {
        Object.assign(span, { name, attributes });
        return work({ setStatus: (status) => Object.assign(span, { status }), end() {} });
      },
    };
    await start(diagnostics, tracer).result;
    expect(span).toEqual({ name: "Refresh instance", attributes: { "landform.address": "test_thing.a" }, ...want });
  });
});
