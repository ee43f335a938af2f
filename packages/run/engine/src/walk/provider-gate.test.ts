import { setImmediate as nextTurn } from "node:timers/promises";
import { attr, createProvider, defineFunction, defineProvider, types, withClient } from "@landform/provider-sdk";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createRandom } from "../../../../../tests/support/random.mjs";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { validate } from "../operations/validate.js";
import { contextFor, formatDiagnostics, planRequest, terraform, tofu } from "../testing/engine-fixture.js";
import { formatPlan } from "../testing/format-plan.js";
import { TestCloud } from "../testing/test-provider.js";
import { ProviderGate } from "./provider-gate.js";

// A plan orders its reads by how long they take, so that clock is simulated too.
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date", "performance"] }));
afterEach(() => void vi.useRealTimers());

const { defineResource, defineEphemeral } = withClient<string>();
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const optional = attr.string({ optional: true });

/** Providers that take simulated time to start, read and exit. */
function createProcesses(onConfigure) {
  const seen = { live: 0, peak: 0, configured: [], usedAfterClose: false };
  const start = async () => {
    let isClosed = false;
    const work = async (ms) => {
      await sleep(ms);
      seen.usedAfterClose ||= isClosed;
    };
    const object = defineResource({
      type: "test_object",
      schema: { text: optional },
      async plan({ planned, error }) {
        await work(2);
        if (planned.text === "bad") error("Bad object", "");
      },
      read: ({ prior }) => work(prior.text === "slow" ? 3000 : 100).then(() => prior),
      create: ({ planned }) => planned,
      update: ({ planned }) => planned,
      delete: () => undefined,
      import: ({ id }) => ({ text: id }),
    });
    const definition = defineProvider({
      name: "test",
      version: "1.0.0",
      schema: { name: optional, text: optional },
      configure({ config, error }) {
        seen.configured.push(config.name);
        onConfigure?.(config.name);
        if (config.text === "bad") error("Bad settings", "");
        return config.name;
      },
      resources: [object],
      ephemeralResources: [defineEphemeral({ type: "test_lease", schema: {}, open: () => ({}), close: () => work(1) })],
      functions: [defineFunction({ name: "word", parameters: [], returns: types.string, call: () => "word" })],
    });
    seen.peak = Math.max(seen.peak, ++seen.live);
    await sleep(30);
    const close = async () => {
      isClosed = true;
      await sleep(10);
      seen.live--;
    };
    return Object.assign(await createProvider(definition)(), { close });
  };
  return { seen, providers: { get: () => start } };
}

/** Run an operation on the simulated clock. */
async function run(operation, files, { dialect = tofu, onConfigure, ...options } = {}) {
  const { seen, providers } = createProcesses(onConfigure);
  const context = { ...(await contextFor(files, new TestCloud(), dialect)), providers, parallelism: 4, ...options };
  const startedAt = Date.now();
  let isDone = false;
  const result = operation(context).finally(() => {
    isDone = true;
  });
  while (!isDone) {
    vi.advanceTimersToNextTimer();
    // Limiters yield to the event loop, and the clock must not jump to a distant timer meanwhile.
    for (let turn = 0; turn < 6; turn++) await nextTurn();
  }
  return { ...(await result), ...seen, ms: Date.now() - startedAt };
}

const planning = (request) => (context) => plan(context, { ...planRequest, ...request });

/** Plan with and without the gate, and expect the same result. */
async function compare(files, request, options) {
  const gated = await run(planning(request), files, options);
  const spy = vi.spyOn(ProviderGate, "for").mockReturnValue(undefined);
  const free = await run(planning(request), files, options).finally(() => spy.mockRestore());
  const outcome = ({ value, diagnostics, configured }) => [
    formatPlan(value),
    formatDiagnostics(diagnostics).split("\n").sort(),
    configured.toSorted(),
  ];
  expect(outcome(gated)).toEqual(outcome(free));
  expect(gated).toMatchObject({ live: 0, usedAfterClose: false, configured: [...new Set(gated.configured)] });
  return { ...gated, slowdown: gated.ms / free.ms };
}

const times = (count, text) => Array.from({ length: count }, (_, index) => text(index)).join("\n");
const alias = (name, more = "") => `provider "test" {\nalias = "${name}"\nname = "${name}"\n${more}\n}\n`;
const object = (name, provider, more = "") =>
  `resource "test_object" "${name}" {\nprovider = test.${provider}\n${more}\n}\n`;
const after = (...names) => `depends_on = [${names.map((name) => `test_object.${name}`)}]`;
const single = (name, more) => alias(name) + object(name, name, more);
const required = 'terraform {\nrequired_providers {\ntest = { source = "hashicorp/test" }\n}\n}\n';
const flat = times(24, (i) => single(`a${i}`));
const account = `${required}
  variable "hub" {}
  resource "test_object" "own" {}
  resource "test_object" "link" { text = "to \${var.hub}" }
  resource "test_object" "route" { text = test_object.link.text }`;
const call = (i) =>
  `module "m${i}" {\nsource = "./m"\nproviders = { test = test.s${i} }\nhub = test_object.hub.text\n}`;
