import assert from "node:assert";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { plain } from "@landform/diagnostics";
import { vi } from "vitest";
import { main } from "../../../../packages/apps/cli/src/main.js";
import { packConfiguration } from "../../../../packages/run/project/src/remote/pack-configuration.js";
import { backendBlock } from "../../../support/servers/loopback.mjs";
import type { Bucket } from "./backends.js";
import type { Gateway } from "./gateway.js";

const secret = "PLANTED-PASSWORD";
const dayMs = 86_400_000;
export const steps = ["script", "apply", "undo", "migrate", "newKey", "secondLogin", "days", "oldCopy"] as const;

/**
 * Turns on one state with a secret, in the working directory and in this process. After each, `check` searches the
 * disk, the bucket and an upload. It knows copies only by their content and by what the commands have printed.
 */
export class CopyHistory {
  readonly log: string[] = [];
  /** When each copy was announced. */
  readonly #created = new Map<string, number>();
  /** The copies of 0.7.0, and the number of edits since each. */
  readonly #old = new Map<string, number>();
  readonly #bucket: Bucket;
  readonly #gateway: Gateway;
  readonly #below: (limit: number) => number;
  #place = { isLocal: true, name: "terraform", key: undefined };
  #warnings = "";
  #counter = 0;
  #address = "terraform_data.a";
  /** The first copy of the current series of edits. */
  #first: { id: string; address: string } | undefined;

  constructor(bucket: Bucket, gateway: Gateway, below: (limit: number) => number) {
    this.#bucket = bucket;
    this.#gateway = gateway;
    this.#below = below;
  }

  async start(isLocal: boolean) {
    this.#place.isLocal = isLocal;
    writeFileSync(".terraformignore", "*.tfstate\n*.tfstate.*\n");
    await this.#run("init");
    await this.apply();
  }

  async apply() {
    this.#counter++;
    await this.#run("apply -auto-approve");
    this.#first = undefined;
    this.#checkAfterWrite();
  }

