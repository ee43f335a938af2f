import { formatAbsResourceInstance } from "@landform/addrs";
import { attr, createProvider, defineProvider, defineResource } from "@landform/provider-sdk";
import { describe, expect, it } from "vitest";
import { validate } from "../../operations/validate.js";
import { call, moved, object, planEdit } from "../../testing/edit-fixture.js";
import { contextFor, terraform, tofu } from "../../testing/engine-fixture.js";
import { formatValue } from "../../testing/format-plan.js";
import { TestCloud } from "../../testing/test-provider.js";

/** Has an object for every ID. */
const provider = createProvider(
  defineProvider({
    name: "test",
    version: "1.0.0",
    resources: [
      defineResource({
        type: "test_object",
        schema: { id: attr.string({ computed: true }), zone: attr.string({ computed: true }) },
        identity: { attributes: { id: "required", zone: "optional" } },
        create: ({ planned }) => planned,
        update: "stateOnly",
        read: ({ prior }) => prior,
        delete: () => undefined,
        import: ({ id, identity }) => identity ?? { id },
      }),
    ],
  }),
);
const providers = { get: () => provider };
const terraform115 = { ...terraform, version: "1.15.5" };
const modules = { "m/main.tf": object("x") };
const beforeLastName = /(?<=^|\.)(?=\w+(?:\[.*\])?$)/;
/** `to` is written without the type. */
const importing = (to, body = 'id = "i"') =>
  `import {\nto = ${to.replace(beforeLastName, "test_object.")}\n${body}\n}\n`;
/** `var.hidden` and `var.brief` are unknown to a validation. */
const variables = `variable "hidden" {\ndefault = "h"\nsensitive = true\n}\nvariable "brief" {\ndefault = "e"\nephemeral = true\n}\n`;

/** The imports as `ADDRESS=ID`, or the summaries and details of the errors. */
async function imported(after, options = {}) {
  const { value, diagnostics } = await planEdit({ after: after + variables, modules, providers, ...options });
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  if (errors.length > 0) return errors.map(({ summary, detail }) => `${summary}: ${detail}`).join("\n");
  return value.changes
    .flatMap(({ address, change: { importing: source } }) => {
      const id = source?.concealed ? "(hidden)" : (source?.id ?? formatValue(source?.identity));
      return source === undefined ? [] : `${formatAbsResourceInstance(address).replace("test_object.", "")}=${id}`;
    })
    .join(" ");
}

/** A string is the whole result, and a regular expression stands for one error. */
async function expectInBoth(config, inTerraform, inTofu = inTerraform) {
  for (const [dialect, want] of [
    [terraform115, inTerraform],
    [tofu, inTofu],
  ]) {
    const found = await imported(config, { dialect });
    if (typeof want === "string") expect(found, dialect.name).toBe(want);
    else expect(found.split("\n"), dialect.name).toEqual([expect.stringMatching(want)]);
  }
}

describe("what an import block imports", () => {
  it.each([
    ['id = "i"', "a=i"],
    ["id = 5", "a=5"],
    ["id = []", /string/],
    ["id = null", /import ID cannot be null/, /import id cannot be null/],
    ["id = uuid()", /"id" is not known until apply/],
    ['id = tonumber("x")', /^Invalid function argument/],
    ['id = ""', /empty string/, ""],
    ["id = var.hidden", "a=(hidden)", /cannot be sensitive/],
    ["id = var.brief", "a=(hidden)", /cannot be ephemeral/],
    ['identity = { id = "i" }', 'a={id: "i", zone: null}'],
    ['identity = { zone = "z" }', /"id" is required/],
    ["identity = null", /import identity cannot be null/],
    ["identity = { id = uuid() }", /"identity" is not known until apply/],
    ["identity = { id = var.hidden }", "a=(hidden)", /cannot be sensitive/],
    ["identity = { id = var.brief }", /identity cannot be ephemeral/],
  ])("%s", (source, inTerraform, inTofu) => expectInBoth(object("a") + importing("a", source), inTerraform, inTofu));

  it("is decided by the later of two blocks in Terraform", () => {
    const twice = ["1", "2"].map((id) => importing("a[each.key]", `for_each = [0]\nid = "${id}"`)).join("");
    return expectInBoth(object("a", "count = 1") + twice, "a[0]=2", /^Duplicate import configuration/);
  });

  it("cannot be an identity if the type has none", async () => {
    const config = object("a") + importing("a", 'identity = { id = "i" }');
    expect(await imported(config, { providers: undefined })).toMatch(/^[^\n]*identity[^\n]*$/i);
  });

  it("is nothing if the state has the object", async () => {
    expect(await imported(object("a") + importing("a"), { stored: ["test_object.a"] })).toBe("");
  });
});

