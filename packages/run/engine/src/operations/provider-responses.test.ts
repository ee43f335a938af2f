import { objectValue, stringValue } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { attr, createProvider, defineProvider, defineResource } from "@landform/provider-sdk";
import { expect, it } from "vitest";
import { applied, contextFor, formatState, planRequest } from "../testing/engine-fixture.js";
import { TestCloud, testProvider } from "../testing/test-provider.js";
import { apply } from "./apply.js";
import { plan } from "./plan.js";

const object = 'resource "test_object" "a" { name = "stored" }';

it.each([
  ["terraform", "stored"],
  ["terraform-1.15", "refreshed"],
  ["tofu", "refreshed"],
])("%s plans to destroy an orphan as it is %s", async (name, want) => {
  const [cloud, dialect] = [new TestCloud(), dialects[name]];
  const { state: priorState } = await applied({ "main.tf": object }, { cloud, dialect });
  cloud.objects.get("id1").name = "refreshed";
  const { value } = await plan(await contextFor({ "main.tf": "" }, cloud, dialect), { ...planRequest, priorState });
  expect(value.changes[0].change.before.raw.get("name")).toEqual(stringValue(want));
});

it.each([
  ["terraform", "Provider returned invalid value"],
  ["terraform-1.15", "Provider returned invalid value"],
  ["tofu", "Invalid provider response"],
])("%s rejects a write-only value in a moved object", async (name, summary) => {
  const [cloud, dialect] = [new TestCloud(), dialects[name]];
  const { state: priorState } = await applied({ "main.tf": object }, { cloud, dialect });
  const vault = defineResource({
    type: "test_vault",
    schema: { key: attr.string({ optional: true, writeOnly: true }) },
    create: ({ planned }) => planned,
    read: ({ prior }) => prior,
    delete: () => undefined,
  });
  const provider = await createProvider(defineProvider({ name: "test", version: "1.0.0", resources: [vault] }))();
  provider.moveResourceState = async () => ({
    targetState: objectValue({ key: stringValue("leaked") }),
    targetPrivate: new Uint8Array(),
    diagnostics: [],
  });
  const main = 'resource "test_vault" "a" {}\nmoved {\nfrom = test_object.a\nto = test_vault.a\n}';
  const context = {
    ...(await contextFor({ "main.tf": main }, cloud, dialect)),
    providers: { get: () => async () => provider },
  };
  const { diagnostics } = await plan(context, { ...planRequest, priorState });
  expect(diagnostics[0]).toMatchObject({ severity: "error", summary });
  expect(JSON.stringify(diagnostics)).not.toContain("leaked");
});

it("keeps an object in the state if its destruction fails and returns null", async () => {
  const cloud = new TestCloud();
  const { state: priorState } = await applied(object, { cloud });
  const provider = await testProvider(cloud)();
  provider.applyResourceChange = async ({ plannedState }) => ({
    newState: plannedState,
    private: new Uint8Array(),
    diagnostics: [{ severity: "error", summary: "Access denied", detail: "" }],
  });
  const context = await contextFor({ "main.tf": "" }, cloud);
  const { value } = await plan(context, { ...planRequest, priorState });
  const failing = { ...context, providers: { get: () => async () => provider } };
  const { state, diagnostics } = await apply(failing, { plan: value, variables: new Map() });
  expect(diagnostics).toMatchObject([{ summary: "Access denied" }]);
  expect(formatState(state)).toBe(formatState(priorState));
});