  async script(moves = [1, 2, 7][this.#below(3)]) {
    if (this.#place.key !== undefined) {
      assert.match(await this.#move(), /No copy of the state is kept.*-backup=FILE/s);
      return;
    }
    for (let move = 0; move < moves; move++) {
      const address = this.#address;
      const output = await this.#move();
      assert.match(output, /deleted after 30 days/);
      assert.equal(output.includes("on this machine"), !this.#place.isLocal);
      this.#first ??= { id: /-restore=(\S+)/.exec(output)[1], address };
    }
    this.#checkAfterWrite();
  }

  async undo() {
    if (this.#first === undefined) await this.script();
    if (this.#first === undefined) return;
    assert.doesNotMatch(await this.#run(`state recover -restore=${this.#first.id}`), /Warning/);
    this.#address = this.#first.address;
    this.#first = undefined;
    await this.#run("plan -detailed-exitcode");
  }

  async migrate() {
    this.#place = { isLocal: this.#below(2) === 0, name: `place${++this.#counter}`, key: undefined };
    this.#warnings += await this.#run("init -migrate-state -force-copy");
    await this.apply();
  }

  async newKey() {
    if (this.#place.isLocal) return this.migrate();
    this.#place.key = `alias/key${++this.#counter}`;
    this.#old.clear();
    this.#warnings += await this.#run(this.#below(2) === 0 ? "init -reconfigure" : "init -migrate-state");
    await this.apply();
  }

  /** It may use the state, and no other object. */
  async secondLogin() {
    if (this.#place.isLocal) return this.migrate();
    this.#gateway.role = "narrow";
    assert.equal(/No copy of the state is kept/.test(await this.#move()), this.#place.key !== undefined);
    assert.match(await this.#run("state recover -discard copies", 1), /Failed to discard/);
    this.#gateway.role = "admin";
    this.#first = undefined;
  }

  async days() {
    vi.setSystemTime(Date.now() + [1, 16, 31][this.#below(3)] * dayMs);
    this.#first = undefined;
  }

  /** A copy as 0.7.0 writes it. */
  async oldCopy() {
    await this.script(1);
    const id = `${Number.parseInt([...this.#created.keys()].at(-1), 10) + 1}-${100_000 + this.log.length}`;
    const head = { version: 1, who: "", operation: "state rm", created: "", parts: 1, before: "", after: "" };
    const { isLocal, name, key } = this.#place;
    for (const [part, text] of Object.entries({ 0: await this.#run("state pull"), head: JSON.stringify(head) })) {
      const where = `${name}.tfstate.${isLocal ? "copies/" : "landform."}copy-${id}-plain-${part}`;
      if (isLocal) writeFileSync(where, text);
      else this.#bucket.objects.set(where, Buffer.from(text));
      this.#bucket.kmsKeys.set(where, key);
    }
    this.#old.set(id, 0);
    this.#first = undefined;
  }

  /** Returns how many copies hold the secret. */
  async check(): Promise<number> {
    const [known, found] = [(await this.#run("state recover")) + this.#warnings, this.#search()];
    for (const { id, name } of found) assert(known.includes(id), `${name} is not listed, and was not named`);
    // Two copies arrive in one `oldCopy`, so three edits can push one out of the last five.
    for (const [id, edits] of this.#old) assert(edits >= 3 || found.some((copy) => copy.id === id), `${id} is gone`);
    const upload = gunzipSync((await packConfiguration(".", new AbortController().signal)).value);
    for (const part of [secret, ...found.map(({ data }) => data)])
      assert(!upload.includes(part), "a state is uploaded");
    return found.length;
  }

  #checkAfterWrite() {
    for (const { id, name } of this.#search()) {
      const hasKey = this.#bucket.kmsKeys.get(name) === this.#place.key;
      if (!this.#created.has(id)) assert(hasKey || this.#warnings.includes(id), `${name} has an old key`);
      else assert(hasKey && Date.now() - this.#created.get(id) < 30 * dayMs, `${name} is outdated`);
      assert(!this.#created.has(id) || !this.#bucket.objects.has(name), `${name} is a new copy in the bucket`);
    }
  }

  /** Everything with the secret, other than the states and backups that Terraform leaves too. */
  #search() {
    const files = readdirSync(".", { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => `${parentPath}/${name}`);
    return [...files.map((name) => [name, readFileSync(name)]), ...this.#bucket.objects]
      .filter(([name]) => !/\.(?:tfstate|backup)$/.test(name))
      .filter(([, data]) => (data[0] === 0x1f ? gunzipSync(data) : data).includes(secret))
      .map(([name, data]) => ({ name, data, id: /copy-(\d+-.{6})/.exec(name)?.[1] ?? name }));
  }

  #move(): Promise<string> {
    const from = this.#address;
    this.#address = `terraform_data.a${this.log.length}`;
    return this.#run(`state mv ${from} ${this.#address}`);
  }

  async #run(command: string, wanted = 0): Promise<string> {
    const { isLocal, name, key } = this.#place;
    const backend = isLocal
      ? backendBlock("local", { path: `${name}.tfstate` })
      : this.#bucket.block(name, this.#gateway.url, key && { encrypt: true, kms_key_id: key });
    const resource = `resource "terraform_data" "${this.#address.split(".")[1]}"`;
    writeFileSync("main.tf", `${backend}${resource} { input = sensitive(upper("planted-password${this.#counter}")) }`);
    let output = "";
    const out = (text: string) => {
      output += text;
    };
    // `-reconfigure` offers to copy a local state that an earlier migration has left.
    const readLine = async () => "no";
    const openTerminal = () => ({ style: plain, width: 500, interactive: false, out, err: out, readLine });
    const env = { HOME: process.cwd(), LANDFORM_DIALECT: "terraform-1.11", LANDFORM_LOCK_LEASE: "0" };
    const code = await main(["node", "landform", ...command.split(" ")], env, { openTerminal });
    this.log.push(`$ ${command}\n${output}`);
    assert.equal(code, wanted, `${command}: ${output}`);
    const id = /change of the state, run:\s.*-restore=(\S+)/.exec(output)?.[1];
    if (id === undefined) return output;
    this.#created.set(id, Date.now());
    for (const [old, edits] of this.#old) this.#old.set(old, edits + 1);
    return output;
  }
}