describe("the for_each of an import block", () => {
  it.each([
    ['{ k = "i" }', 'a["k"]=i'],
    ['tomap({ k = "i" })', 'a["k"]=i'],
    ['toset(["k"])', 'a["k"]=k'],
    ["{}", ""],
    ["null", "", /^Invalid for_each argument/],
    ['"k"', /must be a collection/, /^Invalid for_each argument/],
    ['tonumber("x")', /^Invalid function argument/],
    ["toset([uuid()])", /for_each of this import block is not known/],
    ['split(",", uuid())', /for_each of this import block is not known/, /^Invalid for_each argument/],
    ['sensitive({ k = "i" })', 'a["k"]=i', /^Invalid for_each argument/],
    ['var.brief == "" ? {} : { k = "i" }', /comes from an ephemeral value/, /^Invalid for_each argument/],
  ])("%s", (collection, inTerraform, inTofu) => {
    const block = importing("a[each.key]", `for_each = ${collection}\nid = each.value`);
    return expectInBoth(object("a", "for_each = { k = 1 }") + block, inTerraform, inTofu);
  });
});

it.each([
  { collection: "toset([uuid()])", want: { causedByUnknown: true } },
  { collection: 'var.brief == "" ? {} : { k = "i" }', want: { causedBySensitive: true } },
])(
  "says what is wrong with the for_each $collection, for the values that an error shows",
  async ({ collection, want }) => {
    const after = object("a") + importing("a", `for_each = ${collection}\nid = "i"`) + variables;
    const { diagnostics } = await planEdit({ after, providers, dialect: terraform115 });
    expect(diagnostics).toMatchObject([{ extra: want }]);
  },
);

describe("a key in the address of an import block", () => {
  const inTofu = (reason) => new RegExp(`^Import block 'to' address contains an invalid key.*${reason}`);

  it.each([
    ["a[each.value]", "[1]", "a[1]=i"],
    ["a[each.key]", '["x", "y"]', "a[0]=i a[1]=i"],
    ["module.m[each.value].x", '["k"]', 'module.m["k"].x=i'],
    ["a[local.one]", "[0]", /"local" cannot be used here/, "a[1]=i"],
    ["a[each.value]", "[true]", /must be a string or a whole number/, inTofu("wrong type")],
    ["a[each.value]", "[tonumber(null)]", /must be a string or a whole number/, inTofu("is null")],
    ["a[each.value]", "[length(uuid())]", /not known until apply/, inTofu("not known until apply")],
    ["a[each.value]", "[sensitive(1)]", /cannot be sensitive/, inTofu("is sensitive")],
    ["a[each.value.none]", "[{}]", /^Unsupported attribute/],
    ["module.m[each.value.none].x", "[{}]", /^Unsupported attribute/],
    ["a[each.value]", "[2]", /import target test_object.a\[2\] is not declared/],
  ])("%s for each of %s", (to, collection, inTerraform, inOpenTofu) => {
    const declared = `${object("a", "count = 2")}${call("m", "for_each = { k = 1 }")}locals { one = 1 }\n`;
    return expectInBoth(declared + importing(to, `for_each = ${collection}\nid = "i"`), inTerraform, inOpenTofu);
  });

  it("may be computed without for_each only in OpenTofu", async () => {
    const config = `${object("a", "count = 2")}${importing("a[0 + 1]")}`;
    expect(await imported(config)).toBe("a[1]=i");
    expect(await imported(config, { dialect: terraform115 })).toMatch(/^Invalid expression: .*\nInvalid address: .*$/);
  });
});

