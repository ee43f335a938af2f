import { spawnSync } from "node:child_process";
import process from "node:process";
import { attr, defineDataSource, defineProvider, defineResource, types } from "@landform/provider-sdk";
import { acceptanceTest } from "landform/provider-sdk/acceptance";
import { describe, expect, it } from "vitest";

const haveTerraform =
  spawnSync("terraform", ["version"], { env: { ...process.env, CHECKPOINT_DISABLE: "1" } }).status === 0;
const metaSchema = { module_name: attr.string({ optional: true }) };

/** `read` replaces the hook that reads from `stored`. */
function counters(read) {
  const stored = new Map();
  const counter = defineResource({
    type: "acme_counter",
    schema: {
      id: attr.string({ required: true, onChange: "replace" }),
      value: attr.int64({ optional: true }),
      range: attr.tuple([types.string, types.int64], { optional: true }),
      creator: attr.string({ computed: true, useStateForUnknown: true }),
    },
    create: ({ planned, providerMeta }) =>
      stored.set(planned.id, { ...planned, creator: providerMeta(metaSchema)?.module_name ?? null }).get(planned.id),
    read: read ?? (({ prior }) => stored.get(prior.id)),
    delete: ({ prior }) => void stored.delete(prior.id),
    import: ({ id }) => ({ id }),
  });
  const caller = defineDataSource({
    type: "acme_caller",
    schema: { name: attr.string({ computed: true }) },
    read: ({ providerMeta }) => ({ name: providerMeta(metaSchema)?.module_name ?? "nobody" }),
  });
  const provider = defineProvider({
    name: "acme",
    version: "1.0.0",
    metaSchema,
    resources: [counter],
    dataSources: [caller],
  });
  return { stored, counter, caller, providers: { "example.com/test/acme": provider } };
}

const config = (body = "value = 1") => `resource "acme_counter" "a" {\nid = "a"\n${body}\n}\n`;

describe.each([{ program: "" }, { program: "terraform" }])("with the program $program", ({ program }) => {
  it.skipIf(program !== "" && !haveTerraform)("runs every kind of step (needs terraform)", async () => {
    const { stored, counter, caller, providers } = counters();
    const big = 2n ** 63n - 1n;
    const seen = {};
    await acceptanceTest({
      providers,
      program,
      steps: [
        {
          config: {
            "main.tf": `
              terraform {
                provider_meta "acme" { module_name = "root" }
              }
              variable "big" {}
              module "m" { source = "./m" }
              output "value" { value = acme_counter.a.value }
              ${config('value = var.big\nrange = ["x", var.big]')}`,
            "m/main.tf": 'data "acme_caller" "a" {}',
          },
          variables: { big },
          checkPlan: (plan) => Object.assign(seen, { actions: plan.actions, change: plan.change("acme_counter.a") }),
          checkState: (state) =>
            Object.assign(seen, {
              counter: state.get(counter, "a"),
              caller: state.get(caller, "module.m.data.acme_caller.a"),
              outputs: state.outputs,
            }),
        },
        { import: "acme_counter.a" },
        { config: config('range = ["x", 1.5]'), variables: {}, expectError: /1\.5/ },
      ],
      checkDestroy: (state) =>
        Object.assign(seen, { last: state.attributes("acme_counter.a").value, left: stored.size }),
    });
    expect(seen).toMatchObject({
      actions: { "acme_counter.a": "create" },
      change: { before: null, after: { value: big }, afterUnknown: { creator: true } },
      counter: { id: "a", value: big, range: ["x", big], creator: "root" },
      caller: { name: "nobody" },
      outputs: { value: big },
      last: big,
      left: 0,
    });
  });
});

it.each([
  {
    read: ({ prior }) => ({ ...prior, value: 2n }),
    steps: [{ config: config() }],
    want: /^Step 1 of 1 failed: The plan after applying is not empty:.*value += 2 -> 1/s,
  },
  {
    read: ({ prior }) => prior,
    steps: [{ config: config() }, { import: "acme_counter.a", ignore: ["value"] }, { import: "acme_counter.a" }],
    want: /^Step 3 of 3 failed: .*\n {2}value: applied 1, imported null\n/,
  },
  { steps: [{ config: config(), expectError: "boom" }], want: /with boom, but there was none/ },
  { steps: [{ config: config() }, { config: "{", expectError: "boom" }], want: /^Step 2 of 2 failed: .*boom, but got/ },
  { steps: [{ config: config(), expectNonEmptyPlan: true }], want: /is empty, but/ },
  { steps: [{ config: config(), planOnly: true }], want: /The plan is not empty/ },
  { steps: [{ config: config(), checkState: (state) => state.attributes("a.b") }], want: /It has: acme_counter.a/ },
  { steps: [{ config: config(), checkstate() {} }], want: /^Step 1: There is no option "checkstate"/ },
  { steps: [{ import: "acme_counter.a" }], want: /no acme_counter.a|No step so far/ },
])("fails with $want, and leaves no object", async ({ read, steps, want }) => {
  const { stored, providers } = counters(read);
  await expect(acceptanceTest({ providers, steps })).rejects.toThrow(want);
  expect(stored.size).toBe(0);
});
