import { generateKeyPairSync } from "node:crypto";
import { signInProblem } from "@landform/http";
import { describe, expect, it, onTestFinished } from "vitest";
import { temporaryDirectory, writeFiles } from "../../../../../tests/support/directories.mjs";
import { answerTo } from "../../../../../tests/support/http-answer.js";
import { signInToOci } from "./oci-sign-in.js";

// A short key is quick to make.
const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 1024 });
const pem = privateKey.export({ type: "pkcs8", format: "pem" });
const lockedPem = privateKey.export({ type: "pkcs8", format: "pem", cipher: "aes-128-cbc", passphrase: "open" });

const user = { tenancy_ocid: "t", user_ocid: "u", fingerprint: "f" };
const withKey = { ...user, private_key_path: "key.pem" };
const profile = (name, more = "") => `[${name}]\ntenancy=${name}-t\nuser=u\nfingerprint=f\nkey_file=key.pem\n${more}\n`;
const problemWith = (text) => signInProblem(expect.stringContaining(text));

/** `send` resolves to the headers that reach a service which answers with `status`, or to a problem. */
async function signIn(given, { config = "", env = {}, status = 200 } = {}) {
  const files = { ".oci/config": config, "key.pem": pem, "locked.pem": lockedPem, token: "first\n" };
  const directory = temporaryDirectory(files, onTestFinished);
  const http = { send: async (request) => ({ ...answerTo(request, "", { status }), sent: request.headers }) };
  const context = { directory, http, env: { OCI_HOME_OVERRIDE: directory, ...env } };
  const session = await signInToOci({ text: (name) => given[name] ?? "" }, context);
  const send = async () => {
    const answer = await session.send({ url: new URL("https://oci.test/n"), headers: { accept: "*/*" } });
    return answer.sent ?? answer;
  };
  const keyId = async () => /keyId="(.*?)"/.exec((await send()).authorization)[1];
  return { session, send, keyId, directory };
}

describe("the signer", () => {
  const variables = {
    TF_VAR_tenancy_ocid: "var-t",
    TF_VAR_user_ocid: "u",
    TF_VAR_fingerprint: "f",
    TF_VAR_private_key_path: "key.pem",
  };
  const everywhere = { config: profile("DEFAULT") + profile("ci"), env: variables };
  const lockedProfile = (setting) => ({ config: profile("DEFAULT", `key_file=locked.pem\n${setting}=open`) });

  it.each([
    ["the arguments first", { ...withKey, auth: "APIKey" }, everywhere, "t"],
    ["the named profile next", { config_file_profile: "ci" }, everywhere, "ci-t"],
    ["the default profile, if the arguments are incomplete", { ...user, fingerprint: "" }, everywhere, "DEFAULT-t"],
    ["the variables last", {}, { env: variables }, "var-t"],
    ["the arguments, with a profile's key", user, everywhere, "t"],
    ["a key on one line", { ...user, private_key: pem.replaceAll("\n", "\\n") }, {}, "t"],
    ["a key with a password", { ...user, private_key: lockedPem, private_key_password: "open" }, {}, "t"],
    ["a profile with a pass_phrase", { private_key_password: "other" }, lockedProfile("pass_phrase"), "DEFAULT-t"],
    ["a profile with a passphrase", {}, lockedProfile("passphrase"), "DEFAULT-t"],
  ])("comes from %s", async (_, given, options, tenancy) => {
    const { session, keyId } = await signIn(given, options);
    expect([session.tenancy, await keyId()]).toEqual([tenancy, `${tenancy}/u/f`]);
  });

  it("is a session, whose token is read for each request", async () => {
    const given = { ...withKey, auth: "SecurityToken", config_file_profile: "ci" };
    const { keyId, send, directory } = await signIn(given, { config: profile("ci", "security_token_file=token") });
    expect(await keyId()).toBe("ST$first");
    writeFiles(directory, { token: "second" });
    expect(await keyId()).toBe("ST$second");
    writeFiles(directory, { token: null });
    expect(await send()).toEqual(problemWith("security_token_file of the profile ci"));
  });
});

it.each([
  [{ config_file_profile: "typo" }, profile("ci"), 'config_file_profile names "typo"'],
  [withKey, "\0", "cannot be decoded"],
  [{ auth: "Password" }, "", 'does not support auth = "Password"'],
  [{ auth: "SecurityToken" }, profile("DEFAULT", "security_token_file=token"), "needs a config_file_profile"],
  [{ auth: "SecurityToken", config_file_profile: "ci" }, profile("ci"), "with a security_token_file"],
  [user, "", "No credentials were found"],
  [{ ...withKey, tenancy_ocid: "" }, "", "No credentials were found"],
  [{ ...user, private_key: lockedPem }, "", "its password is wrong"],
  [{ ...user, private_key_path: "gone" }, profile("DEFAULT", "key_file=token"), "named by the backend's arguments"],
])("refuses to sign in, and says why: %#", async (given, config, reason) => {
  expect((await signIn(given, { config })).session).toEqual(problemWith(reason));
});

it.each([
  [{ region: "argument" }, profile("DEFAULT", "region=profile"), { OCI_REGION: "variable" }, "argument"],
  [{}, profile("DEFAULT", "region=profile"), { OCI_REGION: "variable" }, "profile"],
  [{}, "", { OCI_REGION: "variable" }, "variable"],
  [{}, "", { OCI_RESOURCE_PRINCIPAL_REGION: "only for that method" }, ""],
])("takes the first region: %#", async (given, config, env, want) => {
  expect((await signIn({ ...withKey, ...given }, { config, env })).session.region).toBe(want);
});

describe("a request", () => {
  const signed = { accept: "*/*", date: expect.any(String), authorization: expect.stringMatching(/^Signature /) };

  it.each([
    [{ OCI_obo_token: "given" }, signed],
    [
      { OCI_use_obo_token: "true", OCI_obo_token: "given" },
      { ...signed, "opc-obo-token": "given" },
    ],
    [
      { OCI_use_obo_token: "true", OCI_obo_token_path: "token" },
      { ...signed, "opc-obo-token": "first" },
    ],
    [{ OCI_use_obo_token: "true", OCI_obo_token_path: "gone" }, problemWith("obo_token_path")],
  ])("has a delegation token only if that is switched on: %j", async (env, want) => {
    expect(await (await signIn(withKey, { env })).send()).toEqual(want);
  });

  it.each([
    ["gone", 401, problemWith("The first was skipped: cannot read the file")],
    ["gone", 200, signed],
    ["key.pem", 401, signed],
  ])("names a skipped key only after a refusal: %s, %i", async (private_key_path, status, want) => {
    const { send } = await signIn({ ...user, private_key_path }, { config: profile("DEFAULT"), status });
    expect(await send()).toEqual(want);
  });
});
