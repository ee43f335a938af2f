import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { platformOf } from "@landform/installer";
import { createDiskSchemaStore } from "@landform/provider-protocol";
import { describe, expect, it, onTestFinished } from "vitest";
import { uriOf } from "./document.js";
import { Workspace } from "./workspace.js";

function openFolder(files: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(path.join(tmpdir(), "landform-workspace-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const at = (name: string): string => path.join(folder, name);
  const write = (name: string, text: string): Promise<void> => {
    mkdirSync(path.dirname(at(name)), { recursive: true });
    writeFileSync(at(name), text);
    return nextTurn();
  };
  for (const [name, text] of Object.entries(files)) void write(name, text);
  const workspace = new Workspace({ HOME: folder, XDG_CACHE_HOME: at(".cache") }, new AbortController().signal);
  workspace.folders = [folder];
  const type = (name: string, text: string): void =>
    workspace.edit(at(name), { uri: uriOf(at(name)), version: 1, text });
  return { workspace, at, write, type };
}

const calls = (source: string, name = "m"): string => `module "${name}" {\n  source = "${source}"\n}\n`;

describe("modules", () => {
  it("loads again only those that read a changed file", async () => {
    const { workspace, at, write, type } = openFolder({
      ".git/HEAD": "",
      "a/main.tf": calls("../m"),
      "b/main.tf": "",
      "m/main.tf": "",
    });
    const names = ["a", "b", "m"];
    const load = () => Promise.all(names.map((name) => workspace.module(at(name))));
    let before = await load();
    const reloaded = async (): Promise<readonly string[]> => {
      const [earlier, now] = [before, await load()];
      before = now;
      return names.filter((_, index) => earlier[index] !== now[index]);
    };
    expect(await reloaded()).toEqual([]);
    type("m/unsaved.tf", 'variable "v" {}');
    expect(await reloaded()).toEqual(["a", "m"]);
    expect([...(before[0]?.root.children.get("m")?.module.variables.keys() ?? [])]).toEqual(["v"]);
    await write("b/main.tf", "locals {}");
    expect(await reloaded()).toEqual(["b"]);
    await write("a/.terraform/modules/modules.json", '{"Modules":[]}');
    expect(await reloaded()).toEqual(["a"]);
    await write(".terraform-version", "1.11.4");
    expect(await reloaded()).toEqual(names);
    expect(before[0]?.surroundings.dialect.name).toBe("terraform");
  });

  it("finds the calls from roots, direct or not", async () => {
    const { workspace, at, type } = openFolder({
      "a/main.tf": calls("../outer/") + calls("../m", "direct"),
      "b/main.tf.json": '{ "module": { "m": { "source": "../m" } } }',
      "c/main.tf": '# source = "../a"',
      "outer/main.tf": calls("../m", "inner"),
      "m/main.tf": "",
    });
    type("c/new.tf", calls("../m"));
    const callers = await workspace.callers(at("m"));
    const found = callers.map(({ module, node }) => [path.basename(module.directory), ...node.path].join(" "));
    expect(found.sort()).toEqual(["a direct", "a m inner", "b m", "c m"]);
    expect(await workspace.callers(at("m"), 1)).toHaveLength(1);
  });
});

describe("schemas", () => {
  const provider = { hostname: "registry.terraform.io", namespace: "hashicorp", type: "x" };
  const address = Object.values(provider).join("/");
  const lock = `provider "${address}" {\n  version = "1.0.0"\n  hashes  = ["h1:other", "h1:own"]\n}\n`;
  const requires = (version: string) => `terraform {\n required_providers {\n x = { version = "${version}" }\n }\n}\n`;

  it("come from the cache, by the lock file of the module or of a caller", async () => {
    const { workspace, at, write } = openFolder({
      "a/main.tf": calls("../m") + calls("../newer", "newer"),
      "m/main.tf": requires(">= 1"),
      "newer/main.tf": requires(">= 2"),
    });
    // A response whose only field is an empty schema of the provider.
    const schemas = Uint8Array.of(0x0a, 0);
    await createDiskSchemaStore(at(".cache/landform/provider-schemas"), "h1:own", { OTHER: "1" }).save({ schemas });
    const find = () =>
      Promise.all(
        ["a", "m", "newer"].map(
          async (name) => !!(await workspace.schemas(await workspace.module(at(name)), provider)),
        ),
      );
    expect(await find()).toEqual([false, false, false]);
    await write("a/.terraform.lock.hcl", lock);
    expect(await find()).toEqual([true, true, false]);
  });

  it.skipIf(process.platform === "win32").each([true, false])(
    "start a broken provider once if trusted is %s (needs Linux or macOS)",
    async (trusted) => {
      const executable = `.terraform/providers/${address}/1.0.0/${platformOf(process)}/terraform-provider-x_v1.0.0`;
      const { workspace, at, type } = openFolder({
        ".terraform.lock.hcl": lock,
        [executable]: "#!/bin/sh\necho >>starts\n",
      });
      chmodSync(at(executable), 0o755);
      workspace.settings = { ...workspace.settings, trusted };
      for (const text of ["", "locals {}"]) {
        type("main.tf", text);
        expect(await workspace.schemas(await workspace.module(at("")), provider)).toBeUndefined();
      }
      expect(existsSync(at("starts")) && readFileSync(at("starts"), "utf8")).toBe(trusted && "\n");
    },
  );
});
