import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { defineProvider, defineResource } from "@landform/provider-sdk";
import { expect, it, onTestFinished } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { listen } from "../../../../../tests/support/servers/loopback.mjs";
import { memoryBackend, open, openAll } from "../index.js";

useOwnFolders();

const env = { TF_CLI_CONFIG_FILE: undefined, NO_PROXY: "*", no_proxy: "*" };
const module = (source) => `module "m" { source = "${source}" }`;

it.each([
  ["a module archive", (host) => module(`http://${host}/m.zip`)],
  ["a Git module", (host) => module(`git::http://${host}/m.git`)],
  ["an S3 module", (host) => module(`s3::http://${host}/bucket/m.zip?aws_access_key_id=a&aws_access_key_secret=b`)],
  ["a registry module", (host) => module(`${host}/acme/m/aws`)],
  ["a provider", (host) => `terraform {\n required_providers { x = { source = "${host}/acme/x" } }\n}`],
])("a signal interrupts the download of %s", async (_, configuration) => {
  const controller = new AbortController();
  const sockets = [];
  const silent = createServer((socket) => {
    sockets.push(socket.on("error", () => undefined));
    controller.abort();
  });
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    silent.close();
  });
  mkdirSync("infra");
  writeFileSync("infra/main.tf", configuration(`127.0.0.1:${await listen(silent)}`));
  await expect(open({ directory: "infra", env, signal: controller.signal })).rejects.toThrow(/^operation canceled$/);
  expect(readdirSync("infra")).not.toContain(".terraform.lock.hcl");
});

it("releases the lock that a run has left behind", async () => {
  const backend = memoryBackend();
  const { value: store } = await backend.open("default");
  const lock = { id: "left", operation: "OperationTypeApply", info: "", who: "ci", version: "", created: "", path: "" };
  await store.locking.tryLock(lock);
  const project = await open({ files: { "main.tf": 'resource "terraform_data" "a" {}' }, env, backend });
  await expect(project.state.forceUnlock("wrong")).rejects.toThrow("Failed to unlock state");
  await expect(project.apply()).rejects.toMatchObject({
    diagnostics: [{ extra: { kind: "lockHeld", id: "left", who: "ci" } }],
  });
  await project.state.forceUnlock("left");
  expect((await project.apply()).summary.add).toBe(1);
});

it("does not force the lock of a local state", async () => {
  writeFileSync("main.tf", "");
  await expect((await open({ env })).state.forceUnlock("id")).rejects.toThrow("ends with the process that holds it");
});

it("says where an aborted apply stands", async () => {
  const main = (version) => `resource "terraform_data" "a" { triggers_replace = ${version} }`;
  mkdirSync("infra");
  writeFileSync("infra/main.tf", main(1));
  await (await open({ directory: "infra", env })).apply();
  writeFileSync("infra/main.tf", main(2));
  const controller = new AbortController();
  let output = "";
  const project = await open({ directory: "infra", env, onOutput: (text) => (output += text) });
  const onEvent = ({ kind }) => kind === "applyDone" && controller.abort();
  const { standing } = await project.apply({ signal: controller.signal, onEvent }).catch((error) => error);
  expect(standing).toEqual({
    notRecreated: ["terraform_data.a"],
    existTwice: [],
    done: [],
    failed: [],
    skipped: ["terraform_data.a"],
  });
  expect(output).toMatch(
    /Error: .*not created again: terraform_data\.a\.\n.*0 done, 0 failed, 1 skipped\. Skipped: terraform_data\.a\.\n$/s,
  );
});

it("an abort lists once the objects that may exist, with their roots", async () => {
  for (const root of ["a", "b"]) {
    mkdirSync(`roots/${root}`, { recursive: true });
    writeFileSync(`roots/${root}/main.tf`, `terraform {\n backend "local" {}\n}\nresource "slow_server" "s" {}`);
  }
  const controller = new AbortController();
  let started = 0;
  const onEvent = ({ kind }) => {
    if (kind === "applyStart" && ++started === 2) setTimeout(() => controller.abort(), 500);
  };
  const create = ({ signal }) => delay(60_000, {}, { signal });
  const server = defineResource({ type: "slow_server", schema: {}, create, read: () => ({}), delete() {} });
  const providers = { "hashicorp/slow": defineProvider({ name: "slow", version: "1.0.0", resources: [server] }) };
  const roots = await openAll({ directory: "roots", env, onEvent, providers });
  const { message } = await roots.apply({ signal: controller.signal }).catch((error) => error);
  expect(message.match(/may have been created/g)).toHaveLength(1);
  expect(message).toContain("\n  - [a] slow_server.s\n  - [b] slow_server.s\n");
});
