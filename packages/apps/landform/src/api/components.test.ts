import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { dialects } from "@landform/dialect";
import { openProject } from "@landform/project";
import { memoryBackend, open } from "landform";
import { expect, it, onTestFinished } from "vitest";
import { declarationsOf } from "./declarations.js";

const imports = 'import { assets, bundle, component, output, provider, resource, terraform } from "landform/config";\n';

function rootWith(program, others = {}) {
  const top = mkdtempSync(path.join(tmpdir(), "components-"));
  onTestFinished(() => rmSync(top, { recursive: true }));
  for (const [name, text] of Object.entries({ "infra/main.tf.ts": imports + program, ...others })) {
    mkdirSync(path.dirname(path.join(top, name)), { recursive: true });
    writeFileSync(path.join(top, name), text);
  }
  return path.join(top, "infra");
}

it("passes a component's options on, and lets others depend on it", async () => {
  const root = rootWith(`const first = resource("random_id", "first");
    const options = { providers: { aws: provider("aws", { alias: "west" }) }, depends_on: [first] };
    const site = await component("site", options, async () => {
      await null;
      component("in", () => resource("aws_vpc", "a"));
      return { id: resource("random_id", "b").id };
    });
    resource("aws_vpc", "last", { depends_on: [site] });`);
  expect((await declarationsOf(pathToFileURL(root))).resource).toEqual({
    random_id: { first: {}, site_b: { depends_on: ["random_id.first"] } },
    aws_vpc: {
      site_in_a: { depends_on: ["random_id.first"], provider: "aws.west" },
      last: { depends_on: ["aws_vpc.site_in_a", "random_id.site_b"] },
    },
  });
});

it("merges provider requirements, unless their sources differ", async () => {
  const requiring = (...all) =>
    declarationsOf(rootWith(`for (const aws of ${JSON.stringify(all)}) terraform({ required_providers: { aws } });`));
  const { terraform } = await requiring({ source: "a/aws", version: ">= 5" }, ">= 5", "< 7");
  expect(terraform).toEqual([{ required_providers: { aws: { source: "a/aws", version: "< 7, >= 5" } } }, {}, {}]);
  await expect(requiring({ source: "a/aws" }, { source: "b/aws" })).rejects.toThrow("already required");
});

it("takes a URL, and refuses a caller's path that leads into the package", async () => {
  const kit = {
    "node_modules/kit/package.json": '{"type":"module","exports":"./dist/kit.js","peerDependencies":{"landform":"*"}}',
    "node_modules/kit/dist/kit.js": `${imports}export const site = (at) => output("file", assets(at)[0].name);`,
  };
  const built = { ...kit, "dist/index.html": "" };
  const site = (at, files) => declarationsOf(rootWith(`import { site } from "kit";\nsite(${at});`, files));
  expect((await site('new URL("../dist", import.meta.url)', built)).output.file.value).toBe("index.html");
  for (const files of [kit, built]) await expect(site('"../dist"', files)).rejects.toThrow("The relative path");
});

it("reports the files of assets and bundles to a watch, also for a cached archive", async () => {
  const files = { "www/a.html": "", "src/a.ts": 'export * from "./b.js";', "src/b.ts": "export const b = 1;" };
  const directory = rootWith('assets("../www"); await bundle("../src/a.ts");', files);
  for (const run of ["built", "cached"]) {
    const read: string[] = [];
    await openProject({ dialect: dialects.tofu, directory, onProgramRead: (file) => read.push(path.basename(file)) });
    expect(read, run).toEqual(expect.arrayContaining(["www", "a.html", "a.ts", "b.ts"]));
  }
});

it("names the entry of a changed bundle as the cause, and no other entry", async () => {
  const program = `for (const name of ["a", "c"]) {
      const code = await bundle("../src/" + name + ".ts");
      resource("terraform_data", name, { input: { file: code.path, hash: code.base64sha256 } });
      resource("terraform_data", name + "_layer", { triggers_replace: code.md5 });
    }`;
  const files = { "src/a.ts": 'export * from "./b.js";', "src/b.ts": "export const b = 1;", "src/c.ts": "export {};" };
  const options = { directory: rootWith(program, files), backend: memoryBackend() };
  await (await open(options)).apply();
  writeFileSync(path.join(options.directory, "../src/b.ts"), "export const b = 2;");
  const summary = await (await (await open(options)).plan()).summaryText();
  const cause = "../src/a.ts  is the entry of the changed bundle";
  expect(summary.match(/\S+ {2}\S.*/g)).toEqual([cause, cause]);
});
