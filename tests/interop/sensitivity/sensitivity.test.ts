// @module-tag long
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { dialects } from "@landform/dialect";
import { afterAll, describe, it } from "vitest";
import { cleanEnvironment } from "../../support/sandbox.js";
import { ourProgram, realProgram } from "../programs.js";
import { haveMirror, overridingConfig, providerMirror } from "../real-services.js";
import { needsProviders, observe } from "./observe.js";
import { scenarios } from "./scenarios.js";

// LANDFORM_SENSITIVITY_TOOLS lists other executables to compare with, separated by commas.
const tools = process.env.LANDFORM_SENSITIVITY_TOOLS?.split(",");
const root = mkdtempSync(path.join(tmpdir(), "landform-sensitivity-"));
const env = { TF_CLI_CONFIG_FILE: path.join(root, "cli.tfrc") };
writeFileSync(
  env.TF_CLI_CONFIG_FILE,
  `provider_installation {\n  filesystem_mirror { path = "${providerMirror}" }\n}\n`,
);
const theirEnv = { TF_CLI_CONFIG_FILE: path.join(root, "overrides.tfrc") };
const providers = haveMirror ? ["random", "local", "tls", "kubernetes"] : [];
writeFileSync(theirEnv.TF_CLI_CONFIG_FILE, overridingConfig(providerMirror, providers));
afterAll(() => rmSync(root, { recursive: true, force: true }));

describe.each(tools ?? ["terraform"])("%s", (tool) => {
  const [, product, version] =
    /^(\w+) v(\S+)/m.exec(spawnSync(tool, ["version"], { env: cleanEnvironment(), encoding: "utf8" }).stdout ?? "") ??
    [];
  const release = `${product === "OpenTofu" ? "tofu" : "terraform"}-${version}`;
  const dialect = version === dialects.terraform.version ? "terraform" : release;

  it.for(scenarios)("$name", { timeout: 300_000 }, async (scenario, { expect, skip }) => {
    skip(version === undefined, `${tool} is not installed`);
    skip(!haveMirror && needsProviders(scenario), "LANDFORM_TEST_MIRROR does not name a mirror of providers");
    const directory = () => mkdtempSync(path.join(root, "run-"));
    const expected = await observe(realProgram(tool), scenario, directory(), theirEnv, { hasOverrides: true });
    skip(/Error: (Unsupported (argument|block)|Call to unknown)/.test(expected.text), "the release lacks this syntax");
    const actual = await observe(ourProgram(dialect), scenario, directory(), env);
    expect(actual.facts).toEqual(expected.facts);
    // A diagnostic may quote the source line that has the constant.
    expect(actual.text.replace(/^ +\d+: .*/gm, "")).not.toContain("PLANTED");
  });
});
