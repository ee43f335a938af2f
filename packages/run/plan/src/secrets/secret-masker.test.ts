import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { maskPlanJson } from "./mask-plan-json.js";
import { createSecretMasker } from "./secret-masker.js";

const base64 = (text) => Buffer.from(text).toString("base64");

/** `*` stands for a placeholder. */
const cases = [
  ["inside a text", ["hunter2"], "db://app:hunter2@host", "db://app:*@host"],
  ["inside a word", ["hunter2"], "xhunter2x", "x*x"],
  ["the longest of two", ["s3cret", "s3cret-more"], "s3cret-more!", "*!"],
  ["one that ends with another", ["my-s3cret", "s3cret"], "my-s3cret!", "*!"],
  ["two that overlap", ["s3cret-one", "one-and-two"], "s3cret-one-and-two.", "**."],
  ["a short one as a word", ["1234"], "pin 1234, port 12345", "pin *, port 12345"],
  ["a very short one alone", ["db"], "db", "*"],
  ["a very short one in a text", ["db"], "the db", "the db"],
  ["a plain word as a word", ["postgres"], "postgresql://postgres@db", "postgresql://*@db"],
  ["no literal", ["true", ""], "true", "true"],
  ["jsonencode", ['a"b<c\\d'], '{"k":"a\\"b\\u003cc\\\\d"}', '{"k":"*"}'],
  ["urlencode", ["p@ss w*rd~"], "?p=p%40ss+w%2Ard~&q", "?p=*&q"],
  ["base64encode", ["hunter2"], `Basic ${base64("app:hunter2")}`, "Basic *"],
  ["base64gzip", ["hunter2"], gzipSync("pw: hunter2").toString("base64"), "*"],
  ...["a", "ab", "ab-", "abc/", "abcd_"].flatMap((prefix) => [
    [`base64encode after ${prefix}`, ["hunter-two"], `url ${prefix}${base64("u:hunter-two")}/x`, "url *"],
    [`base64gzip after ${prefix}`, ["hunter2"], `${prefix}${gzipSync("pw: hunter2").toString("base64")}`, "*"],
    [`base64encode twice after ${prefix}`, ["hunter2"], `${prefix}${base64(base64("hunter2"))}`, "*"],
  ]),
  ["base64decode", [base64("hunter2")], "is hunter2", "is *"],
  ["jsondecode", ['{"user":"app","password":"hunter2"}'], "app password hunter2", "app password *"],
  ["no plain word of a document", ['{"user":"postgres","password":"hunter2"}'], "postgres hunter2", "postgres *"],
  ["trimspace", [" hunter2\n"], "[hunter2]", "[*]"],
  ["indent", ["first line\nsecond line\n"], "key: first line\n  second line", "key: *"],
  ["jsonencode twice", ['a"b<cdef'], String.raw`"{\"k\":\"a\\\"b\\u003ccdef\"}"`, String.raw`"{\"k\":\"*\"}"`],
  ["folded yamlencode", ["one two  three"], '"k": "one two\n  \\ three"\n', '"k": "*"\n'],
  ["folded yamlencode in JSON", ['one "two'], String.raw`"\"one\n  \\\"two\""`, String.raw`"\"*\""`],
  ["the escapes of YAML", ["pass\x1bword😀"], String.raw`"pass\eword\U0001F600"`, '"*"'],
  ["urlencode of JSON", ['a"b c%25d'], `q=${encodeURIComponent(JSON.stringify('a"b c%25d'))}`, "q=%22*%22"],
  ["base64encode twice", ["hunter2"], base64(JSON.stringify({ auth: base64("u:hunter2") })), "*"],
  ["no other function", ["hunter2"], "HUNTER2", "HUNTER2"],
];

