// Writes a graph of `graph.mjs` as HCL.
import { addressOfCrowd } from "./crowds.mjs";
import { nodeOf, typeOf } from "./graph.mjs";
import { numberExpression, spellings } from "./spellings.mjs";

/** The text of each file, by its path. */
export function codeOf(graph) {
  const writer = new Writer(graph);
  for (const node of graph.nodes) writer.addResource(node);
  if (graph.inner) {
    const value = writer.expressionOf(
      { kind: "attribute", node: graph.inner.node, attribute: "address" },
      { module: "" },
    );
    writer.add("", block('provider "inner"', [`${graph.inner.setting} = ${value}`]));
  }
  if (graph.crowds === undefined) return writer.finish();
  for (const crowd of graph.crowds) writer.add(crowd.module, crowdBlock(crowd));
  const rules = graph.crowds
    .filter(({ takes }) => takes)
    .map((crowd) => `${block(`lifecycle "${addressOfCrowd(crowd)}"`, [`takes = "${crowd.takes}"`])}\n`);
  return { ...writer.finish(), "landform.hcl": rules.join("") };
}

function crowdBlock({ type, label, size, prefix, createsFirst }) {
  const index = interpolate("count.index");
  return block(`resource "${type}" "${label}"`, [
    `count = ${size}`,
    `owner = "${label}[${index}]"`,
    `principal = "${prefix}${index}"`,
    createsFirst && block("lifecycle", ["create_before_destroy = true"]),
  ]);
}

function block(header, lines) {
  const body = lines.filter(Boolean).flatMap((line) => line.split("\n"));
  return [`${header} {`, ...body.map((line) => `  ${line}`), "}"].join("\n");
}

const interpolate = (expression) => `\${${expression}}`;
const blockOf = (node) => `${typeOf(node)}.${node.label}`;
const instancesOf = (node) => (node.keysFrom ? `values(${blockOf(node)})` : blockOf(node));
const instanceOf = (node) => `${instancesOf(node)}${node.list || node.keysFrom ? "[0]" : ""}`;

class Writer {
  constructor(graph) {
    this.graph = graph;
    this.spelling = spellings[graph.spelling ?? "name"];
    const modules = Object.keys(graph.modules);
    this.blocks = new Map(["", ...modules].map((module) => [module, new Set()]));
    this.inputs = new Map(modules.map((module) => [module, new Set()]));
  }

  add(module, text) {
    this.blocks.get(module).add(text);
  }

  addResource(node) {
    const { repetition, key, item } = this.repetitionOf(node);
    const values = Object.entries(node.values).map(([name, value]) => {
      const expression = this.expressionOf(value, node, name);
      if (name !== "name") return `${name} = ${expression}`;
      const text = `"${interpolate(expression)}-${node.stem}${item}"`;
      return `${this.spelling.argument} = ${this.spelling.isNumber ? numberExpression(text) : text}`;
    });
    const lifecycle = [
      node.createsFirst && "create_before_destroy = true",
      node.ignored && `ignore_changes = [${node.ignored}]`,
      node.trigger && `replace_triggered_by = [${this.triggerOf(node.trigger)}]`,
    ];
    const lines = [
      repetition,
      `owner = "${node.id}${key}"`,
      ...values,
      node.priorities && `priority = ${node.list ? `[${node.priorities}][count.index]` : node.priorities[0]}`,
      node.hasSecret && `secret = ${this.passwordIn(node.module)}\nsecret_version = ${this.graph.rotation}`,
      this.dependsOn(node.dependsOn, node.module),
      lifecycle.some(Boolean) && block("lifecycle", lifecycle),
      node.hasProvisioner && block('provisioner "local-exec"', ['command = "exit 0"']),
    ];
    this.add(node.module, block(`resource "${typeOf(node)}" "${node.label}"`, lines));
    if (node.movedFrom)
      this.add(node.module, block("moved", [`from = ${typeOf(node)}.${node.movedFrom}`, `to = ${blockOf(node)}`]));
    // The outputs are dependents too. An ignored argument and the edition are where a kept object differs from a new one.
    for (const attribute of node.ignored ? [node.ignored] : node.list ? ["id", "edition"] : []) {
      const value = this.expressionOf({ kind: "attribute", node: node.id, attribute }, { module: "" });
      this.add("", block(`output "${node.id}_${attribute}"`, [`value = ${value}`]));
    }
  }

