// The configuration of a fleet.

/** The files for `shape` with `values`. Without `hasRule`, `landform.hcl` has no rollout. */
export function codeOf(shape, values, hasRule) {
  const isFlat = shape.layout === "siblings" || shape.layout === "resource";
  const main = [
    locals(shape, values),
    upstream(shape),
    shape.seed !== "none" && seed(shape),
    isFlat ? memberBlocks(shape, repeatedScope(shape)) : moduleCalls(shape, values),
    shape.hasPeers && peers(shape),
    `locals {\n  ids = ${idsOf(shape, values)}\n}\n`,
    shape.hasList && block('resource "fleet_object" "list"', ['role = "list"', 'setting = join(",", local.ids)']),
    shape.check === "cluster data" && clusterCheck(shape, values),
    block('output "ids"', ["value = local.ids"]),
  ];
  return {
    "main.tf": main.filter(Boolean).join("\n"),
    "landform.hcl": `recovery = ${shape.recovery}\n${hasRule ? rules(shape) : ""}`,
    ...(!isFlat && { "member/main.tf": memberModule(shape) }),
  };
}

/** The addresses with which `-target` selects all of one member. */
export function addressesOf(shape, key) {
  if (key === "seed") return ["fleet_node.seed", ...memberChecks(shape, "seed")];
  const index = shape.repetition === "count" ? `[${key}]` : `["${key}"]`;
  if (shape.layout === "named") return [`module.member_${key}`];
  if (shape.layout === "module") return [`module.member${index}`];
  const siblings = [shape.hasAttachments && "fleet_attachment.data", shape.hasFiles && "fleet_file.inventory"];
  return ["fleet_node.node", ...siblings.filter(Boolean), ...memberChecks(shape, "node")].map((each) => each + index);
}

export function nodeAddressOf(shape, key) {
  const [first] = addressesOf(shape, key);
  return first.startsWith("module.") ? `${first}.fleet_node.node` : first;
}

/** The address of an object of the cluster. */
export function addressOf(shape, { kind, member, role }) {
  const peer = role?.match(/^peers of (.*)/)?.[1];
  if (kind === "object" && peer === undefined) return `fleet_object.${role}`;
  const name = { node: "node", attachment: "data", file: "inventory", object: "peers" }[kind];
  const node = nodeAddressOf(shape, member ?? peer);
  return node.replace("fleet_node.node", `fleet_${kind}.${name}`);
}

function block(header, lines) {
  const body = lines.filter(Boolean).map((line) => `  ${line}\n`);
  return `${header} {\n${body.join("")}}\n`;
}

function locals(shape, { keys, image, setting, disk, pins }) {
  const source = { none: "local.version", updated: "fleet_object.template.setting", replaced: "local.version" };
  return block("locals", [
    ...Object.entries({ keys, version: image, disk, pins }).map(
      ([name, value]) => `${name} = ${JSON.stringify(value)}`,
    ),
    `setting = ${shape.hidesSetting ? `sensitive("${setting}")` : `"${setting}"`}`,
    `image = ${source[shape.upstream]}`,
    `template = ${shape.upstream === "none" ? "null" : "fleet_object.template.id"}`,
    `joins = ${shape.seed === "none" ? "null" : `fleet_node.seed.${shape.seedLink}`}`,
  ]);
}

function upstream({ upstream: kind, trap }) {
  const isCreatedFirst = kind === "replaced" && trap !== "upstream destroyed first";
  const template = block('resource "fleet_object" "template"', [
    'role = "template"',
    `${kind === "replaced" ? "fixed" : "setting"} = local.version`,
    isCreatedFirst && "lifecycle { create_before_destroy = true }",
  ]);
  const release = block('resource "fleet_object" "release"', ['role = "release"', "setting = local.version"]);
  return (kind === "none" ? "" : template) + (trap === "trigger outside the member" ? release : "");
}

function seed(shape) {
  const node = block('resource "fleet_node" "seed"', [
    'member = "seed"',
    ...["image", "setting", "template"].map((name) => `${name} = local.${name}`),
  ]);
  const scope = { key: '"seed"', index: "" };
  return node + (shape.seed === "member" ? memberCheck({ ...shape, hasAttachments: false }, scope, "seed") : "");
}

/** How the blocks of a member are repeated, and how they refer to their key, to each other and to their inputs. */
function repeatedScope({ repetition }) {
  const [repeat, key] =
    repetition === "count"
      ? ["count = length(local.keys)", "count.index"]
      : ["for_each = toset(local.keys)", "each.key"];
  return { repeat, key, index: `[${key}]`, inputs: "local", image: `lookup(local.pins, ${key}, local.image)` };
}

