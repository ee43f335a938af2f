// A story is a configuration with secrets and plain values, and an edit of it. Each place has a prefix of its own, such as `s7-`.
import { createRandom } from "../../support/random.mjs";

/**
 * @typedef {object} Term An expression.
 * @property {string} code
 * @property {boolean} [isSecret]
 * @property {boolean} [isMarked] An output with this value must be declared sensitive.
 * @property {string} [needs] The address of the block that it refers to, or "link".
 *
 * @typedef {{ address: string, terms: Term[], write: (...terms: string[]) => string }} Block
 */

const functions = [
  "@",
  "@",
  "@",
  "upper(@)",
  "base64encode(@)",
  "strrev(@)",
  "sha1(@)",
  "substr(@, 1, 9)",
  "urlencode(@)",
];

export function createStory(seed, { withNames = false } = {}) {
  const random = createRandom(seed);
  /** How the root gets the outputs `key`, which is sensitive, and `net` of another root. */
  const link = random.pick(["none", "remote state", "remote state", "inputs"]);
  const firstWriter = link !== "inputs" && random.chance(0.3) ? "terraform" : "landform";
  const terms = new Terms(random, link);
  const kinds = ["string", "string", "object", "object", "list", "each", "module"];
  if (random.chance(0.4)) kinds.push("password", "file");
  const times = (count, create) => Array.from({ length: count }, (_, index) => create(index));
  const blocks = [
    ...times(4 + random.below(4), (index) => objectKinds[random.pick(kinds)](`r${index}`, terms, random)),
    ...times(2 + random.below(3), (index) => outputBlock(`o${index}`, terms, random)),
  ];
  const edited = edit(blocks, terms, random);
  const singles = blocks.filter(({ address, hasKeys }) => address.startsWith("terraform_data.") && !hasKeys);
  const story = {
    seed,
    link,
    firstWriter,
    steps: [
      { code: codeOf(blocks), isLinked: link !== "none" },
      { code: codeOf(edited.blocks), isLinked: link !== "none" && edited.keepsLink },
    ],
    plainVariables: terms.plainVariables.map((name) => ({ name, changes: random.chance(0.5) })),
    rotates: random.chance(0.5),
    hasOnlyLetters: random.chance(0.2),
    /** The object whose history is viewed, if there is one. */
    watched: random.pick(singles)?.address,
    /** On the server, the code comes from a repository or from uploads. */
    hasRepository: random.chance(0.5),
    /** On the server, only the workspace says that `password` is sensitive. */
    reliesOnWorkspace: firstWriter === "landform" && random.chance(0.6),
  };
  return withNames ? addNames(story, random) : story;
}

/**
 * Add an object that is named after the sensitive variable `team`, which is no secret, and a policy that has its ID. The edit
 * changes the policy. It may add instances whose keys are that name and a provider's copy of a secret.
 */
function addNames(story, random) {
  const name = 'split("~", random_pet.named.id)[0]';
  const named = (action) => `variable "team" { sensitive = true }
resource "random_pet" "named" {
  prefix    = "s900-\${var.team}"
  separator = "~"
  length    = 1
}
resource "terraform_data" "policy" { input = "${action}-\${${name}}" }
resource "terraform_data" "vault" { input = "s904-\${var.password}" }
output "named" { value = random_pet.named.id }
`;
  const keyed = (label, key) => `resource "terraform_data" "${label}" { for_each = toset([${key}]) }\n`;
  // A rotated copy is unknown in the plan.
  const keys =
    keyed("by_name", `"s905-\${${name}}"`) + (story.rotates ? "" : keyed("by_copy", "terraform_data.vault.output"));
  const added = [named("s902"), named("s903") + (random.chance(0.7) ? keys : "")];
  return {
    ...story,
    steps: story.steps.map((step, index) => ({ ...step, code: step.code + added[index] })),
    hasNames: true,
  };
}

/** The values that the next block can use. */
class Terms {
  plainVariables = [];
  #secrets = [{ code: "var.password", isSecret: true, isMarked: true }];
  #plains = [];
  #places = 0;
  #random;

  constructor(random, link) {
    this.#random = random;
    if (link === "none") return;
    const prefix = link === "inputs" ? "var.up_" : "data.terraform_remote_state.up.outputs.";
    const key = { code: `${prefix}key`, isSecret: true, needs: "link" };
    this.#secrets.push(key, key);
    this.#plains.push({ code: `${prefix}net`, needs: "link" });
  }

  secret() {
    return this.#place(this.#random.pick(this.#secrets));
  }

  plain() {
    const reuses = this.#plains.length > 0 && this.#random.chance(0.5);
    return reuses ? this.#place(this.#random.pick(this.#plains)) : this.newVariable();
  }

  either(secretShare = 0.6) {
    return this.#random.chance(secretShare) ? this.secret() : this.plain();
  }

