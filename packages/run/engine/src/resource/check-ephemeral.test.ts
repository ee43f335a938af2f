import { DiagnosticList } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { configuredInstance } from "../../../../../tests/support/configured-instance.js";
import { attribute, blockOf, nested, nestedType } from "../../../../language/schema/src/testing.js";
import { evaluateBody } from "../evaluate/evaluate-value.js";
import { formatDiagnostics, terraform, tofu } from "../testing/engine-fixture.js";
import { checkEphemeral } from "./check-ephemeral.js";

const schema = blockOf({
  name: attribute("optional"),
  tags: attribute("optional map(string)"),
  password: attribute("optional writeOnly"),
  keys: attribute("optional writeOnly map(string)"),
  login: nested("single", { user: attribute("optional"), password: attribute("optional writeOnly") }),
  rule: nested("list", {}),
  // The legacy SDK has no nested attributes. In its schemas, a dynamic block marks only its arguments.
  options: { optional: true, nestedType: nestedType("single", {}) },
});

async function checked(body: string, dialect = tofu) {
  const address = "test_object.a";
  const { config, scope } = await configuredInstance(address, `resource "test_object" "a" {\n${body}\n}`, { dialect });
  const diags = new DiagnosticList();
  const value = evaluateBody(config.body, schema, scope, diags);
  const isFine = checkEphemeral(value, schema, { body: config.body, dialect, address }, diags);
  return { isFine, errors: diags.items.map((error) => formatDiagnostics([error])) };
}

describe.each([terraform, tofu])("$name accepts", (dialect) => {
  it.each([
    'name = "a"',
    "password = ephemeral_text",
    "keys = { a = ephemeral_text }",
    "login { password = ephemeral_text }",
    'name = sensitive("a")\npassword = ephemeral_text',
  ])("%j", async (body) => {
    expect(await checked(body, dialect)).toEqual({ isFine: true, errors: [] });
  });
});

describe("an ephemeral value that would be stored", () => {
  const advice = "so it cannot take an ephemeral value. Use a write-only argument, or a value that is not ephemeral.";
  const ofTerraform = (range: string, why: string) =>
    `error: main.tf:${range}: Invalid use of ephemeral value [test_object.a]; ${why}, ${advice}`;
  const ofTofu = (range: string, path: string) =>
    `error: main.tf:${range}: Ephemeral value used in non-ephemeral context [test_object.a]; ${path} is stored in the state, ${advice}`;
  const tags = "tags = { a = ephemeral_text, b = ephemeral_text }";
  const login = "login { user = ephemeral_text }";

  it.each([
    {
      dialect: terraform,
      body: "name = ephemeral_text",
      want: [ofTerraform("2,8-22", '"name" is stored in the state')],
    },
    { dialect: terraform, body: tags, want: [ofTerraform("2,8-50", '"tags" is stored in the state')] },
    { dialect: terraform, body: login, want: [ofTerraform("1,28-28", '"login" is a block')] },
    { dialect: tofu, body: "name = ephemeral_text", want: [ofTofu("2,8-22", ".name")] },
    { dialect: tofu, body: tags, want: [ofTofu("2,14-28", '.tags["a"]'), ofTofu("2,34-48", '.tags["b"]')] },
    { dialect: tofu, body: login, want: [ofTofu("2,16-30", ".login.user")] },
  ])("is refused by $dialect.name in $body", async ({ dialect, body, want }) => {
    expect(await checked(body, dialect)).toEqual({ isFine: false, errors: want });
  });

  it("is refused as the collection of a dynamic block", async () => {
    const body = 'dynamic "rule" {\nfor_each = ephemeral_text == "" ? [] : [1]\ncontent {}\n}';
    const { isFine, errors } = await checked(body, terraform);
    expect({ isFine, errors }).toEqual({ isFine: false, errors: [ofTerraform("1,28-28", '"rule" is a block')] });
  });
});