describe("validation", () => {
  async function errorsIn(config, dialect = terraform115) {
    const context = await contextFor({ "main.tf": config + variables, ...modules }, new TestCloud(), dialect);
    const { diagnostics } = await validate({ ...context, providers });
    return diagnostics.map(({ detail }) => detail.split(/\.(?: |$)/)[0]).join("; ");
  }

  it.each([
    ["", "a[0]", "The target resource does not use count"],
    ["", 'a["k"]', "The target resource does not use for_each"],
    ["count = 1", "a", "The target resource is using count"],
    ["for_each = {}", "a", "The target resource is using for_each"],
    ["count = 1", "a[5]", ""],
    ["for_each = {}", 'a["k"]', ""],
  ])("of the key is Terraform's alone: %j, %s", async (repetition, to, want) => {
    expect(await errorsIn(object("a", repetition) + importing(to))).toBe(want);
    expect(await errorsIn(object("a", repetition) + importing(to), tofu)).toBe("");
  });

  it.each([
    ["a", "id = test_object.b.id", ""],
    ["a", "id = var.hidden", ""],
    ["a", "identity = { id = test_object.b.id }", ""],
    ["a", 'for_each = toset([test_object.b.id])\nid = "i"', ""],
    ["a", "id = null", "The import ID cannot be null"],
    ["a", "identity = null", "The import identity cannot be null"],
    ["a[0]", "id = null", "The target resource does not use count"],
    ["a", "for_each = [null, null]\nid = each.value", "The import ID cannot be null"],
    ["a", "id = test_object.a.id", "The import ID cannot reference the resource being imported"],
    ["a", "id = test_object.a[0].id", "The import ID cannot reference the resource being imported"],
    [
      "a",
      "for_each = [test_object.a]\nid = null",
      expect.stringMatching(/^This for_each refers to the resource[^;]*$/),
    ],
    ["module.m.x", "id = test_object.x.id", ""],
    ["module.gone.x", 'id = "i"', "The import target module.gone.test_object.x is not declared in the configuration"],
    ["z", 'id = "i"', ""],
    ["z", "id = test_object.b.id", ""],
    ["z", "id = null", "The import ID cannot be null"],
    ["z", "identity = null", "The import identity cannot be null"],
    ["z", "identity = { id = var.hidden }", ""],
    ["z[0]", "identity = null", "-generate-config-out cannot write a resource that has count or for_each"],
    ["z", 'for_each = 1\nid = "i"', "-generate-config-out cannot write a resource that has count or for_each"],
    ["z[0]", "id = null", "-generate-config-out cannot write a resource that has count or for_each"],
    ["z", 'for_each = [1]\nid = "i"', "-generate-config-out cannot write a resource that has count or for_each"],
    ["z[each.key]", 'for_each = var.hidden == "" ? [] : [1]\nid = "i"', "The target resource does not use for_each"],
    ["z[each.key]", 'for_each = 1\nid = "i"', 'The "for_each" expression must be a collection'],
    [
      "module.m.z",
      'id = "i"',
      "module.m.test_object.z has no resource block, and none can be generated inside a child module",
    ],
  ])("in Terraform of an import to %s with %j", async (to, body, want) => {
    expect(await errorsIn(object("a") + object("b") + object("x") + call("m") + importing(to, body))).toEqual(want);
  });

  it.each([
    { dialect: terraform115, want: 1 },
    { dialect: tofu, want: 2 },
  ])("reports $want of two wrong blocks for a resource in $dialect.name", async ({ dialect, want }) => {
    const blocks = importing("a[0]") + importing("a[1]", "id = null") + importing("a[2]", "id = null");
    expect((await errorsIn(object("a", "count = 3") + blocks, dialect)).match(/cannot be null/g)).toHaveLength(want);
  });

  it("in OpenTofu accepts keys that are not known yet", async () => {
    const block = importing("a[each.key]", "for_each = toset([test_object.b.id])\nid = each.value\n");
    expect(await errorsIn(object("a", "for_each = {}") + object("b") + block, tofu)).toBe("");
  });
});

describe("an import without a resource block", () => {
  const terraform16 = { ...terraform, version: "1.6.6" };
  const terraform18 = { ...terraform, version: "1.8.5" };

  it.each([
    {
      dialect: tofu,
      to: "z",
      want: /^Configuration for import target does not exist: The import target test_object.z is not/,
    },
    { dialect: terraform115, to: "z", want: /^Configuration for import target does not exist: .* or generate it with/ },
    { dialect: terraform16, to: "z", want: /^Import block target does not exist/ },
    { dialect: tofu, to: "module.gone.z", want: /The import target module.gone.test_object.z is not declared/ },
    { dialect: terraform18, to: "module.m.z", want: /module.m.test_object.z/ },
  ])("is refused by $dialect.name $dialect.version: $to", async ({ dialect, to, want }) => {
    expect(await imported(call("m") + importing(to), { dialect })).toMatch(want);
  });

  it("is ignored by Terraform if another resource is targeted", async () => {
    expect(await imported(object("a") + importing("z"), { dialect: terraform115, targets: ["test_object.a"] })).toBe(
      "",
    );
  });

  it.each([
    { to: "z", want: /^Cannot import to a move source[^\n]*$/ },
    { to: "a", want: /^a=i$/ },
  ])("is explained by Terraform 1.6 if a moved block has renamed it: $to", async ({ to, want }) => {
    const config = object("a") + moved("test_object.z", "test_object.a") + importing(to);
    expect(await imported(config, { dialect: terraform16 })).toMatch(want);
  });

  it.each([
    { dialect: tofu, to: "z", want: /^z=i$/ },
    { dialect: terraform115, to: "z", want: /^z=i$/ },
    { dialect: tofu, to: "module.m.z", want: /^Cannot generate configuration for resource inside sub-module/ },
    { dialect: tofu, to: "z[0]", want: /^Configuration generation for count and for_each .*: test_object.z\[0\] has/ },
    { dialect: tofu, to: "z[0 + 1]", want: /^Configuration generation for count and for_each .*: test_object.z has/ },
  ])("gets a generated block in $dialect.name only if it is simple: $to", async ({ dialect, to, want }) => {
    expect(await imported(call("m") + importing(to), { dialect, generateConfigPath: "generated.tf" })).toMatch(want);
  });
});
