// @module-tag long
// What `adopt` does with the facts that it has about single types, on a small imitation of the AWS provider.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { attr, defineDataSource, defineProvider, defineResource, types } from "@landform/provider-sdk";
import { describe, expect, it, onTestFinished } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { open } from "../index.js";

useOwnFolders();

const id = attr.string({ computed: true, useStateForUnknown: true });
const required = attr.string({ required: true });
const optional = attr.string({ optional: true });
const chosen = attr.string({ optional: true, computed: true, useStateForUnknown: true });
const flag = attr.bool({ optional: true });
const secret = attr.string({ optional: true, sensitive: true });
const tags = attr.map(types.string, { optional: true });

const schemas = {
  s3_object: { key: required, source: optional, etag: chosen, content_type: chosen },
  lambda_function: { function_name: required, filename: required, code_sha256: chosen, handler: optional },
  ssm_parameter: { name: required, value: secret },
  secretsmanager_secret_version: { secret_string: secret, version_stages: chosen },
  route53_zone: { name: required },
  route53_record: { zone_id: required, name: required, type: required },
  security_group: { name: required, vpc_id: optional, tags },
  instance: { name: required, iam_instance_profile: optional, network_id: optional },
  iam_instance_profile: { name: required },
  vpc_security_group_ingress_rule: { security_group_id: required },
  iam_role: { name: required, path: optional, tags },
  autoscaling_group: { desired_capacity: chosen, availability_zones: chosen, vpc_zone_identifier: chosen },
  launch_template: { default_version: chosen, image_id: optional },
  ecs_service: { cluster: required, name: required, desired_count: optional, task_definition: optional },
  db_instance: { identifier: optional, engine: optional, engine_version: chosen, auto_minor_version_upgrade: flag },
  rds_cluster: {
    cluster_identifier: optional,
    skip_final_snapshot: flag,
    force_destroy: flag,
    deletion_protection: flag,
  },
  rds_cluster_instance: { identifier: required, engine: required, cluster_identifier: required },
  elb: { instances: chosen },
  apigatewayv2_integration: {},
  apigatewayv2_route: { target: required },
  /** The table has no facts about these two. */
  blob: { name: required, content: optional, content_md5: optional, size: attr.number({ optional: true }) },
  login: {
    name: required,
    key: attr.string({ optional: true, computed: true, sensitive: true, useStateForUnknown: true }),
  },
  vpc: {},
  network: {},
};
const unlistable = ["rds_cluster_instance", "iam_instance_profile", "vpc", "network"];

/** Returns the project, and the list of the types of the objects that it has updated. */
async function accountWith(objects) {
  const updated = [];
  const resources = Object.entries(schemas).map(([kind, schema]) => {
    const all = () => objects[kind] ?? [];
    const list = { find: () => all().map((state) => ({ displayName: state.name ?? state.id, state })) };
    return defineResource({
      type: `aws_${kind}`,
      schema: { id, ...schema },
      identity: { attributes: { id: "required" } },
      create: () => expect.unreachable(),
      read: ({ prior }) => all().find((each) => each.id === prior.id),
      update: ({ planned }) => updated.push(kind) && planned,
      import: (request) => all().find((each) => each.id === (request.identity?.id ?? request.id)),
      ...(!unlistable.includes(kind) && { list }),
    });
  });
  const dataSources = ["vpc", "network"].map((kind) =>
    defineDataSource({
      type: `aws_${kind}`,
      schema: {
        id: attr.string({ optional: true, computed: true }),
        default: attr.bool({ optional: true, computed: true }),
        tags: attr.map(types.string, { optional: true, computed: true }),
      },
      read({ config }) {
        const given = Object.entries(config).filter(([, value]) => value !== null && value !== undefined);
        const found = objects[kind].filter((each) =>
          given.every(([name, value]) => JSON.stringify(each[name]) === JSON.stringify(value)),
        );
        if (found.length !== 1) throw new Error(`${found.length} objects match`);
        return found[0];
      },
    }),
  );
  const tagging = defineDataSource({
    type: "aws_resourcegroupstaggingapi_resources",
    schema: {
      region: optional,
      tag_filter: attr.list(types.object({ key: types.string, values: types.list(types.string) }), { optional: true }),
      resource_tag_mapping_list: attr.list(
        types.object({ resource_arn: types.string, tags: types.map(types.string) }),
        { computed: true },
      ),
    },
    read({ config }) {
      if (objects.tagged === "denied") throw new Error("Access denied");
      const found = ((config.region === "us-east-1" ? objects.taggedGlobally : objects.tagged) ?? []).filter(
        (each) => config.tag_filter[0].key in each.tags,
      );
      return { ...config, resource_tag_mapping_list: found };
    },
  });
  const databases = defineDataSource({
    type: "aws_db_instances",
    schema: {
      filter: attr.list(types.object({ name: types.string, values: types.list(types.string) }), { required: true }),
      instance_identifiers: attr.list(types.string, { computed: true }),
    },
    read({ config }) {
      const [{ name, values }] = config.filter;
      const found = (objects.db_instance ?? []).filter((each) => values.includes(each[name]));
      return { ...config, instance_identifiers: found.map((each) => each.identifier) };
    },
  });
  dataSources.push(tagging, databases);
  mkdirSync(".git");
  writeFileSync("main.tf", 'terraform {\n  required_providers {\n    aws = { source = "example/aws" }\n  }\n}\n');
  const providers = { "example/aws": defineProvider({ name: "aws", version: "1.0.0", resources, dataSources }) };
  const project = await open({ directory: ".", providers, env: { TF_CLI_CONFIG_FILE: undefined } });
  onTestFinished(() => project.close());
  return { project, updated };
}

