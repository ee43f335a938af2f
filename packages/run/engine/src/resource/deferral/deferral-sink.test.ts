import { expect, it } from "vitest";
import { DeferralSink, offerDeferral } from "./deferral-sink.js";

it("tells of each response whether it defers, and keeps the first reason", () => {
  const sink = new DeferralSink();
  const responses = [{}, { deferred: "absent_prereq" }, { deferred: "provider_config_unknown" }, {}];
  expect(responses.map((response) => [sink.record(response), sink.reason])).toEqual([
    [false, undefined],
    [true, "absent_prereq"],
    [true, "absent_prereq"],
    [false, "absent_prereq"],
  ]);
});

it("offers a deferral only if a sink can record it", () => {
  expect([offerDeferral(new DeferralSink()), offerDeferral(undefined)]).toEqual([{ deferralAllowed: true }, undefined]);
});
