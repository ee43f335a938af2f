import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseVersion } from "@landform/addrs";
import { invariant } from "@landform/diagnostics";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { unpackArchive } from "../place-package.js";
import { packRelease, type ReleaseRequest } from "./pack-release.js";

const root = mkdtempSync(path.join(tmpdir(), "landform pack-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function file(name: string, text: string): string {
  writeFileSync(path.join(root, name), text);
  return path.join(root, name);
}

async function pack(more: Partial<ReleaseRequest> = {}) {
  const version = parseVersion("1.2.0");
  invariant(version !== undefined, "the version is valid");
  const directory = mkdtempSync(path.join(root, "mirror-"));
  const { value: files, diagnostics } = await packRelease({
    provider: { hostname: "example.com", namespace: "a", type: "b" },
    version,
    bundle: file("bundle.js", "console.log(process.argv[2])"),
    include: [],
    platforms: new Map([["linux_arm64", undefined]]),
    directory,
    signingKey: undefined,
    env: process.env,
    ...more,
  });
  const at = (suffix: string) => path.join(directory, `example.com/a/b/terraform-provider-b_1.2.0_${suffix}`);
  return { files, diagnostics, directory, at };
}

describe.skipIf(process.platform === "win32")("packRelease (needs Linux or macOS)", () => {
  it("writes archives, a manifest and their checksums, the same each time", async () => {
    const { files, at } = await pack();
    const summed = ["linux_arm64.zip", "manifest.json"].map(at);
    expect(files).toEqual([at("SHA256SUMS"), ...summed]);
    expect(readFileSync(at("manifest.json"), "utf8")).toBe('{"version":1,"metadata":{"protocol_versions":["6.0"]}}\n');
    const sums = summed.map(
      (name) => `${createHash("sha256").update(readFileSync(name)).digest("hex")}  ${path.basename(name)}\n`,
    );
    for (const release of [at, (await pack()).at])
      expect(readFileSync(release("SHA256SUMS"), "utf8")).toBe(sums.join(""));
  });

  it.each([
    { runtime: undefined, want: "an argument\n" },
    { runtime: file("runtime", '#!/bin/sh\necho "shipped: $2"'), want: "shipped: an argument\n" },
  ])("makes a package that prints $want", async ({ runtime, want }) => {
    const { at } = await pack({ platforms: new Map([["linux_arm64", runtime]]), include: [file("LICENSE", "")] });
    await unpackArchive(at("linux_arm64.zip"), at("unpacked"));
    expect(execFileSync(at("unpacked/terraform-provider-b_v1.2.0"), ["an argument"], { encoding: "utf8" })).toBe(want);
    expect(existsSync(at("unpacked/LICENSE"))).toBe(true);
  });

  it.each([
    { more: { bundle: path.join(root, "absent") }, want: "no such file" },
    { more: { include: [file("terraform-provider-b.md", "")] }, want: "its name is reserved" },
    { more: { signingKey: "key", env: { PATH: root } }, want: "error running gpg" },
  ])("writes nothing after: $want", async ({ more, want }) => {
    const { diagnostics, directory } = await pack(more);
    expect(diagnostics.map(({ detail }) => detail)).toEqual([expect.stringContaining(want)]);
    expect(readdirSync(directory)).toEqual([]);
  });

  it.skipIf(spawnSync("gpg-agent", ["--version"]).status !== 0)(
    "signs the checksums (needs GnuPG)",
    { timeout: 30_000 },
    async () => {
      const env = { ...process.env, GNUPGHOME: root };
      onTestFinished(() => void spawnSync("gpgconf", ["--kill", "gpg-agent"], { env }));
      const gpg = (...argv: readonly string[]) => spawnSync("gpg", ["--batch", ...argv], { env }).status;
      expect(gpg("--passphrase", "", "--quick-generate-key", "author@example.com", "ed25519")).toBe(0);
      const { at } = await pack({ signingKey: "author@example.com", env });
      expect(gpg("--verify", at("SHA256SUMS.sig"), at("SHA256SUMS"))).toBe(0);
    },
  );
});
