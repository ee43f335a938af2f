import { dialects } from "@landform/dialect";
import { expect, it } from "vitest";
import { authenticateArchive } from "./authenticate-archive.js";

const [own, other] = ["a".repeat(64), "b".repeat(64)];
const { terraform, tofu } = dialects;

/** The kind of authenticity, or why the package is refused. */
function authenticate(check, { dialect = tofu, hostname = tofu.registryHost, env = {} } = {}) {
  const archive = { kind: "archive", hashes: { ofFile: async () => `zh:${own}` } };
  const hasher = { hashOf: async () => "h1:own" };
  return authenticateArchive({ provider: { hostname }, archive, check, dialect, hasher, env }).then(
    ({ authenticity }) => authenticity.kind,
    ({ message }) => message,
  );
}

const unsigned = {
  kind: "signedSums",
  registry: tofu.registryHost,
  filename: "p.zip",
  sha256: own,
  sums: Buffer.from(`${own}  p.zip\n${other}  q.zip\n`),
  signature: Buffer.alloc(0),
  keys: [],
  packages: new Map(),
};

it.each([
  { hashes: ["h1:own"], want: "verifiedChecksum" },
  { hashes: ["h1:other", `zh:${own}`], want: "verifiedChecksum" },
  { hashes: ["h1:other"], want: "does not have the checksum" },
  { hashes: ["h1:other", `zh:${other}`], want: "none of the published checksums" },
  { hashes: ["h9:own"], want: "cannot verify" },
])("checks a mirror's package against $hashes: $want", async ({ hashes, want }) => {
  expect(await authenticate({ kind: "hashes", hashes, others: [] })).toContain(want);
});

it.each([
  { what: "is not in the list", change: { filename: "r.zip" }, want: "no SHA-256 hash" },
  { what: "is listed with another checksum", change: { filename: "q.zip" }, want: "unexpected SHA-256 hash" },
  { what: "is not the listed one", change: { filename: "q.zip", sha256: other }, want: "incorrect checksum" },
])("refuses a registry's package that $what", async ({ change, want }) => {
  expect(await authenticate({ ...unsigned, ...change })).toContain(want);
});

it("installs without a signature what OpenTofu's registry has no key for", async () => {
  expect(await authenticate(unsigned)).toBe("signingSkipped");
});

it.each([
  { when: "the registry lists a key", change: { keys: [{ armored: "", trustSignature: "" }] } },
  { when: "another registry has no key", change: { registry: "registry.test" }, hostname: "registry.test" },
  { when: "the dialect is Terraform's", dialect: terraform },
  { when: "the user enforces it", env: { OPENTOFU_ENFORCE_GPG_VALIDATION: "true" } },
])("needs a valid signature if $when", async ({ change, ...options }) => {
  expect(await authenticate({ ...unsigned, ...change }, options)).toContain("signature could not be verified");
});
