import { isWhollyKnown } from "@landform/cty";
import { formatCondition } from "@landform/plan";
import { emptyState, unconfirmedObjects } from "@landform/state";
import { expect, test } from "vitest";
import { apply } from "../../operations/apply.js";
import { plan } from "../../operations/plan.js";
import { contextFor, formatState, planRequest } from "../../testing/engine-fixture.js";
import { TestCloud, testProvider } from "../../testing/test-provider.js";

const site = (version) => `
  resource "test_object" "site" {
    name  = "site"
    value = { version = ${version}, region = "north" }
  }
  provider "test" {
    alias  = "far"
    region = test_object.site.result.region
  }
`;
const network = (rest = "") => `
  resource "test_object" "network" {
    provider = test.far
    name     = "network"
    ${rest}
  }
`;
const note = `
  resource "test_object" "note" {
    name  = "note"
    fixed = test_object.network.id
  }
`;

/** The test provider, which looks in an empty cloud while its region is unknown. */
function lostProvider(cloud) {
  return async () => {
    const [real, empty] = await Promise.all([testProvider(cloud)(), testProvider(new TestCloud())()]);
    let current = real;
    const configure = (request) => {
      current = isWhollyKnown(request.config) ? real : empty;
      return current.configure(request);
    };
    return new Proxy(real, {
      get(_, name) {
        if (name === "configure") return configure;
        return typeof current[name] === "function" ? current[name].bind(current) : current[name];
      },
    });
  };
}

async function change(before, after, { mode = "normal", between = () => {}, records } = {}) {
  const cloud = new TestCloud();
  const saved = [];
  const run = async (source, priorState, mode) => {
    const context = {
      ...(await contextFor({ "main.tf": source }, cloud)),
      providers: { get: () => lostProvider(cloud) },
    };
    const { value } = await plan(context, { ...planRequest, priorState, mode });
    cloud.log.length = 0;
    const onStart = (state) => void saved.push(formatState(state));
    return { planned: value, ...(await apply(context, { plan: value, variables: new Map(), onStart })) };
  };
  const first = await run(site(1) + before, emptyState, "normal");
  between(cloud);
  const { planned, state, diagnostics } = await run(after, { ...first.state, ...(records && { records }) }, mode);
  expect(saved.at(-1)).toContain("test_object.net");
  return {
    log: cloud.log.filter((line) => !line.startsWith("configure")).join(", "),
    errors: diagnostics.map(({ summary }) => summary),
    network: /test_object\.network .*"id":"(\w+)"/.exec(formatState(state))?.[1],
    listed: [...unconfirmedObjects(state).keys()],
    conditions: planned.changes.flatMap((each) => formatCondition(each) ?? []),
  };
}

const vanish = (cloud) => cloud.objects.delete("id2");
const exists = ["Object still exists"];
const renamedSite = site(2).replaceAll('"site" {', '"other" {').replace("test_object.site", "test_object.other");

test.for([
  ["is kept", network(), {}, { log: "update site", network: "id2", conditions: ["only if it is really gone"] }],
  [
    "is created if it is really gone",
    network(),
    { between: vanish },
    { log: "update site, create network", network: "id3" },
  ],
  ["is not changed beyond the plan", network("value = 2"), {}, { log: "update site", network: "id2", errors: exists }],
  [
    "is not replaced beyond the plan",
    network('fixed = "x"'),
    {},
    { log: "update site", network: "id2", errors: exists },
  ],
  ["stays if its block is gone", "", {}, { log: "update site", network: "id2", errors: exists }],
  ["is forgotten if it is gone, as is its block", "", { between: vanish }, { log: "update site", network: undefined }],
  [
    "stays if the settings never become known",
    network(),
    { between: (cloud) => cloud.failing.add("update site") },
    { log: "update site", network: "id2", errors: ["Update failed"] },
  ],
  [
    "is destroyed with the rest",
    network(),
    { mode: "destroy" },
    { log: "destroy network, destroy site", network: undefined },
  ],
  [
    "is not destroyed twice",
    network(),
    { mode: "destroy", between: vanish },
    { log: "destroy site", network: undefined },
  ],
])("an object that a provider with unknown settings has missed %s", async ([, after, options, expected]) => {
  expect(await change(network(), site(2) + after, options)).toMatchObject({ errors: [], ...expected });
});

test.for([
  ["network", network()],
  ["net", `${network().replace('"network" {', '"net" {')}moved {\nfrom = test_object.network\nto = test_object.net\n}`],
])("an unconfirmed object that such a provider has missed stays listed as %s", async ([name, source]) => {
  const records = new Map([["test_object.network", [{ kind: "unconfirmed", cause: "ignoredUpdate", attributes: [] }]]]);
  const between = (cloud) => cloud.failing.add("update site");
  expect((await change(network(), site(2) + source, { records, between })).listed).toEqual([`test_object.${name}`]);
});

test("a refresh keeps the object while the settings are unknown", async () => {
  const result = await change(network(), renamedSite + network(), { mode: "refresh-only" });
  expect(result).toMatchObject({ log: "", errors: [], network: "id2" });
});

test("a destroy stops if the settings stay unknown", async () => {
  const result = await change(network(), renamedSite + network(), { mode: "destroy" });
  expect(result).toMatchObject({ log: "", errors: ["Cannot tell whether the object exists"], network: "id2" });
});

test.for([
  ["kept with it", {}, "update site"],
  ["replaced if it is gone", { between: vanish }, "update site, destroy note, create network, create note"],
])("what takes the object's ID is %s", async ([, options, log]) => {
  expect(await change(network() + note, site(2) + network() + note, options)).toMatchObject({ log, errors: [] });
});

test.for([
  ["overwrites", [], { errors: [], network: "id3" }],
  ["refuses", ["create id2"], { errors: ["Object still exists", "Creation failed"], network: "id2" }],
])("creates an object whose ID is its name as planned, on a service that %s", async ([, failing, expected]) => {
  const named = (rest) => network(rest).replace('= "network"', '= "id2"');
  const between = (cloud) => failing.map((each) => cloud.failing.add(each));
  const result = await change(named(""), site(2) + named('secret = "partial"'), { between });
  expect(result).toMatchObject({ log: "update site, create id2", ...expected });
});

test.for(["normal", "destroy"])("an exact %s plan forgets the object as Terraform does, and warns", async (mode) => {
  const cloud = new TestCloud();
  const contextAt = async (version) => ({
    ...(await contextFor({ "main.tf": site(version) + network() }, cloud)),
    providers: { get: () => lostProvider(cloud) },
    exact: true,
  });
  const first = await contextAt(1);
  const { state } = await apply(first, { plan: (await plan(first, planRequest)).value, variables: new Map() });
  const { value, diagnostics } = await plan(await contextAt(2), { ...planRequest, priorState: state, mode });
  expect(diagnostics).toMatchObject([{ severity: "warning", summary: "Objects may still exist" }]);
  expect(value.doubtedObjects).toBeUndefined();
  expect(formatState(value.priorState)).not.toContain("test_object.network");
});
