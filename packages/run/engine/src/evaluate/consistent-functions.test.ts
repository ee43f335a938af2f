import { nodeCrypto } from "@landform/lang/node";
import { expect, it } from "vitest";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { contextFor, formatDiagnostics, planRequest, terraform } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";

const local = 'locals { text = file("data") }\n';
const provider = (region: string) => `provider "test" { region = ${region} }\n`;
const user = (text: string) => `resource "test_object" "b" { name = "\${test_object.a.id}\${${text}}" }\n`;

// Terraform 1.15.5 refuses and accepts the same kinds of read.
it.each([
  ["a local value", true, local + user("local.text")],
  ["a module's local value", true, `module "m" { source = "./m" }\n${user("module.m.text")}`],
  ["a template with an unknown variable", true, user('templatefile("template", { id = test_object.a.id })')],
  ["a provider block", false, provider('file("data")')],
  ["a provider block's template", false, provider('templatefile("template", { id = 1 })')],
  ["a provider block's local value", true, local + provider("local.text")],
  ["a provider block and a resource", true, provider('file("data")') + user('file("data")')],
  ["a provisioner", false, 'resource "test_object" "b" {\n provisioner "local-exec" { command = file("data") }\n}'],
])("an edited file in %s stops the apply: %s", async (_, isRefused, source) => {
  const texts = { data: "planned", template: `\${id}\${file("data")}` };
  const files = { read: (name) => Buffer.from(texts[name]), kindOf: () => "file", workingDirectory: () => "/project" };
  const config = {
    "main.tf": `resource "test_object" "a" {}\n${source}`,
    "m/main.tf": `${local}output "text" { value = local.text }`,
  };
  const context = {
    ...(await contextFor(config, new TestCloud(), { ...terraform, version: "1.15.5" })),
    functionAccess: { files, crypto: nodeCrypto },
  };
  const { value } = await plan(context, planRequest);
  texts.data = "edited";
  const { diagnostics } = await apply(context, { plan: value, variables: new Map() });
  expect(formatDiagnostics(diagnostics)).toMatch(isRefused ? /function returned an inconsistent result/ : /^$/);
});