const code = () => readFileSync("adopted.tf", "utf8");
const idsOf = ({ objects }) => objects.map((each) => each.id);

describe("a pattern", () => {
  const objects = {
    s3_object: [{ id: "a.csv", key: "a.csv" }],
    security_group: ["default", "web"].map((name) => ({ id: `sg-${name}1`, name })),
    route53_zone: [{ id: "Z1", name: "example.com." }],
    route53_record: [
      { id: "soa", zone_id: "Z1", name: "example.com", type: "SOA" },
      { id: "own-ns", zone_id: "Z1", name: "example.com", type: "NS" },
      { id: "delegation", zone_id: "Z1", name: "shop.example.com", type: "NS" },
    ],
  };

  it.each([
    { asked: ["aws_*"], want: ["delegation", "Z1", "sg-web1"] },
    { asked: ["aws_route53_rec*"], want: ["delegation"] },
    { asked: ["aws_s*", "aws_s3_object"], want: ["a.csv", "sg-web1"] },
    { asked: ["aws_security_group"], want: ["sg-default1", "sg-web1"] },
    { asked: ["aws_route53_rec*", "aws_route53_record=soa"], want: ["delegation", "soa"] },
  ])("takes what a person would manage: $asked", async ({ asked, want }) => {
    expect(idsOf(await (await accountWith(objects)).project.adopt(asked))).toEqual(want);
  });

  it("counts what it passes over, and ends the count of files", async () => {
    const files = Array.from({ length: 1001 }, (_, index) => ({ id: `${index}.csv`, key: `${index}.csv` }));
    const { project } = await accountWith({ ...objects, s3_object: files });
    expect((await project.adopt(["aws_*"])).passedOver).toEqual([
      { type: "aws_s3_object", reason: "content", count: 1000, more: true },
      { type: "aws_route53_record", reason: "service", count: 2 },
      { type: "aws_security_group", reason: "service", count: 1 },
    ]);
  });

  it("finds an object that cannot be listed where another one names it", async () => {
    const { project } = await accountWith({
      instance: [{ id: "i-1", name: "web", iam_instance_profile: "web" }],
      iam_instance_profile: [{ id: "web", name: "web" }],
    });
    await project.adopt(["aws_*"], { write: true });
    expect(code()).toContain("iam_instance_profile = aws_iam_instance_profile.web.name");
  });
});

