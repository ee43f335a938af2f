import { setImmediate } from "node:timers/promises";
import { attr, createProvider, defineProvider, defineResource } from "@landform/provider-sdk";
import { expect, it, onTestFinished, vi } from "vitest";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { contextFor, formatDiagnostics, planRequest } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { EarlyPlaces } from "./early-places.js";
import { EarlyRefresh } from "./early-refresh.js";

const objects = (count, type = "aws_vpc") =>
  `resource "${type}" "all" {\n count = ${count}\n name = "${type}\${count.index}"\n}\n`;

/** A deployed root. `calls` has each later call, and a read fails if `onRead` resolves to "failed". */
async function deployed(code, onRead = async (_name) => {}, onClose = () => {}) {
  const calls = [];
  let open = 0;
  const resources = ["aws_vpc", "aws_lambda_invocation"].map((type) =>
    defineResource({
      type,
      schema: { name: attr.string({ required: true }) },
      create: ({ planned }) => planned,
      async read({ prior, error }) {
        calls.push(prior.name);
        if ((await onRead(prior.name)) === "failed") error("Refused", prior.name);
        return prior;
      },
      update: "stateOnly",
      delete() {},
    }),
  );
  const schema = { region: attr.string({ optional: true }) };
  const configure = ({ config }) => void calls.push(`configure ${config.region}`);
  const create = createProvider(defineProvider({ name: "aws", version: "1.0.0", schema, configure, resources }));
  const start = async () => {
    const provider = await create();
    open++;
    return Object.assign(provider, { close: async () => onClose(open--) });
  };
  const contextOf = async (text) => ({
    ...(await contextFor({ "main.tf": text }, new TestCloud())),
    providers: { get: () => start },
  });
  const context = await contextOf(code);
  const { state } = await apply(context, { plan: (await plan(context, planRequest)).value, variables: new Map() });
  calls.length = 0;
  return {
    calls,
    openProviders: () => open,
    begin(places = new EarlyPlaces()) {
      const early = new EarlyRefresh(places);
      early.start(context, { priorState: state, variables: new Map() });
      return early;
    },
    async plan(early, { text = code, priorState = state } = {}) {
      const own = await contextOf(text);
      const { adopt, aroundRefresh } = early.handOver();
      const request = { ...planRequest, priorState, allowDeferral: true };
      const { diagnostics } = await plan({ ...own, providers: adopt(own.providers), aroundRefresh }, request);
      await early.close();
      return formatDiagnostics(diagnostics);
    },
    state,
  };
}

it("leaves a read that has an effect to the plan, which repeats no call", async () => {
  const root = await deployed(objects(2) + objects(1, "aws_lambda_invocation"));
  const early = root.begin();
  await early.ended;
  expect(root.calls.splice(0)).toEqual(["configure null", "aws_vpc0", "aws_vpc1"]);
  expect(await root.plan(early)).toHaveLength(0);
  expect(root.calls).toEqual(["aws_lambda_invocation0"]);
  expect(root.openProviders()).toBe(0);
});

it("uses nothing of a provider whose settings have changed", async () => {
  const code = (region) => `provider "aws" { region = "${region}" }\n${objects(1)}`;
  const root = await deployed(code("north"));
  const early = root.begin();
  await early.ended;
  await root.plan(early, { text: code("south") });
  expect(root.calls).toEqual(["configure north", "aws_vpc0", "configure south", "aws_vpc0"]);
  expect(root.openProviders()).toBe(0);
});

it("reads again for another stored object", async () => {
  const root = await deployed(objects(2));
  const other = await deployed(objects(2).replace("${count.index}", "${count.index * 5}"));
  const early = root.begin();
  await early.ended;
  await root.plan(early, { priorState: other.state });
  expect(root.calls).toEqual(["configure null", "aws_vpc0", "aws_vpc1", "aws_vpc5"]);
});

it("lets the plan wait for the reads that are under way", async () => {
  const [hasStarted, mayEnd] = [Promise.withResolvers(), Promise.withResolvers()];
  const root = await deployed(objects(30), () => {
    hasStarted.resolve();
    return mayEnd.promise;
  });
  const early = root.begin();
  await hasStarted.promise;
  const planned = root.plan(early);
  mayEnd.resolve();
  expect(await planned).toHaveLength(0);
  expect([root.calls.length, new Set(root.calls).size]).toEqual([31, 31]);
});

it("gives all waiting roots ten places together", async () => {
  let [running, most] = [0, 0];
  const onRead = async () => {
    most = Math.max(most, ++running);
    for (let turn = 0; turn < 20; turn++) await setImmediate();
    running--;
  };
  const roots = await Promise.all([1, 2, 3].map(() => deployed(objects(15), onRead)));
  const places = new EarlyPlaces();
  const started = roots.map((root) => root.begin(places));
  await Promise.all(started.map(({ ended }) => ended));
  await Promise.all(started.map((early) => early.close()));
  expect([most, ...roots.map(({ calls }) => calls.length)]).toEqual([10, 16, 16, 16]);
  expect(roots.map((root) => root.openProviders())).toEqual([0, 0, 0]);
});

it("stops the early reads of all roots at a failure, which the plan does not inherit", async () => {
  let outcome = "failed";
  const [first, second] = [await deployed(objects(1), async () => outcome), await deployed(objects(1))];
  const places = new EarlyPlaces();
  const failing = first.begin(places);
  await failing.ended;
  const later = second.begin(places);
  await later.ended;
  expect(second.calls).toEqual(["configure null"]);
  outcome = "found";
  expect([...(await first.plan(failing)), ...(await second.plan(later))]).toEqual([]);
  expect(first.calls).toEqual(["configure null", "aws_vpc0", "aws_vpc0"]);
  expect(second.calls).toEqual(["configure null", "aws_vpc0"]);
});

it("closes a provider whose read ignores the request to stop, if no plan follows", async () => {
  const [hasStarted, isClosed] = [Promise.withResolvers(), Promise.withResolvers()];
  let isReading = false;
  const onRead = () => {
    isReading = true;
    hasStarted.resolve();
    return isClosed.promise;
  };
  const root = await deployed(objects(1), onRead, () => isReading && isClosed.resolve());
  const early = root.begin();
  await hasStarted.promise;
  await early.close();
  expect(root.openProviders()).toBe(0);
});

it("hands nothing over after ten minutes, when a provider's token may be about to expire", async () => {
  const root = await deployed(objects(1));
  const early = root.begin();
  await early.ended;
  const later = performance.now() + 11 * 60_000;
  const clock = vi.spyOn(performance, "now").mockReturnValue(later);
  onTestFinished(() => clock.mockRestore());
  expect(early.handOver()).toBeUndefined();
  await early.close();
  expect(root.openProviders()).toBe(0);
});
