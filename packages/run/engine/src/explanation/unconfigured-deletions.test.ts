import { formatAbsProviderConfig, formatAbsResourceInstance } from "@landform/addrs";
import { expect, it } from "vitest";
import { loadFiles, tofu } from "../testing/engine-fixture.js";
import { unconfiguredDeletions, unconfiguredDeletionWarning } from "./unconfigured-deletions.js";

function change(text, { action = "delete", mode = "managed", providerModule = [] } = {}) {
  const [type, name] = text.split(".");
  const provider = { hostname: tofu.registryHost, namespace: "hashicorp", type: type.split("_")[0] };
  return {
    address: { module: [], resource: { mode, type, name }, key: undefined },
    provider: { module: providerModule, provider },
    change: { action },
  };
}

async function deletionsIn({ main = "", child = "", changes = [change("db_role.a")], drift = [] }) {
  const config = await loadFiles({ "main.tf": `${main}\nmodule "m" { source = "./m" }`, "m/main.tf": child });
  return unconfiguredDeletions({ changes, drift }, { config, dialect: tofu });
}

const aliased = 'provider "db" { alias = "far" }\n';

it.each([
  ["a deletion whose provider has left no trace", {}, ["db_role.a"]],
  ["an object that seems to have vanished", { changes: [], drift: [change("db_role.a")] }, ["db_role.a"]],
  ["only another provider is in use", { main: 'provider "vm" {}\nresource "vm_disk" "b" {}' }, ["db_role.a"]],
  ["only an alias is in use", { main: `${aliased}resource "db_role" "b" { provider = db.far }` }, ["db_role.a"]],
  ["the provider has a block", { main: 'provider "db" {}' }, []],
  ["a resource uses the provider", { main: 'resource "db_role" "b" {}' }, []],
  ["a data source uses it", { main: 'data "db_role" "b" {}' }, []],
  ["a module inherits it", { child: 'resource "db_role" "b" {}' }, []],
  ["the object is only forgotten", { changes: [change("db_role.a", { action: "forget" })] }, []],
  ["a data source leaves the state", { changes: [change("db_role.a", { mode: "data" })] }, []],
  ["the provider belongs to a module", { changes: [change("db_role.a", { providerModule: ["m"] })] }, []],
])("finds the doubtful deletions: %s", async (_, given, want) => {
  expect((await deletionsIn(given)).flatMap(({ objects }) => objects.map(formatAbsResourceInstance))).toEqual(want);
});

it("warns once for each provider", async () => {
  const found = await deletionsIn({ changes: ["db_role.a", "vm_disk.b", "db_role.c"].map((text) => change(text)) });
  expect(found.map(({ provider, objects }) => [formatAbsProviderConfig(provider), objects.length])).toEqual([
    ['provider["registry.opentofu.org/hashicorp/db"]', 2],
    ['provider["registry.opentofu.org/hashicorp/vm"]', 1],
  ]);
  expect(unconfiguredDeletionWarning(found[1])).toMatchObject({
    severity: "warning",
    detail: expect.stringContaining('removes vm_disk.b, but the configuration has no provider "vm" block'),
  });
});