describe("what another program owns", () => {
  const objects = {
    security_group: [
      { id: "sg-1", name: "a", tags: { "karpenter.sh/discovery": "shop", "kubernetes.io/cluster/shop": "owned" } },
      { id: "sg-2", name: "b", tags: { "elbv2.k8s.aws/cluster": "shop" } },
      { id: "sg-3", name: "c" },
    ],
    vpc_security_group_ingress_rule: [1, 2, 3].map((n) => ({ id: `rule-${n}`, security_group_id: `sg-${n}` })),
    iam_role: [
      { id: "sso", name: "Admin", path: "/aws-reserved/sso.amazonaws.com/eu-west-1/" },
      { id: "generated", name: "shop-Role-1A2B3C4D5E6F" },
      { id: "own", name: "shop-api-notification" },
    ],
    tagged: [{ resource_arn: "arn:aws:ec2:::security-group/sg-3", tags: { "aws:cloudformation:stack-name": "shop" } }],
  };

  it.each([
    { asked: ["aws_*"], want: ["own", "sg-1", "rule-1"] },
    { asked: ["aws_vpc_sec*"], want: ["rule-1"] },
    { asked: ["aws_secu*", "aws_security_group=sg-2"], want: ["sg-1", "sg-2"] },
    { asked: ["aws_*"], takeFrom: ["cloudformation"], want: ["generated", "own", "sg-1", "sg-3", "rule-1", "rule-3"] },
  ])("is left out with its parts, unless it is asked for: $asked $takeFrom", async ({ asked, takeFrom, want }) => {
    expect(idsOf(await (await accountWith(objects)).project.adopt(asked, { takeFrom }))).toEqual(want);
  });

  it.each([
    { name: "eksctl-production-nodegroup-genera-NodeInstanceRole-1A2B3C4D5E6F", owner: "cloudformation" },
    { name: "eksctl-production-addon-iamserviceaccount-ku-Role1-xQ3vTb9LmZpa", owner: "cloudformation" },
    { name: "eksctl-production-NodeInstanceRole-1A2B3C4D5E6F" },
    { name: "platform-production-europe-analytics-warehouse-team-ReadOnlyRole" },
    { name: "api", tags: { "sst:app": "shop" }, owner: "sst" },
    { name: "shop-Role-1A2B3C4D5E6F", tags: { "sst:app": "shop" }, owner: "cloudformation" },
  ])("is recognized in the role $name: $owner", async ({ owner, ...role }) => {
    const { project } = await accountWith({ ...objects, iam_role: [{ id: "role", ...role }] });
    expect((await project.adopt(["aws_iam_r*"])).owned).toEqual(owner && [{ owner, count: 1 }]);
  });

  it("includes a stack's global objects, whose tags only one region returns", async () => {
    const arn = "arn:aws:route53:::hostedzone/Z1";
    const { project } = await accountWith({
      route53_zone: [arn, "Z2"].map((id) => ({ id, name: "example.com" })),
      taggedGlobally: [{ ...objects.tagged[0], resource_arn: arn }],
    });
    expect(idsOf(await project.adopt(["aws_*"]))).toEqual(["Z2"]);
  });

  it("is counted by owner", async () => {
    const { project } = await accountWith(objects);
    expect((await project.adopt(["aws_*"], { write: true })).owned).toEqual([
      { owner: "cloudformation", count: 3 },
      { owner: "identity-center", count: 1 },
      { owner: "kubernetes", count: 2 },
    ]);
    await expect(project.adopt(["aws_*"], { takeFrom: ["cfn"] })).rejects.toThrow("Unknown owner");
  });

  it.each([
    { asked: "aws_security_group", tagged: objects.tagged, warning: "aws_security_group c: cloudformation" },
    { asked: "aws_secu*", tagged: "denied", warning: "Cannot tell what other programs own" },
  ])("is included only with a warning: $warning", async ({ asked, tagged, warning }) => {
    const { project } = await accountWith({ ...objects, tagged });
    const events = [];
    expect(idsOf(await project.adopt([asked], { onEvent: (event) => events.push(event) }))).toContain("sg-3");
    expect(JSON.stringify(events)).toContain(warning);
  });
});

