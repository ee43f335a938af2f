// @module-tag long
// Which CDKTF apps a command runs. The app here is a shell script that writes what the library would.
import { existsSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const stack = (name) => JSON.stringify({ terraform: { backend: { local: {} } }, output: { code: { value: name } } });
const manifest = (name) =>
  JSON.stringify({ stacks: { [name]: { constructPath: name, workingDirectory: `stacks/${name}` } } });
const app = (at) => ({
  [`${at}/cdktf.json`]: '{ "app": "echo >> ran; cp -r .next/. cdktf.out" }',
  [`${at}/.next/manifest.json`]: manifest("shop"),
  [`${at}/.next/stacks/shop/cdk.tf.json`]: stack("new"),
});
const oldOutput = {
  "infra/cdktf.out/manifest.json": manifest("gone"),
  "infra/cdktf.out/stacks/gone/cdk.tf.json": stack("old"),
  "infra/cdktf.out/stacks/shop/cdk.tf.json": stack("old"),
};
const repository = { ...app("infra"), "infra/naming/main.tf": "", "dns/main.tf": "", ".git/HEAD": "" };
const shop = "infra/cdktf.out/stacks/shop";
const rootsFile = (text) => ({ "landform.roots.hcl": text });
const runsOf = (box, at = "infra") =>
  existsSync(path.join(box.directory, at, "ran")) ? box.read(`${at}/ran`).length : 0;

it.each([
  { flags: "", runs: 1, roots: ["dns", shop] },
  { flags: "", files: oldOutput, runs: 1, roots: ["dns", shop] },
  { flags: "-root=infra", runs: 1, roots: [shop] },
  { flags: "-root=*/*/stacks/sh*", runs: 1, roots: [shop] },
  { flags: "-root=**/shop", runs: 1, roots: [shop] },
  { flags: "-root=dns -with-dependents", runs: 1, roots: ["dns"] },
  { flags: "-root=dns", runs: 0, roots: ["dns"] },
  { flags: "-root=dns", files: oldOutput, runs: 0, roots: ["dns"] },
  { flags: "-root=!infra", runs: 0, roots: ["dns"] },
  { flags: "-filter=./dns", runs: 0, roots: ["dns"] },
  { flags: "-filter=!./infra/**", files: oldOutput, runs: 0, roots: ["dns"] },
  { flags: "-filter=!./infra", runs: 1, roots: ["dns", shop] },
  { flags: "-filter=./infra/**", runs: 1, roots: [shop] },
  { flags: "-filter=./dns -filter=shop", runs: 1, roots: ["dns", shop] },
  { flags: "-filter=...{dns}", runs: 1, roots: ["dns"] },
  { flags: "", files: rootsFile('exclude = ["infra"]'), runs: 0, roots: ["dns"] },
  { flags: "", files: rootsFile('roots = ["dns"]'), runs: 0, roots: ["dns"] },
  { flags: "", files: rootsFile('roots = ["infra/cdktf.out/stacks/*"]'), runs: 1, roots: [shop] },
  { flags: "-root=dns", files: rootsFile(`root "dns" { depends_on = ["${shop}"] }`), runs: 1, roots: ["dns"] },
  { flags: "", files: { "library/cdktf.json": "{}", ...app("examples/demo") }, runs: 1, roots: ["dns", shop] },
  { start: "dns", flags: "", files: rootsFile(""), runs: 0, roots: ["."] },
  { start: "dns", flags: "-root=../infra", files: rootsFile(""), runs: 1, roots: [`../${shop}`] },
  { start: "infra/cdktf.out", flags: "", files: oldOutput, runs: 1, roots: ["stacks/shop"] },
  { start: shop, flags: "", files: oldOutput, runs: 1, roots: ["."] },
])("runs the app $runs times with $flags in case %#", async ({ start = ".", flags, files, runs, roots }) => {
  const box = inProcessSandbox({ ...repository, ...files });
  const result = await box.run([`-chdir=${start}`, "graph", "-all", "-json", ...flags.split(" ").filter(Boolean)]);
  expect(result).toMatchObject({ code: 0 });
  expect([
    runsOf(box),
    JSON.parse(result.stdout)
      .roots.map((root) => root.path)
      .sort(),
  ]).toEqual([runs, roots]);
});

it("applies the present code from above, and runs no app for a saved plan or a plain command", async () => {
  const box = inProcessSandbox({ ...repository, ...oldOutput, ...rootsFile("") });
  for (const command of ["init -all", "plan -all -out=saved", "apply -all saved", `-chdir=${shop} plan`])
    expect(await box.run(command.split(" "))).toMatchObject({ code: 0 });
  expect(runsOf(box)).toBe(2);
  expect(JSON.parse(box.read(`${shop}/terraform.tfstate`)).outputs.code.value).toBe("new");
});

it("runs no app for a saved plan without its stacks", async () => {
  const box = inProcessSandbox({ ...repository, "dns/main.tf": 'output "o" { value = 1 }' });
  for (const command of ["plan -all -root=dns -out=saved", "apply -all saved"])
    expect(await box.run(command.split(" "))).toMatchObject({ code: 0 });
  expect(runsOf(box)).toBe(0);
});

it("compares no stacks of an earlier run", async () => {
  const box = inProcessSandbox({ ...repository, ...oldOutput, "infra/cdktf.json": '{ "app": "exit 1" }' });
  expect(await box.run(["compare", "-all"])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("Failed to synthesize the stacks"),
  });
});
