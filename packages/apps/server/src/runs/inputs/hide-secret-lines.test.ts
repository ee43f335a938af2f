import { createSecretMasker } from "@landform/plan";
import { describe, expect, it } from "vitest";
import { createLineScreen } from "./hide-secret-lines.js";

function screened(text: string, filename = "main.tf"): string {
  const lines = text.split("\n");
  const screen = createLineScreen(filename, lines, createSecretMasker(["correct-horse-battery"]));
  return [...lines.keys()]
    .map(screen)
    .map(({ text, hidden }) => (hidden ? `${text}<${hidden}>` : text))
    .join("\n");
}

describe("createLineScreen", () => {
  it.each([
    ['  password = "hunter2"', "  password = <secret>"],
    ['  password = "$ecret99"', "  password = <secret>"],
    ['  password = sensitive("hunter2")', "  password = <secret>"],
    ['  pin = sensitive("4711")', "  pin = <secret>"],
    ['  password = var.given # was "hunter2"', "  password = <secret>"],
    ['  url = "postgres://app:hunter2@db/shop"', "  url = <secret>"],
    ['  body = jsonencode({ token = "hunter2" })', "  body = <secret>"],
    [`  # ${"AKIA"}QWERTYUIOPASDFGH`, "  <secret>"],
    ['  note = "correct-horse-battery"', "  note = <secret>"],
    ['  correct-horse-battery = "a"', "<secret>"],
    [`  note = "${"a ".repeat(300)}"`, "<long>"],
    ['variable "db_password" { default = "hunter2" }', "<secret>"],
    [
      'variable "logins" {\n  sensitive = true\n  default = {\n    dana = "x"\n  }\n}',
      'variable "logins" {\n  sensitive = true\n  default = <secret>\n    <secret>\n  }\n}',
    ],
    [
      'variable "db_password" {\n  default = "hunter2"\n  type = string\n}\nvariable "size" {\n  default = 1\n}',
      'variable "db_password" {\n  default = <secret>\n  type = string\n}\nvariable "size" {\n  default = 1\n}',
    ],
    [
      'resource "aws_ssm_parameter" "token" {\n  value = <<END\nhunter2\nEND\n  tier = "Standard"\n}',
      'resource "aws_ssm_parameter" "token" {\n  value = <secret>\n<secret>\nEND\n  tier = "Standard"\n}',
    ],
    ["  private_key = <<END\nshort\nEND", "  private_key = <secret>\n<secret>\nEND"],
  ])("hides the secret of %j", (text, want) => {
    expect(screened(text)).toBe(want);
  });

  it.each([
    ["  password: `hunter2`,", "  password: <secret>"],
    ['const password = "hunter2";', "<secret>"],
    ['variable("key", {\n  sensitive: true,\n  default: "x",\n});', "<secret>\n  <secret>\n  default: <secret>\n});"],
  ])("hides the secret of %j in TypeScript", (text, want) => {
    expect(screened(text, "main.tf.ts")).toBe(want);
  });

  it.each([
    'resource "random_password" "db" {\n  length = 20\n}',
    'variable "db_password" {\n  type      = string\n  sensitive = true\n}',
    'output "token" {\n  value = module.app.token\n}',
    "  password = var.db_password",
    "  pin = sensitive(var.pin)",
    "  password = random_password.db[0].result",
    '  ami = "ami-0a1b2c3d4e5f67890"',
    '  role = "arn:aws:iam::123456789012:role/deploy"',
    '  cidr_blocks = ["10.0.0.0/16"]',
    '  source = "terraform-aws-modules/vpc/aws"',
    '  secret_id = "shop/db"',
  ])("shows %j", (text) => {
    expect(screened(text)).toBe(text);
  });
});
