// @module-tag long
// The requests of the oss backend, beside those of Terraform and OpenTofu.
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { removeDirectory, temporaryDirectory } from "../support/directories.mjs";
import { haveTofu, sandbox } from "../support/sandbox.js";
import { backendBlock, makeCertificate } from "../support/servers/loopback.mjs";
import { startOss } from "../support/servers/oss.mjs";
import { toolIn } from "../support/shared-state.js";

const terraform115 = process.env.LANDFORM_TERRAFORM_1_15;
const holder = "11111111-2222-3333-4444-555555555555";
const commands = [
  "init",
  "apply -auto-approve",
  "plan",
  "state rm terraform_data.a",
  `force-unlock -force ${holder}`,
  "workspace new w",
  "workspace list",
  "workspace select default",
  "workspace delete w",
];

const isRead = (line) => /^(GET|HEAD|LIST|GetRow|DescribeTable)/.test(line);
const isLocking = (line) => line.includes("Info if absent");
const isUnlocking = (line) => line.startsWith("DeleteRow") && !line.includes("-md5");
const headerNames = [
  ...["content-type", "x-oss-acl", "x-oss-object-acl", "x-oss-server-side-encryption", "x-oss-security-token"],
  ...["x-ots-apiversion", "x-ots-instancename", "x-ots-ststoken"],
];

function describeRequest({ line, signer, headers, parameters }) {
  if (parameters === undefined) {
    const kept = headerNames.filter((name) => name in headers && (name !== "content-type" || line.startsWith("PUT")));
    return [line, signer?.replace(/-\d+$/, ""), ...kept.map((name) => `${name}=${headers[name]}`)].join(" | ");
  }
  const names = ["Version", "RoleArn", "RoleSessionName", "DurationSeconds", "Policy", "SecurityToken"];
  return [line, signer, ...names.map((name) => `${name}=${parameters[name] ?? ""}`)].join(" | ");
}

/** What remains of a command's requests without the differences that are meant. */
function withoutKnownDifferences(requests) {
  const all = requests
    // They describe the table before they use it. Our first request for a row reports a missing table just as well.
    .filter((request) => !request.startsWith("DescribeTable"))
    // They ask whether the object exists before they read it. We read it at once.
    .map((request) => request.replace(/^HEAD/, "GET"))
    // We delete a lock only if it is still the one that we have read, so that we never release a later run's.
    .map((request) => request.replace(" if Info is unchanged", ""))
    // They ignore the error if a deleted state has no digest. We do not ask for one.
    .map((request) => request.replace("-md5 if present", "-md5"));
  // We delete the digest before we write the state, so that a kill between the writes leaves no wrong digest.
  const isEarlyDeletion = (request, index) => /^DeleteRow .+-md5/.test(request) && all[index + 1]?.startsWith("PUT");
  const changes = all.filter((request, index) => !isRead(request) && !isEarlyDeletion(request, index));
  return {
    // We delete a workspace's digest before its state, and an apply writes more often, because the state has its journal.
    changes: [...new Set(changes)].sort(),
    // We read the state again before each write, and list workspaces only if one other than the default is used.
    reads: new Set(all.filter(isRead)),
    // Which changes happen under the lock.
    locked: [...new Set(changes.slice(changes.findIndex(isLocking), changes.findIndex(isUnlocking) + 1))].sort(),
  };
}

async function observe({ settings = {}, env = {}, block = "", lines }, dialect, program, certificate) {
  const server = await startOss(certificate);
  onTestFinished(server.close);
  const backend = backendBlock("oss", { ...server.settings("app"), ...settings }).replace(/ {2}}\n}/, `${block}\n$&`);
  const here = sandbox({ "main.tf": `${backend}resource "terraform_data" "a" {}\n`, "config.json": profiles });
  const tool = toolIn(here, { ...env, SSL_CERT_FILE: certificate.certFile }, program, dialect);
  const observed = {};
  for (const line of lines) {
    if (line.startsWith("force-unlock"))
      server.rows.set("states/app/terraform.tfstate", { Info: JSON.stringify({ ID: holder }) });
    await tool.ok(...line.split(" "));
    observed[line] = withoutKnownDifferences(server.requests.splice(0).map(describeRequest));
  }
  return { observed, objects: [...server.objects.keys()], rows: [...server.rows.keys()] };
}

const role = "acs:ram::1:role/deploy";
const keys = { access_key_id: "key-id", access_key_secret: "key-secret" };
const profiles = JSON.stringify({
  profiles: [
    { name: "role", mode: "RamRoleArn", ...keys, ram_role_arn: role, ram_session_name: "me", expired_seconds: 900 },
  ],
});
const noKeys = { access_key: null, secret_key: null };
const lines = commands.slice(0, 2);
const cases = {
  "every command": { lines: commands },
  "the default prefix, an ACL, encryption and a token": {
    lines,
    settings: { ...noKeys, prefix: null, key: "a b/ü+&.json", acl: "private", encrypt: true },
    env: {
      ALICLOUD_ACCESS_KEY: "STS.given",
      ALICLOUD_SECRET_KEY: "given-secret",
      ALICLOUD_SECURITY_TOKEN: "given/token+=",
    },
  },
  "an empty prefix and a role": { lines, settings: { prefix: "", assume_role_role_arn: role } },
  "a prefix to clean and the older role block": {
    lines,
    settings: { prefix: "a/", key: "./b//c" },
    block: `assume_role {\nrole_arn = "${role}"\nsession_name = "ci"\npolicy = "{\\"a\\": \\"*\\"}"\nsession_expiration = 1000\n}`,
  },
  "a profile": { lines, settings: { ...noKeys, profile: "role", shared_credentials_file: "config.json" } },
};

let certificate: ReturnType<typeof makeCertificate>;
beforeAll(() => {
  const directory = temporaryDirectory();
  certificate = makeCertificate(directory, "sts");
  return () => removeDirectory(directory);
});

describe.each([
  { dialect: "terraform", program: terraform115, needs: "Terraform 1.15 in LANDFORM_TERRAFORM_1_15" },
  { dialect: "tofu", program: haveTofu ? "tofu" : undefined, needs: "tofu" },
])("the requests of oss (needs $needs)", ({ dialect, program }) => {
  it.skipIf(!program).each(Object.keys(cases))("agree with %s", async (name) => {
    const theirs = await observe(cases[name], dialect, program, certificate);
    const ours = await observe(cases[name], dialect, undefined, certificate);
    expect([ours.objects, ours.rows]).toEqual([theirs.objects, theirs.rows]);
    const theirReads = Object.values(theirs.observed).flatMap(({ reads }) => [...reads]);
    for (const [line, { changes, reads, locked }] of Object.entries(ours.observed)) {
      const wanted = theirs.observed[line];
      expect.soft(changes, line).toEqual(wanted.changes);
      expect.soft(theirReads, line).toEqual(expect.arrayContaining([...reads]));
      expect.soft(locked, line).toEqual(wanted.locked);
    }
  });
});
