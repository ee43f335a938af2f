import { expect, it } from "vitest";
import { sourceLookup } from "./source-lookup.js";

const declarations = {
  "main.tf": 'variable "pw" {\n  sensitive = true\n}\nvariable "open" {}\nvariable "token_ttl" {}\n',
  "more.tf.json": '{"variable": {"pin": {"ephemeral": true}}}',
};

it.each([
  { file: "a.tfvars", text: 'open = 1\npw = "x\\q"\nopen = 2', want: [2] },
  { file: "a.tfvars", text: "pw = <<E\nabc=\nE\nopen = 1", want: [1, 2, 3] },
  { file: "a.tfvars", text: "pw = {\n  open = 1\n}\ntoken_ttl = 1", want: [1, 2, 3] },
  { file: "a.tfvars", text: 'open = 1\npw "x"', want: [2] },
  { file: "a.json", text: '{"open": x, "pin": "1"}', want: [1] },
  { file: "a.tftest.hcl", text: 'variables {\n  pw = "x"\n}\nc = var.pw == 1', want: [2] },
  { file: "landform.roots.hcl", text: 'a = 1\nb = sensitive({\n  c = ")"\n})\nd = 1', want: [2, 3, 4] },
  { file: "landform.roots.hcl", text: 'locals {\n  a = "x"\n}\nb = sensitive(local.a)\nc = 1', want: [2, 4] },
  { file: "s3.tfbackend", text: 'bucket = "b"\nsecret_key = "x', want: [2] },
  { file: "a.tf", text: 'variable "a" {\n  default = [\n"x\\q"]\n  sensitive = true\n}', want: [2, 3] },
  { file: "a.tf", text: 'variable "a" {\n  default = "x\\q"\n}', want: [] },
  { file: "a.tfcomponent.hcl", text: 'variable "a" {\n  default = "x"\n  ephemeral = true\n}', want: [2] },
  { file: "a.tfcomponent.hcl", text: 'component "a" {\n  inputs = { token = var.pw }\n}', want: [] },
  { file: "a.tf.json", text: '{"variable": {"a": {\n"default": "x",\n"sensitive": true}}}', want: [2] },
])("finds the secret lines of $file: $text", ({ file, text, want }) => {
  const lookup = sourceLookup(new Map(Object.entries({ ...declarations, [file]: text })));
  const lines = text.split("\n").map((_, index) => index + 1);
  expect(lines.filter((line) => lookup.hasSecret?.(file, line, line))).toEqual(want);
});