describe("a database", () => {
  const instance = (id, engine) => ({ id, identifier: id, engine });
  const members = [
    instance("writer", "aurora-mysql"),
    instance("application-autoscaling-1", "aurora-mysql"),
    instance("standby", "postgres"),
  ];
  const objects = {
    db_instance: [instance("alone", "postgres"), ...members],
    rds_cluster_instance: members.map((each) => ({ ...each, cluster_identifier: "shop" })),
  };

  it("gets the type of a cluster's instance, unless a service has added it", async () => {
    expect(await (await accountWith(objects)).project.adopt(["aws_*"], { write: true })).toMatchObject({
      objects: [
        { type: "aws_db_instance", id: "alone" },
        { type: "aws_rds_cluster_instance", id: "writer" },
      ],
      owned: [{ owner: "auto-scaling", count: 1 }],
      skipped: [],
    });
  });

  it("is left out with the name of its type, if its ID is given with another type", async () => {
    expect(await (await accountWith(objects)).project.adopt(["aws_db_instance=writer"])).toMatchObject({
      objects: [],
      skipped: [{ reason: "it belongs to the type aws_rds_cluster_instance, so adopt that type" }],
    });
  });

  it("refers to its cluster", async () => {
    const { project } = await accountWith({ ...objects, rds_cluster: [{ id: "shop", cluster_identifier: "shop" }] });
    await project.adopt(["aws_rds_*"], { write: true });
    expect(code()).toContain("cluster_identifier = aws_rds_cluster.shop.cluster_identifier");
  });

  it("is left out with the name of its type, if only another type is searched", async () => {
    const adoption = await (await accountWith(objects)).project.adopt(["aws_db_instance"]);
    expect(idsOf(adoption)).toEqual(["alone"]);
    expect(adoption.skipped.map(({ name, reason }) => `${name}: ${reason}`).sort()).toEqual([
      "application-autoscaling-1: it belongs to the type aws_rds_cluster_instance, so adopt that type",
      "standby: it belongs to the type aws_rds_cluster, so adopt that type",
      "writer: it belongs to the type aws_rds_cluster_instance, so adopt that type",
    ]);
  });

  it.each([
    { name: "skip_final_snapshot", value: true, isWritten: false },
    { name: "force_destroy", value: true, isWritten: false },
    { name: "skip_final_snapshot", value: false, isWritten: true },
    { name: "deletion_protection", value: true, isWritten: true },
  ])("keeps its safeguards if the import gives $name = $value", async ({ name, value, isWritten }) => {
    const { project } = await accountWith({ rds_cluster: [{ id: "shop", [name]: value }] });
    const adoption = await project.adopt(["aws_rds_cluster"], { write: true });
    expect(adoption.objects).toMatchObject([{ changes: isWritten ? [] : [name] }]);
    expect(code().includes(name)).toBe(isWritten);
  });
});