  /** The `count` or `for_each`, and what an instance adds to its owner and to its name. */
  repetitionOf({ list, keysFrom, module }) {
    if (list) {
      const item = `-${interpolate(`${JSON.stringify(list)}[count.index]`)}`;
      return { repetition: `count = ${list.length}`, key: `[${interpolate("count.index")}]`, item };
    }
    if (!keysFrom) return { key: "", item: "" };
    const source = nodeOf(this.graph, keysFrom);
    const addresses = this.pass(`${source.id}_addresses`, `${instancesOf(source)}[*].address`, source.module, module);
    // Without its serial number, an address is the same for a kept and for a replaced source.
    const repetition = `for_each = toset([for each in ${addresses} : replace(each, "/address|#.*|[^a-z0-9]/", "")])`;
    return { repetition, key: `[${interpolate("each.key")}]`, item: `-${interpolate("each.key")}` };
  }

  passwordIn(module) {
    this.add("", 'ephemeral "cloud_password" "shared" {}');
    if (module === "") return "ephemeral.cloud_password.shared.result";
    this.add(module, 'variable "password" { ephemeral = true }');
    this.inputs.get(module).add(`password = ${this.passwordIn("")}`);
    return "var.password";
  }

  triggerOf({ node, attribute }) {
    const target = nodeOf(this.graph, node);
    return attribute ? `${instanceOf(target)}.${attribute}` : blockOf(target);
  }

  dependsOn(id, module) {
    if (id === undefined) return undefined;
    const target = nodeOf(this.graph, id);
    return `depends_on = [${target.module === module ? blockOf(target) : `module.${target.module}`}]`;
  }

  expressionOf(value, user, argument) {
    if (value.kind === "literal") return `"${value.text}"`;
    if (value.kind === "setting") {
      const name = `${user.id}_${argument}`;
      const lines = [`key = "${value.key}"`, this.dependsOn(value.node, user.module)];
      this.add(user.module, block(`data "cloud_setting" "${name}"`, lines));
      return `data.cloud_setting.${name}.value`;
    }
    const target = nodeOf(this.graph, value.node);
    const isLookup = value.kind === "lookup";
    const nameArgument = this.spelling.argument;
    const attribute = value.attribute === "name" ? nameArgument : value.attribute;
    if (isLookup)
      this.add(
        target.module,
        block(`data "cloud_lookup" "${target.id}"`, [`name = ${instanceOf(target)}.${nameArgument}`]),
      );
    const expression = `${isLookup ? `data.cloud_lookup.${target.id}` : instanceOf(target)}.${attribute}`;
    return this.pass(`${target.id}_${value.kind}_${value.attribute}`, expression, target.module, user.module);
  }

  /** Pass a value between modules through an output and a variable, and return how `to` refers to it. */
  pass(name, expression, from, to) {
    if (from === to) return expression;
    if (from !== "") this.add(from, block(`output "${name}"`, [`value = ${expression}`]));
    const inRoot = from === "" ? expression : `module.${from}.${name}`;
    if (to === "") return inRoot;
    this.add(to, `variable "${name}" {}`);
    this.inputs.get(to).add(`${name} = ${inRoot}`);
    return `var.${name}`;
  }

  finish() {
    for (const [name, { dependsOn }] of Object.entries(this.graph.modules)) {
      const lines = [`source = "./${name}"`, ...this.inputs.get(name), this.dependsOn(dependsOn, "")];
      this.add("", block(`module "${name}"`, lines));
    }
    const fileOf = ([module, blocks]) => [`${module && `${module}/`}main.tf`, `${[...blocks].join("\n\n")}\n`];
    return Object.fromEntries([...this.blocks].map(fileOf));
  }
}
