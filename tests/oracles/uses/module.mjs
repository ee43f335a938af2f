// Generates the blocks of one module, and notes what each of them takes.
import { createRandom } from "../../support/random.mjs";
import { expressionsOver, term, types } from "./expressions.mjs";
import { constant, mapParts, named, suspicion, whole } from "./values.mjs";

/** Blocks that need a cloud are in this file, which the plans do without. */
export const cloudFile = "cloud.tf";

export const noSymbols = () => ({ string: [], list: [], pair: [], nest: [], instance: [], keyed: [], counted: [] });

export class Module {
  #repository;
  #random;
  #place;
  #lines = { "main.tf": [], [cloudFile]: [] };
  #symbols = noSymbols();
  #generate;
  #names = 0;

  /** `place` has the `root`, the `prefix` of addresses and the `directory`. With `sharesModules`, its children lie outside that. */
  constructor(repository, seed, place) {
    this.#repository = repository;
    this.#random = createRandom(seed);
    this.#place = place;
    this.#generate = expressionsOver(this.#symbols, this.#random);
  }

  /** Add a block. If it has an `address`, it takes `values`. */
  write(header, body, { address, values = [], file = "main.tf" } = {}) {
    const lines = this.#lines[file];
    const first = lines.length + 1;
    lines.push(`${header} {`, ...body.map((line) => `  ${line}`), "}");
    const { root, prefix, directory } = this.#place;
    const path = `${directory}/${file}`;
    this.#repository.files[path] = `${lines.join("\n")}\n`;
    if (address === undefined) return;
    const key = `${root}:${prefix}${address}`;
    const earlier = this.#repository.blocks.get(key)?.value ?? constant;
    this.#repository.blocks.set(key, { file: path, first, last: lines.length, value: whole(earlier, ...values) });
  }

  offer(shape, text, value) {
    this.#symbols[shape].push(term(text, value));
  }

