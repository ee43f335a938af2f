// @module-tag long
import { attr, block, defineDataSource, defineProvider, defineResource, types } from "@landform/provider-sdk";
import { memoryBackend, open } from "landform";
import { describe, expect, it } from "vitest";

const text = attr.string({ optional: true });
const tags = attr.map(types.string, { optional: true });

/** Treats tags as the AWS provider does. `cloud` has the objects by name. */
function demoProvider(cloud) {
  const store = ({ planned }) => {
    cloud[planned.name] = { ...planned, region: null };
    return cloud[planned.name];
  };
  const thing = defineResource({
    type: "demo_thing",
    schema: {
      name: attr.string({ required: true }),
      image: attr.string({ optional: true, onChange: "replace" }),
      region: attr.string({ computed: true }),
      note: text,
      password: attr.string({ optional: true, sensitive: true }),
      zones: attr.set(types.string, { optional: true }),
      tags,
      tags_all: attr.map(types.string, { computed: true }),
      spec: block.list({ replicas: text, image: text }),
      rule: block.set({ port: attr.integer({ optional: true }), note: text, from: text }),
    },
    plan: ({ planned, client }) => ({ ...planned, tags_all: { ...client, ...planned.tags } }),
    create: store,
    update: store,
    read({ prior, client }) {
      const found = cloud[prior.name];
      const own = Object.entries(found?.tags_all ?? {}).filter(([key, value]) => client[key] !== value);
      return found && { ...found, tags: own.length === 0 ? null : Object.fromEntries(own) };
    },
    delete() {},
  });
  const policy = defineDataSource({
    type: "demo_policy",
    schema: { action: text, json: attr.string({ computed: true }) },
    read: ({ config }) => ({ ...config, json: JSON.stringify([config.action]) }),
  });
  return defineProvider({
    name: "demo",
    version: "1.0.0",
    schema: { default_tags: block.list({ tags }) },
    configure: ({ config }) => config.default_tags[0].tags,
    resources: [thing],
    dataSources: [policy],
  });
}

const required = 'terraform {\nrequired_providers {\ndemo = { source = "example.com/a/demo" }\n}\n}';
const files = {
  "versions.tf": required,
  "variables.tf": ["team", "replicas", "days", "password", "defaults"]
    .map((name) => `variable "${name}" {}`)
    .join("\n"),
  "terraform.tfvars": 'team = "red"\nreplicas = 2\ndays = 1\npassword = "first-secret"\ndefaults = { Owner = "ann" }',
  "main.tf": `provider "demo" {
  default_tags { tags = var.defaults }
}
locals {
  tags = {
    Team = var.team
  }
}
resource "demo_thing" "web" {
  name = "web"
  image = "one"
  tags = local.tags
  password = var.password
  spec {
    replicas = var.replicas
    image = "registry.example.com/shop/services/frontend/web:1.2"
  }
}
resource "demo_thing" "queue" {
  name = "queue"
  note = var.days * 86400
  zones = ["a"]
  tags = merge(local.tags, { Kind = "queue" })
  rule {
    port = 80
    note = "http"
  }
}
module "store" {
  source = "./store"
  size = 10
  tags = local.tags
}`,
  "policy.tf": `data "demo_policy" "logs" {
  action = "logs:Get"
}
resource "terraform_data" "role" { input = data.demo_policy.logs.json }`,
  "store/versions.tf": required,
  "store/main.tf": `variable "size" {}
variable "tags" {}
variable "more_tags" { default = {} }
resource "demo_thing" "disk" {
  count = 2
  name = "disk\${count.index}"
  note = jsonencode({ size = var.size, kind = "ssd" })
  tags = merge(var.tags, var.more_tags)
}`,
};

/** The plan after the files have had `edits` (old text to new text), and `outside` has changed the cloud. */
async function planAfter(edits, outside = (_cloud) => {}) {
  const cloud = {};
  const options = { backend: memoryBackend(), providers: { "example.com/a/demo": demoProvider(cloud) } };
  await (await open({ files, ...options })).apply();
  outside(cloud);
  const edit = (source) => Object.entries(edits).reduce((result, [old, next]) => result.replace(old, next), source);
  const edited = Object.fromEntries(Object.entries(files).map(([name, source]) => [name, edit(source)]));
  return (await open({ files: edited, ...options })).plan();
}

