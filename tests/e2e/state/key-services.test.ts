import { describe, expect, it, onTestFinished } from "vitest";
import { sandbox } from "../../support/sandbox.js";
import { makeCertificate, startJsonService } from "../../support/servers/loopback.mjs";
import { encryptedWith, toolIn } from "../../support/shared-state.js";

describe("key providers", () => {
  it("gcp_kms impersonates a service account", async () => {
    const service = await startJsonService(({ url, body }) => {
      if (url.pathname.endsWith(":generateAccessToken"))
        return [200, { accessToken: "theirs", expireTime: "2100-01-01T00:00:00Z" }];
      const { plaintext, ciphertext } = JSON.parse(body);
      return [200, { ciphertext: plaintext, plaintext: ciphertext }];
    });
    onTestFinished(service.close);
    const settings = {
      kms_encryption_key: "k",
      key_length: 32,
      access_token: "ours",
      impersonate_service_account: "x@p",
    };
    const env = { GOOGLE_KMS_CUSTOM_ENDPOINT: service.url, GOOGLE_IAM_CREDENTIALS_CUSTOM_ENDPOINT: service.url };
    const ours = toolIn(sandbox({ "main.tf": encryptedWith("gcp_kms", settings) }), env, undefined, "tofu");
    expect(await ours.run("apply", "-auto-approve")).toMatchObject({ code: 0, stderr: "" });
    expect(service.requests.slice(0, 2).map(({ url, headers }) => [url.pathname, headers.authorization])).toEqual([
      ["/v1/projects/-/serviceAccounts/x@p:generateAccessToken", "Bearer ours"],
      ["/v1/k:encrypt", "Bearer theirs"],
    ]);
  });

  it("openbao takes its TLS settings from the environment", async () => {
    const here = sandbox();
    const certificate = makeCertificate(here.directory, "bao", ["bao.test"]);
    const data = { plaintext: Buffer.alloc(32).toString("base64"), ciphertext: "vault:v1:x" };
    const service = await startJsonService(() => [200, { data }], certificate);
    onTestFinished(service.close);
    here.write({
      "main.tf": encryptedWith("openbao", { address: service.url, key_name: "k" }),
      "ca/a.pem": certificate.cert,
    });
    for (const [env, want] of [
      [{}, "unknown authority"],
      [{ BAO_CACERT: "bao.pem", BAO_TLS_SERVER_NAME: "bao.test" }, "Changes to Outputs"],
      [{ BAO_CACERT: "bao.pem", BAO_TLS_SERVER_NAME: "other.test" }, "x509"],
      [{ VAULT_CAPATH: "ca" }, "Changes to Outputs"],
      [{ VAULT_SKIP_VERIFY: "true" }, "Changes to Outputs"],
      [{ VAULT_CACERT: "absent.pem" }, "cannot read the TLS files"],
    ] as const)
      expect((await toolIn(here, env, undefined, "tofu").run("plan")).text).toContain(want);
  });
});