  variable(name, { shape, value }) {
    const isTyped = this.#place.prefix === "" || this.#random.chance(0.5);
    this.write(`variable "${name}"`, isTyped ? [`type = ${types[shape]}`] : []);
    this.offer(shape, `var.${name}`, this.#subject(`var.${name}`, value));
  }

  /** Write all other blocks, and return the outputs. */
  fill(depth) {
    this.write('variable "key"', ["type = string"]);
    this.#sources();
    for (let step = 0; step < 2 + depth * 2; step++) {
      if (depth > 0 && this.#random.chance(0.25)) this.#call(depth - 1);
      else this.#local();
    }
    for (let step = 0; step < 3 + depth * 2; step++) this.#resource();
    if (this.#place.prefix === "") this.#cloudBlocks();
    return Array.from({ length: 2 + depth }, () => this.#output());
  }

  #name(word) {
    return `${word}${++this.#names}`;
  }

  #anyTerm(shapes = Object.keys(types)) {
    const shape = this.#random.pick(shapes);
    return { shape, ...this.#generate(shape) };
  }

  #subject(address, value) {
    const subject = `${this.#place.root}:${this.#place.prefix}${address}`;
    this.#repository.subjects.add(subject);
    return named(value, subject);
  }

  /** Only their `id` changes in a replacement, so a block that takes `input` is a decoy. */
  #sources() {
    const instance = (address) => {
      const attributes = mapParts({ id: 0, input: 0 }, (_, name) => this.#subject(`${address}.${name}`, constant));
      if (this.#place.prefix === "") this.#repository.instances.push(`${this.#place.root}:${address}`);
      return this.#subject(address, attributes);
    };
    const declare = (name, shape, repetition, instances) => {
      const address = `terraform_data.${name}`;
      this.write(`resource "terraform_data" "${name}"`, [...repetition, 'input = "fixed"'], { address });
      this.offer(shape, address, this.#subject(address, instances(address)));
    };
    declare("single", "instance", [], instance);
    declare("counted", "counted", ["count = 2"], (address) => [0, 1].map((i) => instance(`${address}[${i}]`)));
    declare("keyed", "keyed", ['for_each = toset(["p", "q"])'], (address) =>
      mapParts({ p: 0, q: 0 }, (_, key) => instance(`${address}["${key}"]`)),
    );
  }

  #local() {
    const name = this.#name("local");
    const { shape, text, value } = this.#anyTerm([...Object.keys(types), "pair", "instance", "keyed", "counted"]);
    this.write("locals", [`${name} = ${text}`]);
    const parts =
      shape === "pair" ? mapParts(value, (part, key) => this.#subject(`local.${name}.${key}`, part)) : value;
    this.offer(shape, `local.${name}`, this.#subject(`local.${name}`, parts));
  }

  /** One module is called twice with other arguments, or once with `for_each` or `count`. */
  #call(depth) {
    const seed = this.#random.below(2 ** 32);
    const shapes = [0, 1].map(() => this.#random.pick(Object.keys(types)));
    const folder = this.#name("child");
    const { root, prefix, directory, sharesModules } = this.#place;
    const childDirectory = sharesModules ? `modules/${root}-${folder}` : `${directory}/${folder}`;
    const source = `source = "${sharesModules ? `../${childDirectory}` : `./${folder}`}"`;
    const instantiate = (name, values) => {
      const place = { root, prefix: `${prefix}module.${name}.`, directory: childDirectory };
      const child = new Module(this.#repository, seed, place);
      for (const [i, shape] of shapes.entries()) child.variable(`in${i}`, { shape, value: values[i] });
      return child.fill(depth);
    };
    const call = (name, lines, values) =>
      this.write(`module "${name}"`, [source, "key = var.key", ...lines], { address: `module.${name}`, values });
    const kind = this.#random.pick(["twice", "twice", "for_each", "count"]);
    if (kind === "for_each") {
      const [p, q, shared] = [shapes[0], shapes[0], shapes[1]].map((shape) => this.#generate(shape, 1));
      const lines = [`for_each = { p = ${p.text}, q = ${q.text} }`, "in0 = each.value", `in1 = ${shared.text}`];
      call(folder, lines, []);
      for (const [key, { value }] of Object.entries({ p, q }))
        for (const output of instantiate(folder, [value, shared.value]))
          this.offer(output.shape, `module.${folder}["${key}"].${output.name}`, output.value);
      return;
    }
    for (const name of kind === "twice" ? [`${folder}_a`, `${folder}_b`] : [folder]) {
      const given = shapes.map((shape) => this.#generate(shape));
      call(name, [...(kind === "count" ? ["count = 1"] : []), ...given.map(({ text }, i) => `in${i} = ${text}`)], []);
      const values = given.map(({ value }) => value);
      for (const output of instantiate(name, values))
        this.offer(output.shape, `module.${name}${kind === "count" ? "[0]" : ""}.${output.name}`, output.value);
    }
  }

  #resource() {
    const of = this.#generate;
    const plain = (x = this.#anyTerm()) => [[`input = ${x.text}`], [x.value]];
    const [body, values] = this.#random.pick([
      plain,
      plain,
      (x = of("string")) => plain(x),
      (x = of("string")) => plain(x),
      (x = of("list")) => [
        ["count = 2", `input = ${x.text}[count.index]`],
        [x.value, suspicion(x.value)],
      ],
      (p = of("string"), q = of("string")) => [
        [`for_each = { p = ${p.text}, q = ${q.text} }`, "input = each.value"],
        [p.value, q.value],
      ],
      (x = of("keyed")) => [
        [`for_each = ${x.text}`, "input = each.value.id"],
        [x.value.p.id, x.value.q.id],
      ],
      (x = this.#symbols[this.#random.pick(["instance", "keyed", "counted"])][0]) => [
        [`depends_on = [${x.text}]`],
        [x.value],
      ],
      (x = of("string")) => [
        [
          "lifecycle {",
          "  precondition {",
          `    condition = ${x.text} != var.key`,
          '    error_message = "Empty."',
          "  }",
          "}",
        ],
        [x.value],
      ],
    ])();
    const name = this.#name("user");
    this.write(`resource "terraform_data" "${name}"`, body, { address: `terraform_data.${name}`, values });
    if (!this.#random.chance(0.1)) return;
    // What uses a user is no user.
    const address = `terraform_data.after_${name}`;
    this.write(`resource "terraform_data" "after_${name}"`, [`depends_on = [terraform_data.${name}]`], { address });
  }

  #cloudBlocks() {
    const add = (header, body, address, ...values) => this.write(header, body, { address, values, file: cloudFile });
    const [region, name, port, checked] = [0, 1, 2, 3].map(() => this.#generate("string"));
    add('provider "aws"', ['alias = "other"', `region = ${region.text}`], "provider.aws.other", region.value);
    add('data "aws_vpc" "found"', [`tags = { Name = ${name.text} }`], "data.aws_vpc.found", name.value);
    const assertion = ["assert {", `  condition = ${checked.text} != var.key`, '  error_message = "Empty."', "}"];
    add('check "filled"', assertion, "check.filled", checked.value);
    const rules = this.#generate(this.#random.pick(["list", "pair"]));
    const iterator = this.#random.pick(["ingress", "rule"]);
    const dynamic = [
      'dynamic "ingress" {',
      `  for_each = ${rules.text}`,
      `  iterator = ${iterator}`,
      "  content {",
      `    description = ${iterator}.value`,
      `    protocol = ${port.text}`,
      "  }",
      "}",
    ];
    add('resource "aws_security_group" "rules"', dynamic, "aws_security_group.rules", rules.value, port.value);
  }

  #output() {
    const name = this.#name("out");
    const { shape, text, value } = this.#anyTerm();
    const isListed = this.#place.prefix === "";
    this.write(`output "${name}"`, [`value = ${text}`], isListed ? { address: `output.${name}`, values: [value] } : {});
    return { name, shape, value: this.#subject(`output.${name}`, value) };
  }
}
