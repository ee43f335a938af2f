import { nullValue, string, unknownValue } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { runAltered } from "../testing/altered-provider.js";
import { TestCloud } from "../testing/test-provider.js";
import { valueOfData } from "../testing/value-of-data.js";

const { tofu, "terraform-1.15": terraform } = dialects;
const object = (value) => `resource "test_object" "a" {\nname = "a"\nvalue = ${value}\n}`;
const named = (name) => valueOfData({ name });
const attributes = new Map([["name", { type: string, requiredForImport: true }]]);
const withIdentity = (version) => () => ({ identities: new Map([["test_object", { version, attributes }]]) });
const storedIn = ({ resources }) => resources.get("test_object.a").instances.get(undefined).current;

async function create(newIdentity, options?) {
  const alter = { schemas: withIdentity(1), applyResourceChange: () => ({ newIdentity }) };
  return runAltered({ after: object(1), alter, dialect: terraform, ...options });
}

describe("the identity of a new object", () => {
  it.each([
    ["is stored", named("a"), '{"name":"a"}', []],
    ["is left out if it is null", nullValue(named("a").type), undefined, []],
    ["must be known", named(unknownValue(string)), undefined, ["Provider produced invalid identity"]],
  ])("%s", async (_, identity, json, want) => {
    const { state, summaries } = await create(identity);
    expect([storedIn(state).identityJson, summaries]).toEqual([json, want]);
  });

  it("is ignored if the schema has none", async () => {
    const alter = { applyResourceChange: () => ({ newIdentity: named("a") }) };
    const { state } = await runAltered({ after: object(1), alter, dialect: terraform });
    expect(storedIn(state).identityJson).toBeUndefined();
  });
});

describe("a stored identity", () => {
  /** Run with the identity `a` stored in version 1. `sent` has the identities of the requests. */
  async function rerun({ after = object(2), version = 1, stored, dialect = terraform }) {
    const cloud = new TestCloud();
    const { state: priorState } = await create(named("a"), { cloud, dialect });
    Object.assign(storedIn(priorState), stored);
    const sent = {};
    const passing = (asked, answered) => (_, request) => {
      sent[asked] = request[asked];
      return { [answered]: request[asked] };
    };
    const alter = {
      schemas: withIdentity(version),
      upgradeResourceIdentity: () => ({ upgradedIdentity: named("upgraded"), diagnostics: [] }),
      readResource: passing("currentIdentity", "newIdentity"),
      planResourceChange: passing("priorIdentity", "plannedIdentity"),
      applyResourceChange: passing("plannedIdentity", "newIdentity"),
    };
    return { sent, ...(await runAltered({ after, alter, cloud, dialect, priorState })) };
  }

  it.each([
    [1, "a"],
    [2, "upgraded"],
  ])("reaches a provider with version %i as %s", async (version, name) => {
    const { sent, plan, state } = await rerun({ version });
    const identity = named(name);
    expect(sent).toEqual({ currentIdentity: identity, priorIdentity: identity, plannedIdentity: identity });
    expect(plan.changes[0].change).toMatchObject({ beforeIdentity: identity, afterIdentity: identity });
    expect(storedIn(state)).toMatchObject({ identityJson: `{"name":"${name}"}`, identitySchemaVersion: version });
  });

  it("is part of the plan of a destruction", async () => {
    expect((await rerun({ after: "" })).plan.changes[0].change.beforeIdentity).toEqual(named("a"));
  });

  it("of a later version is refused", async () => {
    expect((await rerun({ version: 0 })).summaries).toEqual(["Resource instance managed by newer provider version"]);
  });

  it.each([
    [terraform, 1],
    [tofu, 0],
  ])("that does not fit its schema is an error only in Terraform: %#", async (dialect, count) => {
    expect((await rerun({ stored: { identityJson: '{"name":[]}' }, dialect })).errors).toHaveLength(count);
  });
});
