const zones = ["constant", "constant", "constant", "variable", "upstream", "lookup", "time"];

/** Two to seven roots, each after up to two earlier ones. `edits` says how a root's second version differs. */
export function randomRepository(random) {
  const hasUnits = random.chance(0.35);
  const roots = [];
  for (let index = 0, count = 2 + random.below(6); index < count; index++) {
    const above = random.shuffled(roots).slice(0, random.pick([0, 1, 1, 1, 2]));
    const shares = { value: 0.3, id: 0.2, zone: 0.1, output: 0.06, grow: 0.2, shrink: 0.2, move: 0.15 };
    roots.push({
      name: `r${index}`,
      above: above.map(({ name }) => ({ name, way: hasUnits ? "unit" : random.pick(["state", "input"]) })),
      /** Where the zone of each provider configuration comes from. */
      zones: Array.from({ length: 1 + random.below(2) }, () => random.pick(zones)).map((zone) =>
        zone === "upstream" && above.length === 0 ? "constant" : zone,
      ),
      count: 1 + random.below(12),
      countsUpstream: above.length > 0 && random.chance(0.15),
      hasToken: random.chance(0.2),
      isExact: random.chance(0.08),
      edits: Object.keys(shares).filter((edit) => random.chance(shares[edit])),
    });
  }
  return { hasUnits, roots };
}

export function filesOf({ hasUnits, roots }, isEdited) {
  const files = hasUnits ? {} : { "landform.roots.hcl": roots.map(rootBlock).join("") };
  for (const root of roots) {
    files[`${root.name}/main.tf`] = codeOf(root, isEdited ? root.edits : []);
    if (hasUnits) files[`${root.name}/terragrunt.hcl`] = unitOf(root);
    else files[`${root.name}/terraform.tfvars`] = 'zone = "given"\n';
    if (root.isExact) files[`${root.name}/landform.hcl`] = "exact = true\n";
  }
  return files;
}

function rootBlock({ name, above }) {
  const inputs = above
    .filter(({ way }) => way === "input")
    .map((other) => `  input "${other.name}" {\n    root = "${other.name}"\n    output = "all"\n  }\n`);
  return `root "${name}" {\n${inputs.join("")}}\n`;
}

function unitOf({ above }) {
  const blocks = above.map(({ name }) => `dependency "${name}" {\n  config_path = "../${name}"\n}\n`);
  const inputs = above.map(({ name }) => `  ${name} = dependency.${name}.outputs.all\n`);
  return `${blocks.join("")}inputs = {\n  zone = "given"\n${inputs.join("")}}\n`;
}

function codeOf({ name, above, zones: own, count, countsUpstream, hasToken }, edits) {
  const has = (edit) => edits.includes(edit);
  const upstream = above.map((other) =>
    other.way === "state" ? `data.terraform_remote_state.${other.name}.outputs.all` : `var.${other.name}`,
  );
  const zoneOf = {
    constant: '"fixed"',
    variable: "local.zone",
    upstream: `${upstream[0]}.zone`,
    lookup: "data.cloud_lookup.zone.name",
    time: "substr(plantimestamp(), 0, 1)",
  };
  const size = count + Number(has("grow")) - Number(has("shrink"));
  const label = has("move") ? "moved" : "set";
  const sets = own.map(
    (zone, at) => `
provider "cloud" {
  alias = "c${at}"
  name  = "${name} c${at} ${zone}"
  zone  = ${zoneOf[zone]}
}
resource "cloud_object" "${label}${at}" {
  provider = cloud.c${at}
  count    = ${countsUpstream ? `${size} + length(${upstream[0]}.id) % 2` : size}
  name     = "${name} ${at}-\${count.index}"
  value    = "${upstream.map((all) => `\${${all}.${at === 0 ? "value" : "id"}}`).join(" ")}"
}
${has("move") ? `moved {\n  from = cloud_object.set${at}\n  to = cloud_object.moved${at}\n}` : ""}`,
  );
  return `
variable "zone" { default = "default" }
locals { zone = upper(var.zone) }
${above.map(linkOf).join("\n")}
provider "cloud" {
  name = "${name} default constant"
  zone = "fixed"
}
data "cloud_lookup" "zone" { name = "${name} zone" }
${hasToken ? `ephemeral "cloud_token" "own" { name = "${name} token" }` : ""}
resource "cloud_object" "main" {
  name  = "${name} main${has("id") ? "2" : ""}"
  value = "${has("value") ? "new" : "old"}"
}
${sets.join("\n")}
output "all" {
  value = { value = cloud_object.main.value, id = cloud_object.main.id, zone = ${has("zone") ? "cloud_object.main.id" : '"first"'} }
  precondition {
    condition     = cloud_object.main.name != "" && ${!has("output")}
    error_message = "The output fails."
  }
}
`;
}

function linkOf({ name, way }) {
  if (way === "unit") return `variable "${name}" {\n  type = any\n}`;
  if (way === "input")
    return `variable "${name}" {\n  type = any\n  default = { value = "", id = "", zone = "none" }\n}`;
  return `data "terraform_remote_state" "${name}" {\n  backend = "local"\n  config = { path = "../${name}/terraform.tfstate" }\n}`;
}