describe.each(cases)("%s", (_, secrets, text, want) => {
  it("is masked in a message, and hides the whole value in a JSON plan", () => {
    const { hasSecret, maskMessage } = createSecretMasker(secrets);
    const document = maskPlanJson(JSON.stringify({ variables: { v: { value: text } } }), secrets);
    expect(maskMessage(text).replaceAll("(sensitive value)", "*")).toBe(want);
    expect(JSON.parse(document).variables.v.value).toBe(want === text ? text : "(sensitive value 1)");
    expect(hasSecret(text)).toBe(want !== text);
  });
});

it.each([
  ["  # module.m.terraform_data.x will be created"],
  ['  + resource "terraform_data" "x" {'],
  ['terraform_data.x["terraform"]: Creating...'],
  ["  with terraform_data.x,"],
  ['  on terraform.tf line 1, in data "terraform_a" "b":', '  on *.tf line 1, in data "terraform_a" "b":'],
  ["  # (moved from terraform_data.x)"],
  ["Rename terraform_data.known."],
  ["Rename terraform_data.other.", "Rename *_data.other."],
  ["Use terraform_data.known.terraform.", "Use terraform_data.known.*."],
  ['Use terraform_data.known["terraform"].'],
  [String.raw`Use -replace="terraform_data.known[\"terraform\"]".`],
  ['No terraform_data.known["terraform2"].', 'No terraform_data.known["*2"].'],
  ['      + terraform = "terraform"', '      + terraform = "*"'],
  ['          ~ "terraform" = "a terraform"', '          ~ "terraform" = "a *"'],
  ["terraform_data.x (local-exec): terraform_data.y", "terraform_data.x (local-exec): *_data.y"],
  ["terraform_data.x: Refreshing state... [id=terraform]", "terraform_data.x: Refreshing state... [id=*]"],
  ["    token = abc", "    *"],
])("keeps the names in %s", (text, want = text) => {
  const { maskMessage } = createSecretMasker(
    ["terraform", "[default]\ntoken = abc"],
    ["terraform_data.known", 'terraform_data.known["terraform"]'],
  );
  expect(maskMessage(text).replaceAll("(sensitive value)", "*")).toBe(want);
});

it("keeps the type and the name in the source lines of a diagnostic", () => {
  const text = '  on main.tf line 9, in resource "postgres_role" "admin":\n   9: resource "postgres_role" "admin" {\n';
  expect(createSecretMasker(["postgres", "admin"]).maskMessage(`${text}postgres`)).toBe(`${text}(sensitive value)`);
});

it.each([
  [
    "postgres_role",
    "The password postgres is too weak for a postgres_role.",
    "The password * is too weak for a postgres_role.",
  ],
  ["postgres_role", "No postgres_user.", "No *_user."],
  ["postgres", "No postgres.", "No *."],
])("keeps the known type %s only where it cannot be a word: %s", (type, text, want) => {
  expect(createSecretMasker(["postgres"], [type]).maskMessage(text).replaceAll("(sensitive value)", "*")).toBe(want);
});

it.each([
  ['The variable "postgres_version" is not set. Set TF_VAR_postgres_version.'],
  ['variable "postgres" {}'],
  ["var.postgres_typo and local.postgres_url"],
  ["Did you mean postgres_url?"],
  ["See var.postgres_typo."],
  ["Cannot reach my-local.postgres_host.", "Cannot reach my-local.*_host."],
  ["The user postgres_admin is locked.", "The user *_admin is locked."],
  ['Unexpected output "postgres" from local.postgres', 'Unexpected output "*" from local.*'],
])("masks no name of the code in %s", (text, want = text) => {
  const { maskMessage } = createSecretMasker(["postgres"], ["local.postgres_url"]);
  expect(maskMessage(text).replaceAll("(sensitive value)", "*")).toBe(want);
});

it("keeps a known type that is itself a secret", () => {
  const { maskMessage } = createSecretMasker(["db_user"], ["db_user"]);
  expect(maskMessage("A db_user needs a name.")).toBe("A db_user needs a name.");
});
