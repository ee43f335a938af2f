import { expect, it } from "vitest";
import { decodeDownload } from "./decode-download.js";
import { jsonObject } from "./json-document.js";

const sum = "ab".repeat(32);
const usual = {
  os: "linux",
  arch: "amd64",
  filename: "app.zip",
  download_url: "https://files.test/app.zip?sig=a'b",
  shasum: sum.toUpperCase(),
  shasums_url: "sums",
  shasums_signature_url: "http://files.test/sums.sig",
};
const decode = (changes) =>
  decodeDownload(jsonObject({ ...usual, ...changes }), new URL("https://registry.test/v1/amd64"), "linux_amd64");
const withHashes = (...hashes) => ({ packages: { linux_amd64: { hashes } } });

it("reads the addresses, the keys and the hashes of all packages", () => {
  const keys = [{ ascii_armor: "partner", trust_signature: "trusted" }, { ascii_armor: "own" }, null];
  const packages = {
    linux_amd64: { hashes: ["h1:a", `zh:${sum}`], package_size: 7 },
    darwin_arm64: { package_size: "7" },
    windows_386: null,
  };
  expect(decode({ signing_keys: { gpg_public_keys: keys }, packages })).toEqual({
    url: { url: new URL(usual.download_url), path: "/app.zip?sig=a'b" },
    filename: "app.zip",
    sha256: sum,
    sumsUrl: { url: new URL("https://registry.test/v1/sums"), path: "/v1/sums" },
    signatureUrl: { url: new URL(usual.shasums_signature_url), path: "/sums.sig" },
    keys: [
      { armored: "partner", trustSignature: "trusted" },
      { armored: "own", trustSignature: "" },
    ],
    packages: new Map([
      ["linux_amd64", { hashes: ["h1:a", `zh:${sum}`], sizeBytes: 7 }],
      ["darwin_arm64", { hashes: [], sizeBytes: 0 }],
      ["windows_386", { hashes: [], sizeBytes: 0 }],
    ]),
  });
});

it("needs neither keys nor packages", () => {
  const { keys, packages } = decode({});
  expect([keys, packages]).toEqual([[], new Map()]);
});

it("refuses another platform's package", () => {
  expect(decode({ arch: "arm64" })).toBe("the registry offered a package for linux_arm64 when asked for linux_amd64");
});

it.each(["download_url", "shasums_url", "shasums_signature_url"])("refuses a %s that is not on the web", (name) => {
  for (const address of ["file:///app.zip", "https://"])
    expect(decode({ [name]: address })).toBe(`the registry's ${name} is not an HTTP or HTTPS address`);
});

it.each([
  ...["", sum.slice(1), `${sum}0`, `x${sum}`, "g".repeat(64)].map((shasum) => [{ shasum }, `SHA256 hash "${shasum}"`]),
  ...["", "h1", "h1:", ":a", "H1:a", " h1:a"].map((hash) => [withHashes("h1:a", hash), `package hash "${hash}"`]),
  ...["linux", "linux_", "_arm", "linux_arm_v7"].map((name) => [
    { packages: { [name]: {} } },
    `package platform "${name}"`,
  ]),
])("refuses %j", (changes, what) => {
  expect(decode(changes)).toEqual({ queryProblem: `registry response includes invalid ${what}` });
});
