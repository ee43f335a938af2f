// @module-tag long
import { expect, it, onTestFinished } from "vitest";
import { temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { loadLandform } from "../../support/in-process.mjs";

/** Objects that live on the server of their provider's `host`. */
function hostedProvider({ attr, defineProvider, isUnknown, withClient }, log) {
  const objects = new Set();
  const note = (action, { name }, { host }) => log.push(`${action} ${name} on ${host}`);
  const item = withClient().defineResource({
    type: "hosted_item",
    schema: { name: attr.string({ required: true, onChange: "replace" }), address: attr.string({ computed: true }) },
    create({ planned, client }) {
      note("create", planned, client);
      objects.add(`${planned.name} ${client.host}`);
      return { ...planned, address: `${planned.name}.test` };
    },
    read: ({ prior, client }) => (objects.has(`${prior.name} ${client.host}`) ? prior : undefined),
    delete({ prior, client }) {
      note("destroy", prior, client);
      objects.delete(`${prior.name} ${client.host}`);
    },
  });
  return defineProvider({
    name: "hosted",
    version: "1.0.0",
    schema: { host: attr.string({ required: true }) },
    configure: ({ config }) => ({ host: isUnknown(config.host) ? "an unknown host" : config.host }),
    resources: [item],
  });
}

const providers = `
required_providers {
  hosted = { source = "hashicorp/hosted" }
}
provider "hosted" "cloud" {
  config { host = "cloud" }
}
provider "hosted" "cluster" {
  config { host = component.cluster.address }
}`;
const uses = (provider) => `source = "./item"\nproviders = { hosted = provider.hosted.${provider} }`;
const component = (label, name, provider) =>
  `component "${label}" {\n${uses(provider)}\ninputs = { name = "${name}" }\n}`;

async function deployment() {
  const log = [];
  const landform = await loadLandform((sdk) => hostedProvider(sdk, log));
  const directory = temporaryDirectory(
    {
      "landform.roots.hcl": 'root "shop" { backend = "local" }',
      "shop/main.tfdeploy.hcl": 'deployment "main" { inputs = {} }',
      "shop/item/main.tf": `variable "name" {}
        resource "hosted_item" "this" { name = var.name }
        output "address" { value = hosted_item.this.address }`,
    },
    onTestFinished,
  );
  /** Runs the commands on a Stack of these blocks, and returns what they have changed. */
  return async (blocks, ...lines) => {
    writeFiles(directory, { "shop/main.tfcomponent.hcl": [providers, ...blocks].join("\n") });
    for (const line of ["init", ...lines]) {
      const { code, stderr } = await landform(["-root=shop@main", ...line.split(" ")], directory, { HOME: directory });
      expect(code, stderr).toBe(0);
    }
    return log.splice(0);
  };
}

const cluster = component("cluster", "kube", "cloud");
const app = component("app", "web", "cluster");

it("configures a provider from a component, in a later round", async () => {
  const run = await deployment();
  expect(await run([cluster, app], "apply -auto-approve")).toEqual(["create kube on cloud", "create web on kube.test"]);
  const stack = [component("cluster", "nomad", "cloud"), app];
  expect(await run(stack, "apply -auto-approve")).toEqual([
    "destroy kube on cloud",
    "create nomad on cloud",
    "create web on nomad.test",
  ]);
  expect(await run(stack, "plan -destroy -out=saved", "apply saved")).toEqual([
    "destroy web on nomad.test",
    "destroy nomad on cloud",
  ]);
});

it("destroys a removed instance after its former dependents, in a saved plan", async () => {
  const run = await deployment();
  const databases = (keys) =>
    `component "db" {\n${uses("cloud")}\nfor_each = toset(${keys})\ninputs = { name = each.key }\n}`;
  const user = (key) => component("user", `user of \${component.db["${key}"].address}`, "cloud");
  await run([cluster, databases('["old", "new"]'), user("old")], "apply -auto-approve");
  const removed = `removed {\nfrom = component.db["old"]\n${uses("cloud")}\n}`;
  expect(await run([cluster, databases('["new"]'), user("new"), removed], "plan -out=saved", "apply saved")).toEqual([
    "destroy user of old.test on cloud",
    "create user of new.test on cloud",
    "destroy old on cloud",
  ]);
});