async function summaryAfter(...change) {
  return (await (await planAfter(...change)).summaryText()).split("\n").slice(3).join("\n");
}

const scaleUp = (cloud) => Object.assign(cloud.web.spec[0], { replicas: "5" });

describe("an update stands below what causes it", () => {
  it.each([
    ["a variable that reaches several blocks", { '"red"': '"blue"' }],
    ["a new entry of a local value", { "Team = var.team": "Team = var.team\nDays = var.days" }],
    ["a removed entry", { ', { Kind = "queue" }': "" }],
    ["a module's argument", { "size = 10": "size = 20" }],
    ["a computed value, and a literal", { "days = 1": "days = 2", "web:1.2": "web:1.3" }],
    ["elements of sets", { '["a"]': '["a", "b"]', "port = 80": "port = 81" }],
    ["a secret", { "first-secret": "second-secret" }],
    ["other default tags, which are no drift", { '"ann"': '"bob"' }],
  ])("%s", async (_, edits) => {
    expect(await summaryAfter(edits)).toMatchSnapshot();
  });
});

describe("a change says that it undoes an outside change", () => {
  it.each([
    ["before other updates", { "size = 10": "size = 20" }, scaleUp],
    ["apart from what the code changes in that object", { "web:1.2": "web:1.3" }, scaleUp],
    ["or overwrites it, if the code changes that value", { "replicas = 2": "replicas = 3" }, scaleUp],
    [
      "for one instance of a block",
      { "size = 10": "size = 20" },
      (cloud) => Object.assign(cloud.disk1.tags_all, { By: "me" }),
    ],
    [
      "without the elements that only lose an empty value",
      {},
      (cloud) =>
        Object.assign(cloud.queue, {
          rule: [
            { port: 80, note: "http", from: "" },
            { port: 22, note: "ssh", from: "" },
          ],
        }),
    ],
    ["by a replacement", {}, (cloud) => Object.assign(cloud.web, { image: "two" })],
    ["by a creation", {}, (cloud) => delete cloud.queue],
    ["of a secret", {}, (cloud) => Object.assign(cloud.web, { password: "third-secret" })],
    [
      "but not for what a provider fills in",
      { "replicas = 2": "replicas = 3" },
      (cloud) => Object.assign(cloud.web, { region: "north" }),
    ],
  ])("%s", async (_, edits, outside) => {
    expect(await summaryAfter(edits, outside)).toMatchSnapshot();
  });
});

it("has the same causes in Markdown and on the page, and no secret", async () => {
  const plan = await planAfter({ '"red"': '"blue"', "first-secret": "second-secret" }, scaleUp);
  const [markdown, page] = [await plan.markdown(), await plan.html()];
  expect(markdown.slice(0, markdown.indexOf("<details>"))).toMatchSnapshot();
  const { changes } = JSON.parse(/id="data"[^>]*>(.*?)<\/script>/s.exec(page)[1]);
  expect(changes.map(({ address, heading, outside, hint }) => [address, heading ?? outside, hint])).toMatchSnapshot();
  expect(markdown + page).not.toMatch(/(first|second)-secret/);
});

it("follows a data source to the argument that has the new value", async () => {
  const summary = await summaryAfter({ "logs:Get": "logs:Put" });
  expect(summary.match(/policy\.tf.*/g)).toEqual([
    "policy.tf:2  data.demo_policy.logs.json (a cause if this changed since the last apply)",
  ]);
});

it("names an inserted block, and not the first of its type", async () => {
  const summary = await summaryAfter({ 'note = "http"\n  }': 'note = "http"\n  }\n  rule {\nport = 443\n}' });
  expect(summary.match(/main\.tf:\d+/g)).toEqual(["main.tf:28"]);
});