  newVariable() {
    const name = `plain${this.plainVariables.length + 1}`;
    this.plainVariables.push(name);
    return this.#place({ code: `var.${name}` });
  }

  /** Let later blocks use `code`, in which `@` stands for `address`. */
  offer(address, code, { isSecret = false, isMarked = false } = {}) {
    const term = { code: code.replace("@", address), isSecret, isMarked, needs: address };
    (isSecret ? this.#secrets : this.#plains).push(term);
  }

  #place(source) {
    const computed = this.#random.pick(functions).replace("@", source.code);
    return { ...source, code: `"s${this.#places++}-\${${computed}}"` };
  }
}

/** A `terraform_data` with a plain value and one that may be secret. `paths` lead to its copies of the two. */
function pairBlock(name, terms, paths, writeBody) {
  const address = `terraform_data.${name}`;
  const [first, second] = [terms.plain(), terms.either()];
  terms.offer(address, paths[0]);
  terms.offer(address, paths[1], { isSecret: second.isSecret });
  const write = (...codes) => `resource "terraform_data" "${name}" {\n  ${writeBody(...codes)}\n}`;
  return { address, terms: [first, second], write };
}

/** @type {Record<string, (name: string, terms: Terms, random: import("../../support/random.mjs").Random) => Block>} */
const objectKinds = {
  string(name, terms) {
    const [address, input] = [`terraform_data.${name}`, terms.either()];
    terms.offer(address, "@.output", { isSecret: input.isSecret });
    return { address, terms: [input], write: (code) => `resource "terraform_data" "${name}" { input = ${code} }` };
  },
  object(name, terms, random) {
    const host = random.pick(["@.output.host", "@.output.host", 'lookup(@.output, "host", "")']);
    return pairBlock(name, terms, [host, "@.output.login"], (a, b) => `input = { host = ${a}, login = ${b} }`);
  },
  list: (name, terms) => pairBlock(name, terms, ["@.output[0]", "@.output[1]"], (a, b) => `input = [${a}, ${b}]`),
  each(name, terms) {
    const writeBody = (a, b) => `for_each = toset(["a", "b"])\n  input    = { a = ${a}, b = ${b} }[each.key]`;
    return { ...pairBlock(name, terms, ['@["a"].output', '@["b"].output'], writeBody), hasKeys: true };
  },
  module(name, terms) {
    const [address, inputs] = [`module.${name}`, [terms.plain(), terms.secret()]];
    terms.offer(address, "@.name");
    terms.offer(address, "@.copy", { isSecret: true });
    terms.offer(address, "@.password", { isSecret: true, isMarked: true });
    const write = (a, b) => `module "${name}" {\n  source   = "./login"\n  name     = ${a}\n  password = ${b}\n}`;
    return { address, terms: inputs, write };
  },
  password(name, terms) {
    const [address, keeper] = [`random_password.${name}`, terms.plain()];
    terms.offer(address, "@.result", { isSecret: true, isMarked: true });
    const write = (code) =>
      `resource "random_password" "${name}" {\n  length  = 20\n  special = false\n  keepers = { name = ${code} }\n}`;
    return { address, terms: [keeper], write };
  },
  file(name, terms) {
    const write = (a, b) =>
      `resource "local_file" "${name}" {\n  filename = "\${var.files}/\${md5(${a})}"\n  content  = ${b}\n}`;
    return { address: `local_file.${name}`, terms: [terms.plain(), terms.either()], write };
  },
};

function outputBlock(name, terms, random) {
  const value = terms.either(0.35);
  const isSensitive = value.isMarked || (value.isSecret && random.chance(0.5));
  const write = (code) => `output "${name}" {\n  value = ${code}\n${isSensitive ? "  sensitive = true\n" : ""}}`;
  return { address: `output.${name}`, terms: [value], write };
}

/** Remove some blocks and perhaps the link, with all that needs them, and put plain values in place of some secrets. */
function edit(blocks, terms, random) {
  const removed = new Set(blocks.filter(() => random.chance(0.12)).map(({ address }) => address));
  if (random.chance(0.25)) removed.add("link");
  const kept = [];
  for (const block of blocks) {
    const losesSecret = block.terms.at(-1).isSecret && !block.address.startsWith("module.") && random.chance(0.15);
    const edited = losesSecret ? { ...block, terms: block.terms.with(-1, terms.newVariable()) } : block;
    if (edited.terms.some(({ needs }) => removed.has(needs))) removed.add(block.address);
    if (!removed.has(block.address)) kept.push(edited);
  }
  return { blocks: kept, keepsLink: !removed.has("link") };
}

function codeOf(blocks) {
  return blocks.map(({ terms, write }) => `${write(...terms.map(({ code }) => code))}\n`).join("");
}