describe("what changes in ordinary use", () => {
  const upgrade = { engine_version: "16.8" };

  it.each([
    { kind: "autoscaling_group", state: { desired_capacity: "2" }, later: { desired_capacity: "5" } },
    {
      kind: "ecs_service",
      state: { id: "shop/web", cluster: "shop", name: "web", task_definition: "a:1" },
      later: { task_definition: "a:2", desired_count: "6" },
    },
    {
      kind: "launch_template",
      state: { default_version: "1", image_id: "a" },
      later: { default_version: "2", image_id: "b" },
    },
    { kind: "elb", state: { instances: "i-1" }, later: { instances: "i-2" } },
    { kind: "db_instance", state: { engine_version: "16.3", auto_minor_version_upgrade: true }, later: upgrade },
    { kind: "db_instance", state: { engine_version: "16.3" }, later: upgrade, isSetting: true },
  ])("is kept by an apply, unlike a setting: $kind $state", async ({ kind, state, later, isSetting = false }) => {
    const object = { id: "object-1", ...state };
    const { project, updated } = await accountWith({ [kind]: [object] });
    await project.adopt([`aws_${kind}`], { write: true });
    Object.assign(object, later);
    await project.apply();
    expect(updated).toEqual(isSetting ? [kind] : []);
    expect(/# .* change/.test(code())).toBe(!isSetting);
  });
});

describe("code that creates the object again", () => {
  it("has a group's subnets, and its zones only if it has none", async () => {
    const { project } = await accountWith({
      autoscaling_group: [
        { id: "a", availability_zones: "east", vpc_zone_identifier: "private" },
        { id: "b", availability_zones: "west" },
      ],
    });
    await project.adopt(["aws_*"], { write: true });
    expect(code().match(/\w+ = .*/g)).toEqual(['vpc_zone_identifier = "private"', 'availability_zones = "west"']);
  });

  it.each([
    { id: "a1b2c3d", target: "integrations/a1b2c3d", want: "integrations/<id>" },
    { id: "abcdefg", target: "integrations/abcdefg", want: "integrations/<id>" },
    { id: "a1b2c3d", target: "https://a1b2c3d.example.com/?x=a1b2c3d", want: "https://<id>.example.com/?x=<id>" },
    { id: "a1b2c3d", target: "a/old-a1b2c3d/b", want: "a/old-a1b2c3d/b" },
    { id: "123456789012", target: "arn:aws:iam::123456789012:root", want: "arn:aws:iam::123456789012:root" },
  ])("writes $target as $want", async ({ id, target, want }) => {
    const { project } = await accountWith({
      apigatewayv2_integration: [{ id }],
      apigatewayv2_route: [{ id: "route", target }],
    });
    await project.adopt(["aws_*"], { write: true });
    expect(code().replaceAll(/\$\{aws_apigatewayv2_integration\.\w+\.id\}/g, "<id>")).toContain(`"${want}"`);
  });
});

describe("content", () => {
  it.each([
    { kind: "s3_object", state: { key: "a", etag: "old", content_type: "old" }, lacks: ["source"] },
    { kind: "lambda_function", state: { function_name: "a", code_sha256: "old" }, lacks: ["filename"] },
    { kind: "ssm_parameter", state: { name: "a", value: "old" }, lacks: ["value"] },
    {
      kind: "secretsmanager_secret_version",
      state: { secret_string: "old", version_stages: "old" },
      lacks: ["secret_string"],
    },
    { kind: "blob", state: { name: "a", content_md5: "old", size: 3 }, lacks: ["content"] },
    { kind: "login", state: { name: "a", key: "old" }, lacks: ["key"] },
  ])("of $kind is named, and no apply replaces it", async ({ kind, state, lacks }) => {
    const object = { id: "object-1", ...state };
    const { project, updated } = await accountWith({ [kind]: [object] });
    const { objects, written } = await project.adopt([`aws_${kind}`], { write: true });
    expect(objects).toMatchObject([{ lacks, changes: [] }]);
    expect(code()).not.toMatch(/etag +=|sha256 +=|md5 +=|size +=|version_stages +=/);
    const variables = Object.fromEntries(written.variables.map(({ name }) => [name, "supplied"]));
    await project.apply({ variables });
    for (const name of Object.keys(state)) if (object[name] === "old") object[name] = "new";
    await project.apply({ variables });
    expect(updated).toEqual([]);
  });
});

it("refers through data blocks to objects that it does not adopt", async () => {
  const { project } = await accountWith({
    vpc: [
      { id: "vpc-1", default: true, tags: {} },
      { id: "vpc-2", default: false, tags: { Name: "shop" } },
      { id: "vpc-3", default: false, tags: {} },
    ],
    network: [{ id: "net-1", default: false, tags: { Name: "office" } }],
    security_group: [1, 2, 3, 4].map((number) => ({ id: `sg-${number}`, name: `g${number}`, vpc_id: `vpc-${number}` })),
    instance: [{ id: "i-1", name: "web", network_id: "net-1" }],
  });
  const { objects } = await project.adopt(["aws_*"], { write: true });
  expect(objects.flatMap(({ changes }) => changes)).toEqual([]);
  expect(code().match(/^data[\s\S]*?^\}|\w+_id = .*/gm)).toEqual([
    'data "aws_network" "office" {\n  tags = {\n    Name = "office"\n  }\n}',
    'data "aws_vpc" "default" {\n  default = true\n}',
    'data "aws_vpc" "existing" {\n  id = "vpc-3"\n}',
    'data "aws_vpc" "shop" {\n  tags = {\n    Name = "shop"\n  }\n}',
    "network_id = data.aws_network.office.id",
    "vpc_id = data.aws_vpc.default.id",
    "vpc_id = data.aws_vpc.shop.id",
    "vpc_id = data.aws_vpc.existing.id",
    'vpc_id = "vpc-4"',
  ]);
});