const accounts = (count, settings) => times(count, (i) => alias(`s${i}`, settings) + call(i));
const hub = single("hub", 'text = "hub"');

async function replan(source, options) {
  const files = { "main.tf": source, "m/main.tf": account };
  const create = async (context) => apply(context, { plan: (await planning()(context)).value, variables: new Map() });
  const { state } = await run(create, files);
  const result = await compare(files, { priorState: state }, options);
  expect(result.diagnostics).toEqual([]);
  return result;
}

it("validates all configurations with one process", async () => {
  expect(await run(validate, { "main.tf": flat })).toMatchObject({ peak: 1, diagnostics: [] });
});

// Files share their worker, so a timer that another file has left could move the simulated clock once.
describe("a plan runs at most twice as many providers as operations", { retry: 1 }, () => {
  const pair = (i) =>
    single(`a${i}`) +
    single(`b${i}`, after(`a${i}`)) +
    object(`c${i}`, `a${i}`, after(`b${i}`)) +
    object(`d${i}`, `b${i}`, after(`c${i}`));
  it.each(
    Object.entries({
      "independent aliases": flat,
      "accounts behind a hub": hub + accounts(20),
      "accounts that are configured from the hub": hub + accounts(20, "text = test_object.hub.text"),
      "a hub that also waits for each account":
        hub + times(20, (i) => object(`h${i}`, "hub", `depends_on = [module.m${i}]`)) + accounts(20),
      "other work beside a slow hub": single("hub", 'text = "slow"') + flat + accounts(7),
      "a chain of aliases": times(20, (i) => single(`a${i}`, i < 19 ? after(`a${i + 1}`) : "")),
      "pairs that wait for each other": times(12, pair),
    }),
  )("and keeps them busy: %s", async (_, source) => {
    const { peak, slowdown } = await replan(source);
    expect(peak).toBeLessThanOrEqual(8);
    expect(slowdown).toBeLessThanOrEqual(1.1);
  });

  it("with a parallelism of 1", async () => {
    expect((await replan(hub + accounts(6), { parallelism: 1 })).peak).toBe(2);
  });

  it("while all wait for a slow hub", async () => {
    expect((await replan(single("hub", 'text = "slow"') + accounts(20))).peak).toBeLessThanOrEqual(8);
  });

  it("if they reject their settings", async () => {
    const source = times(20, (i) => alias(`a${i}`, 'text = "bad"') + object(`a${i}`, `a${i}`));
    expect(await compare({ "main.tf": source })).toMatchObject({ peak: 8, diagnostics: { length: 20 } });
  });

  it("unless each waits for all the others", async () => {
    const names = Array.from({ length: 24 }, (_, i) => `a${i}`);
    expect((await replan(flat + times(24, (i) => object(`b${i}`, `a${i}`, after(...names))))).peak).toBe(24);
  });
});

it("starts no waiting provider after an interrupt", async () => {
  const interrupt = new AbortController();
  const options = { signal: interrupt.signal, onConfigure: () => interrupt.abort() };
  const { configured, live, value } = await run(planning(), { "main.tf": flat }, options);
  expect(configured.length).toBeLessThanOrEqual(8);
  expect({ live, errored: value.errored }).toEqual({ live: 0, errored: true });
});

/** Each block refers only to earlier ones, so there is no cycle. */
function randomConfig(below, dialect) {
  const providers = ["p0"];
  const blocks = [required, alias("p0"), object("r0", "p0")];
  const anyProvider = () => providers[below(providers.length)];
  for (let i = 1; i < 30; i++) {
    const rare = ['"bad"', "provider::test::word()"];
    const text = () => `text = ${rare[below(25)] ?? (below(3) === 0 ? `test_object.r${below(i)}.text` : '"x"')}`;
    const isNew = i % 3 === 0;
    if (isNew) {
      const repeats = dialect === tofu && below(6) === 0;
      blocks.push(alias(`p${i}`, repeats ? 'for_each = toset(["k"])' : text()));
      providers.push(repeats ? `p${i}["k"]` : `p${i}`);
    }
    const waits = below(2) === 0 ? after(`r${below(i)}`) : "";
    blocks.push(object(`r${i}`, isNew ? providers.at(-1) : anyProvider(), `${text()}\n${waits}`));
    if (below(8) === 0) blocks.push(`import {\nto = test_object.r${i}\nid = "x"\n}`);
    if (below(12) === 0) blocks.push(`ephemeral "test_lease" "l${i}" { provider = test.${anyProvider()} }`);
  }
  return blocks.join("\n");
}

it.each(Array.from({ length: 24 }, (_, seed) => seed))(
  "neither stalls nor restarts in random graph %i",
  { tags: ["long"] },
  async (seed) => {
    const dialect = seed % 2 === 0 ? tofu : terraform;
    const files = { "main.tf": randomConfig(createRandom(seed).below, dialect) };
    const { configured } = await compare(files, {}, { dialect, parallelism: 1 + (seed % 3) });
    expect(configured).toContain("p0");
  },
);
