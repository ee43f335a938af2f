// @module-tag long
import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { createPluginProvider } from "@landform/provider-protocol";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { platform } from "../../support/provider-mirror.js";
import { providerMirror } from "../real-services.js";
import { startProviders } from "../running-provider.js";
import { createChoices } from "../schemas/choices.js";
import { compareTests } from "./compare-tests.js";
import { minimalConfig } from "./minimal-config.js";
import { references } from "./references.js";
import { dumpPrefix } from "./test-log.js";

/** For a longer run: `LANDFORM_MOCKED_PROVIDERS=kubernetes,aws,google,azurerm LANDFORM_CASES=200`. */
const names = process.env.LANDFORM_MOCKED_PROVIDERS?.split(",");
const count = Number(process.env.LANDFORM_CASES ?? 40);
/** Each tool starts a provider many times, which takes seconds for a large one. */
const compared = names === undefined ? references.slice(0, 1) : references;
const runs = names === undefined ? ["create"] : ["create", "again"];

describe.each(names ?? ["aws"])("a mock of the provider %s (needs that provider, and terraform or tofu)", (name) => {
  const home = path.join(providerMirror, "registry.terraform.io", "hashicorp", name);
  const isInstalled = existsSync(home);
  let configs: ReadonlyMap<string, object>;
  let directory: string;
  beforeAll(async () => {
    if (!isInstalled) return;
    directory = path.join(home, readdirSync(home).sort().at(-1), platform);
    const file = readdirSync(directory).find((each) => each.startsWith("terraform-provider-"));
    configs = await minimalConfigs(path.join(directory, file), name);
  });

  it.for(compared)("applies like $dialect", async (reference, { skip }) => {
    skip(!isInstalled || !reference.isInstalled);
    const files = filesFor(name, configs, directory);
    // Not every provider of a longer run can be started beforehand.
    const running = await startProviders(providerMirror, names === undefined ? [name] : []);
    onTestFinished(running.close);
    const env = { TF_CLI_CONFIG_FILE: "cli.tfrc", ...running.env };
    const { theirs, differences } = await compareTests(name, files, reference, [], env);
    expect(differences.slice(0, 10)).toEqual([]);
    expect(Object.keys(theirs[`main.tftest.hcl/${runs.at(-1)}`].objects)).toHaveLength(configs.size);
    expect(configs.size).toBeGreaterThan(0);
  });
});

/** For `count` resource types in a fixed random order, without those for which no valid configuration is found. */
async function minimalConfigs(executable: string, name: string): Promise<ReadonlyMap<string, object>> {
  const provider = await createPluginProvider({ executable, name })();
  try {
    const { resourceTypes } = await provider.schemas();
    const places = Array.from({ length: 1000 }, (_, index) => index);
    const order = Array.from(resourceTypes.keys(), (type) => ({
      type,
      place: createChoices(type).pick("place", places),
    }));
    const configs = new Map<string, object>();
    const failed: string[] = [];
    for (const { type } of order.sort((a, b) => a.place - b.place)) {
      const config = await minimalConfig(provider, type, resourceTypes.get(type));
      if (config === undefined) failed.push(type);
      else if (configs.set(type, config).size === count) break;
    }
    if (names) console.log(`${name}: ${configs.size} types. No valid configuration for ${failed.length}: ${failed}`);
    return configs;
  } finally {
    await provider.close();
  }
}

/** `-verbose` would print the provider's whole schema for each run, so failing assertions print the objects instead. */
function filesFor(name: string, configs: ReadonlyMap<string, object>, directory: string): Record<string, string> {
  const resource = Object.fromEntries(Array.from(configs, ([type, config]) => [type, { a: config }]));
  const dumps = Array.from(
    configs.keys(),
    (type) => `  assert {
    condition     = ${type}.a == null
    error_message = "${dumpPrefix}${type} \${nonsensitive(sensitive(jsonencode(${type}.a)))}"
  }\n`,
  ).join("");
  return {
    "main.tf.json": JSON.stringify({ resource }, undefined, 1),
    "main.tftest.hcl": `mock_provider "${name}" {}\n${runs.map((run) => `run "${run}" {\n${dumps}}\n`).join("")}`,
    "cli.tfrc": `provider_installation {\n  dev_overrides {\n    "hashicorp/${name}" = ${JSON.stringify(directory)}\n  }\n}\n`,
  };
}
