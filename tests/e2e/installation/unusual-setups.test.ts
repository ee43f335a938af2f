// @module-tag long
import { chmodSync, mkdirSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { moduleHost } from "../../support/module-host.js";
import { sandbox } from "../../support/sandbox.js";

it.each([
  { hashes: [`zh:${"1".repeat(64)}`], code: 0 },
  { hashes: [`h1:${"A".repeat(43)}=`, `zh:${"1".repeat(64)}`], code: 1 },
])("an unpacked mirror is checked against h1: hashes only: $hashes", async ({ hashes, code }) => {
  const platform = `${process.platform}_${process.arch === "x64" ? "amd64" : process.arch}`;
  const program = `mirror/example.test/acme/demo/2.0.0/${platform}/terraform-provider-demo`;
  const box = sandbox({
    [program]: "#!/bin/sh\n",
    "main.tf": 'terraform {\n  required_providers {\n    demo = { source = "example.test/acme/demo" }\n  }\n}\n',
    ".terraform.lock.hcl": `provider "example.test/acme/demo" {\n  version = "2.0.0"\n  hashes = ${JSON.stringify(hashes)}\n}\n`,
  });
  chmodSync(path.join(box.directory, program), 0o755);
  expect((await box.run(["init", "-plugin-dir=mirror"])).code).toBe(code);
  expect(box.read(".terraform.lock.hcl").match(/"h1:/g)).toHaveLength(1);
});

it.each(["ci$svc", "a b", "$&"])("TF_PLUGIN_CACHE_DIR may be named %s", async (name) => {
  const box = sandbox({ "main.tf": "" });
  const cache = path.join(box.directory, name);
  mkdirSync(cache);
  expect(await box.run(["init"], { env: { TF_PLUGIN_CACHE_DIR: cache } })).toMatchObject({ code: 0, stderr: "" });
});

it.each(["a2V5Pj4+", "a2V5%0APj4%2B%0A"])("the sshkey %s reaches Git in submodules, and no message", async (key) => {
  const git = `#!/bin/sh
case $1 in
  clone) mkdir -p "$4" ;;
  submodule) eval "set -- $GIT_SSH_COMMAND"; cat "$3" > key ;;
esac
`;
  const box = sandbox({
    "bin/git": git,
    "main.tf": `module "m" { source = "git::ssh://git@127.0.0.1/top?sshkey=${key}" }`,
  });
  chmodSync(path.join(box.directory, "bin/git"), 0o755);
  const env = { PATH: `${box.directory}/bin:${process.env.PATH}`, GIT_SSH_COMMAND: "ssh" };
  const { stdout } = await box.run(["get"], { env });
  expect(stdout).toContain("top?sshkey=redacted for m");
  expect(box.read(".terraform/modules/m/key")).toBe("key>>>");
});

it("shows no warning of Node", async () => {
  const { url } = await moduleHost();
  const box = sandbox({ "main.tf": `module "m" { source = "${url.replace("http:", "https:")}/package.tgz" }` });
  const { stderr } = await box.run(["get", "-no-color"], { env: { NODE_TLS_REJECT_UNAUTHORIZED: "0" } });
  expect(stderr.replaceAll(/\s+/g, " ")).toContain("server gave HTTP response to HTTPS client");
  expect(stderr).not.toContain("NODE_TLS_REJECT_UNAUTHORIZED");
});
