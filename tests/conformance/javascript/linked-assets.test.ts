import { readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { open } from "landform";
import { expect, it, onTestFinished } from "vitest";
import { folderWith, inLandform } from "./run-modules.js";

it("follows the links below a directory of assets, and refuses a cycle", async () => {
  const directory = folderWith({ "site/real/a.txt": "" });
  const names = () =>
    inLandform(directory, 'import { assets } from "landform/config";', 'assets("site").map(({ name }) => name)');
  symlinkSync("real", path.join(directory, "site/link"));
  expect(await names()).toEqual({ value: ["link/a.txt", "real/a.txt"] });
  symlinkSync("..", path.join(directory, "site/real/loop"));
  expect((await names()).report).toContain("Remove the link");
});

it("lists no .env or .git below a directory of assets, unless the program names it", async () => {
  const left = [".env", ".env.local", ".git/config", "a/.env.production", "a/.git", "b/.env/c"];
  const kept = [".envrc", ".github/a", ".gitignore", ".htaccess", ".well-known/a", "a.env", "a/.environment", "a/env"];
  const directory = folderWith(Object.fromEntries([...left, ...kept].map((name) => [`site/${name}`, ""])));
  const lists = '[assets("site"), [asset("site/.env")], assets("site/.git")].map((all) => all.map(({ name }) => name))';
  expect(await inLandform(directory, 'import { asset, assets } from "landform/config";', lists)).toEqual({
    value: [kept, [".env"], ["config"]],
  });
});

const page = `import { asset, resource } from "landform/config"; const page = asset("a \${b}.txt");
  resource("terraform_data", "page", { input: page.path, triggers_replace: page.md5 });`;

it.each([
  ["changes", (file) => writeFileSync(file, "other")],
  ["goes", (file) => rmSync(file)],
])("refuses an asset that %s between the plan and the apply", async (_, change) => {
  const name = "a ${" + "b}.txt";
  const directory = folderWith({ "main.tf.ts": page, [name]: "reviewed" });
  const project = await open({ directory });
  onTestFinished(() => project.close());
  const plan = await project.plan();
  change(path.join(directory, name));
  await expect(project.apply(plan)).rejects.toThrow(/The asset a .{4}\.txt has changed or is gone/);
  writeFileSync(path.join(directory, name), "reviewed");
  await project.apply();
  expect(readFileSync(path.join(directory, "terraform.tfstate"), "utf8")).toContain(`"./${name}"`);
});