function memberBlocks(shape, scope) {
  const { repeat, key, index, inputs, image } = scope;
  const node = block('resource "fleet_node" "node"', [
    repeat,
    `member = ${key}`,
    `image = ${image}`,
    ...["setting", "template", "joins"].map((name) => `${name} = ${inputs}.${name}`),
    "lifecycle {",
    `  create_before_destroy = ${shape.createsFirst}`,
    shape.trap === "trigger outside the member" && "  replace_triggered_by = [fleet_object.release]",
    "}",
  ]);
  const attachment = block('resource "fleet_attachment" "data"', [
    repeat,
    `member = ${key}`,
    `node = fleet_node.node${index}.id`,
    `disk = ${inputs}.disk`,
  ]);
  const file = block('resource "fleet_file" "inventory"', [
    repeat,
    `member = ${key}`,
    `content = fleet_node.node${index}.id`,
  ]);
  const siblings = [shape.hasAttachments && attachment, shape.hasFiles && file].filter(Boolean);
  return node + siblings.join("") + memberCheck(shape, scope, "node");
}

function memberChecks({ check }, name) {
  if (check.endsWith("resource")) return [`fleet_check.${name}`];
  return check === "member data" ? [`data.fleet_health.${name}`] : [];
}

function memberCheck(shape, { repeat, key, index, image }, name) {
  if (memberChecks(shape, name).length === 0) return "";
  return block(`${shape.check === "member data" ? 'data "fleet_health"' : 'resource "fleet_check"'} "${name}"`, [
    repeat,
    `member = ${key}`,
    `revision = fleet_node.${name}${index}.revision`,
    shape.hasAttachments && `attachment = fleet_attachment.data${index}.id`,
    shape.expectsImage && name !== "seed" && `image = ${image}`,
    shape.check === "cluster resource" && 'scope = "cluster"',
  ]);
}

const inputNames = ["setting", "disk", "template", "joins"];

function memberModule(shape) {
  const variables = ["key", "image", ...inputNames].map((name) => `variable "${name}" {}\n`);
  const blocks = memberBlocks(shape, { key: "var.key", index: "", inputs: "var", image: "var.image" });
  return variables.join("") + blocks + block('output "id"', ["value = fleet_node.node.id"]);
}

function moduleCalls(shape, { keys }) {
  const call = (name, { repeat, key }) =>
    block(`module "${name}"`, [
      'source = "./member"',
      repeat,
      `key = ${key}`,
      `image = lookup(local.pins, ${key}, local.image)`,
      ...inputNames.map((input) => `${input} = local.${input}`),
    ]);
  if (shape.layout === "module") return call("member", repeatedScope(shape));
  return keys.map((key) => call(`member_${key}`, { key: `"${key}"` })).join("");
}

function peers(shape) {
  const { repeat, key } = repeatedScope(shape);
  const lines = [repeat, `role = "peers of \${${key}}"`, 'setting = join(",", local.ids)'];
  return block('resource "fleet_object" "peers"', lines);
}

function idsOf({ layout }, { keys }) {
  if (layout === "named") return `[${keys.map((key) => `module.member_${key}.id`).join(", ")}]`;
  return `[for each in ${layout === "module" ? "module.member" : "fleet_node.node"} : each.id]`;
}

function clusterCheck(shape, { keys }) {
  const flat = ["fleet_node.node", ...(shape.hasAttachments ? ["fleet_attachment.data"] : [])];
  const members = { module: ["module.member"], named: keys.map((key) => `module.member_${key}`) }[shape.layout] ?? flat;
  const checked = [...members, ...(shape.seed === "member" ? ["fleet_node.seed"] : [])];
  const isRead = shape.trap !== "check that is not read";
  return block('data "fleet_health" "cluster"', [
    'scope = "cluster"',
    isRead && `depends_on = [${checked.join(", ")}]`,
  ]);
}

function rules(shape) {
  const { layout, trap, seed: seedKind } = shape;
  const moduleLabel = { module: "module.member", named: "module.member_*" }[layout];
  const label = moduleLabel ?? (seedKind === "member" ? "fleet_node.*" : "fleet_node.node");
  const siblings = [
    shape.hasAttachments && trap !== "attachments outside the rollout" && "fleet_attachment.data",
    shape.hasPeers && "fleet_object.peers",
    shape.hasFiles && "fleet_file.inventory",
    ...memberChecks(shape, "node"),
    ...(seedKind === "member" ? memberChecks(shape, "seed") : []),
  ];
  const listed = [
    ...(moduleLabel ? [] : siblings),
    shape.check === "cluster data" && "data.fleet_health.cluster",
  ].filter(Boolean);
  const ofMembers = block(`lifecycle "${label}"`, [
    `rollout = ${shape.size}`,
    listed.length > 0 && `rollout_with = ${JSON.stringify(listed)}`,
  ]);
  const ofSeed = seedKind === "own rule" ? block('lifecycle "fleet_node.seed"', ["rollout = 1"]) : "";
  const ofRelease = shape.deletesReleaseLast
    ? block('lifecycle "fleet_object.release"', ["create_before_destroy = true"])
    : "";
  return ofRelease + (trap === "rollout before its seed's" ? ofMembers + ofSeed : ofSeed + ofMembers);
}
