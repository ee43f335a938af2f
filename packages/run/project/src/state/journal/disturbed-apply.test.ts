import { readFileSync, writeFileSync } from "node:fs";
import { dialects } from "@landform/dialect";
import { noEncryption } from "@landform/encryption";
import { memoryBackend } from "landform";
import { describe, expect, it } from "vitest";
import { useOwnFolders } from "../../../../../../tests/own-folder.js";
import { MemoryStateServer } from "../../../../../../tests/support/memory-state-server.js";
import { openProject } from "../../open-project.js";
import { applyPlan, planProject } from "../../run-operation.js";
import { saveLeftovers } from "../../test-runner/save-leftovers.js";
import { StateSession } from "../state-session.js";

useOwnFolders();

const variables = new Map();

const hex = (plain) => Buffer.from(plain).toString("hex");
const cipher = { lockedKey: "key", seal: hex, unseal: (sealed) => Buffer.from(sealed, "hex").toString() };

/** Stands in for a method of encryption, whose key takes long to derive. */
const encrypted = {
  ...noEncryption,
  state: {
    prepare: async () => [],
    encrypt: async (plain) => Buffer.from(JSON.stringify({ encrypted_data: hex(plain) })),
    decrypt: async (stored) => ({ plain: Buffer.from(JSON.parse(Buffer.from(stored)).encrypted_data, "hex") }),
  },
  journal: { newCipher: async () => cipher, cipherFor: async () => cipher },
};
const decrypted = async (file) => JSON.parse((await encrypted.state.decrypt(readFileSync(file))).plain);

/** Each session is on another machine: there is no journal file. */
async function open(server, encryption) {
  const { value: project } = await openProject({
    dialect: dialects.tofu,
    backend: { ...memoryBackend(), open: async () => ({ value: server.connect(), diagnostics: [] }) },
    encryption: async () => ({ value: encryption, diagnostics: [] }),
    env: { LANDFORM_SNAPSHOT_INTERVAL: "0" },
  });
  const opened = await StateSession.open(project, { lock: { operation: "test", timeoutMs: 0 }, journal: false });
  return { project, session: opened.value, diagnostics: opened.diagnostics };
}

/** Create three objects, one after the other. */
async function apply(server, encryption, onStart) {
  writeFileSync("main.tf", 'resource "terraform_data" "a" { count = 3 }');
  const { project, session } = await open(server, encryption);
  const { value: plan } = await planProject(project, session, { variables });
  let started = 0;
  const onEvent = ({ kind }) => kind === "applyStart" && onStart(++started);
  const { state, diagnostics } = await applyPlan(project, session, plan, { variables, parallelism: 1, onEvent });
  await session.close();
  return { project, state, started, kinds: diagnostics.flatMap(({ extra }) => extra?.kind ?? []) };
}

describe("an apply with a remote state", () => {
  it("finishes its running change after losing its lock, starts no other, and writes errored.tfstate", async () => {
    const server = new MemoryStateServer();
    const { started, kinds } = await apply(server, noEncryption, () => (server.lock = undefined));
    expect([started, kinds]).toEqual([1, ["lockLost"]]);
    expect(JSON.parse(readFileSync("errored.tfstate", "utf8")).resources[0].instances).toHaveLength(1);
  });

  it("does not overwrite a state that another run has written", async () => {
    const server = new MemoryStateServer();
    const theirs = Buffer.from('{"version":4,"terraform_version":"1.5.0","serial":1,"lineage":"theirs"}');
    const { kinds } = await apply(server, noEncryption, () => (server.state = theirs));
    expect([kinds, server.state]).toEqual([["stateConflict"], theirs]);
  });

  it("leaves an encrypted journal when it is killed, from which another machine learns of its objects", async () => {
    const server = new MemoryStateServer();
    const left = [];
    await apply(server, encrypted, (count) => {
      if (count === 3) server.beforeChange = () => left.push(server.copy());
    });
    const [killed] = left;
    expect(killed.objects.size).toBeGreaterThan(0);
    expect(killed.text + Buffer.concat([...killed.objects.values()])).not.toContain("terraform_data");
    const { session, diagnostics } = await open(killed, encrypted);
    await session.close();
    const stored = [...session.manager.state.resources.get("terraform_data.a").instances.keys()];
    const named = diagnostics.flatMap(({ extra }) => extra?.unknown ?? []).map(({ address }) => address);
    expect([...stored.map((key) => `terraform_data.a[${key}]`), ...named].sort()).toEqual(
      [0, 1, 2].map((key) => `terraform_data.a[${key}]`),
    );
  });
});

it("errored.tfstate and errored_test.tfstate are encrypted as the state is", async () => {
  const server = new MemoryStateServer();
  const { project, state } = await apply(server, encrypted, () => (server.lock = undefined));
  expect(await saveLeftovers(project, state)).toEqual([]);
  for (const file of ["errored.tfstate", "errored_test.tfstate"])
    expect((await decrypted(file)).resources).toMatchObject([{ name: "a" }]);
});
