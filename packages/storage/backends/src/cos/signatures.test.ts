import { createRequire } from "node:module";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { signForApi, signForStorage } from "./signatures.js";

const clients = process.env.LANDFORM_COS_CLIENTS;
const load = (name) => createRequire(path.join(clients, "index.js"))(name);
const key = { id: "key-id", secret: "key-secret", token: "" };
const texts = ["a/terraform.tfstate", "a b/ü/日本", "(1)+!*'~", "a&b=c?d#e%20"];
/** The last second of a day in UTC. */
const nowMs = Date.UTC(2027, 0, 4, 23, 59, 59);

// Only the clients' signing functions are called, so they make no request.
describe.skipIf(!clients)("signatures equal the official clients' (needs LANDFORM_COS_CLIENTS)", () => {
  it.each(texts)("for a bucket, with %s", (text) => {
    const headers = { host: "b-1.cos.test", "x-cos-acl": "private", "content-md5": "a+b/c==" };
    for (const request of [
      { method: "PUT", path: `/${text}`, query: {}, headers },
      { method: "GET", path: "/", query: { prefix: text, marker: text }, headers: { host: headers.host } },
    ]) {
      const { authorization, ...sent } = signForStorage(request, { ...key, token: "to+ken=" }, nowMs);
      const theirs = load("cos-nodejs-sdk-v5").getAuthorization({
        ...{ SecretId: key.id, SecretKey: key.secret, KeyTime: /q-key-time=([^&]+)/.exec(authorization)[1] },
        ...{ Method: request.method, Pathname: request.path, Query: request.query, Headers: sent },
      });
      expect(authorization).toBe(theirs);
    }
  });

  it.each(texts)("for the cloud API, with %s", (text) => {
    const payload = { TagKey: "k", TagValue: text };
    const ours = signForApi({ service: "tag", host: "tag.test", body: JSON.stringify(payload) }, key, nowMs);
    const theirs = load("tencentcloud-sdk-nodejs-common/tencentcloud/common/sign").default.sign3({
      ...{ url: "https://tag.test/", service: "tag", payload, timestamp: nowMs / 1000 },
      ...{ secretId: key.id, secretKey: key.secret, headers: { "Content-Type": ours["content-type"] } },
    });
    expect(ours.authorization).toBe(theirs);
  });
});
