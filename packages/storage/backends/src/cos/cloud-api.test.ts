import { silentLog } from "@landform/diagnostics";
import { signInProblem } from "@landform/http";
import { expect, it } from "vitest";
import { answerTo } from "../../../../../tests/support/http-answer.js";
import { skipWaits } from "../../../../../tests/support/skip-waits.js";
import { done, failed } from "../object-storage/storage.js";
import { callApi } from "./cloud-api.js";

const success = { Response: { RequestId: "1" } };
const errorOf = (Code) => ({ Response: { RequestId: "1", Error: { Code, Message: "Sorry." } } });
const duplicate = errorOf("ResourceInUse.TagDuplicate");
const succeeded = done({ response: success.Response, isExpectedError: false });

/** The service answers with `bodies` in turn, and repeats the last. */
async function call(bodies, { status = 200, key = { id: "ID", secret: "secret", token: "token" } } = {}) {
  const [requests, waits] = [[], skipWaits()];
  const send = async (request) => answerTo(request, bodies[requests.push(request) - 1] ?? bodies.at(-1), { status });
  const settings = { domain: "tencent.test", region: "ap-test" };
  const result = await callApi(
    { settings, context: { log: silentLog }, http: { send }, key: async () => key },
    { service: "tag", action: "CreateTag", parameters: { TagKey: "k" }, expected: "ResourceInUse.TagDuplicate" },
  );
  return { result, requests, waits };
}

it("posts the parameters to the service's host, signed", async () => {
  const [{ url, ...request }] = (await call([success])).requests;
  expect(url.href).toBe("https://tag.tencent.test/");
  expect(request).toMatchObject({
    method: "POST",
    body: '{"TagKey":"k"}',
    headers: {
      authorization: expect.stringMatching(/^TC3-HMAC-SHA256 Credential=ID\/[\d-]+\/tag\//),
      "x-tc-action": "CreateTag",
      "x-tc-language": "en-US",
      "x-tc-region": "ap-test",
      "x-tc-token": "token",
      "x-tc-version": "2018-08-13",
    },
  });
});

it.each([
  [success, succeeded],
  [duplicate, done({ response: duplicate.Response, isExpectedError: true })],
  [errorOf("AuthFailure"), failed("CreateTag: AuthFailure: Sorry.")],
  [errorOf("FailedOperation.InternalError"), failed("CreateTag: FailedOperation.InternalError: Sorry.")],
  [{ Response: {} }, failed("CreateTag: the answer is not from Tencent's API")],
  ["<html>", failed("CreateTag: the answer is not from Tencent's API")],
])("takes the answer %j as final", async (body, result) => {
  expect(await call([body])).toMatchObject({ result, waits: [] });
});

it.each(["RequestLimitExceeded", "RequestLimitExceeded.UinLimitExceeded", "InternalError", "ServiceUnavailable"])(
  "asks again after %s",
  async (code) => {
    expect(await call([errorOf(code), success])).toMatchObject({ result: succeeded, waits: [250] });
  },
);

it("gives up after six attempts, with growing waits between them", async () => {
  expect(await call([errorOf("InternalError")])).toMatchObject({
    result: failed("CreateTag: InternalError: Sorry."),
    waits: [250, 500, 1000, 2000, 4000],
  });
});

it("reports an error status", async () => {
  expect((await call([success], { status: 403 })).result).toEqual({
    kind: "denied",
    message: "POST https://tag.tencent.test/: 403",
  });
});

it("sends nothing without a key", async () => {
  expect(await call([success], { key: signInProblem("expired") })).toEqual({
    result: failed("expired"),
    requests: [],
    waits: [],
  });
});
