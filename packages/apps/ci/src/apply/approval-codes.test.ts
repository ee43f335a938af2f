import { describe, expect, it } from "vitest";
import { approvalCodeParser, hashApprovalReasons, refusalDescription, shortApprovalCode } from "./approval-codes.js";

const jobWith = (key = {}) => ({ key: { secret: "review key", scope: "acme/infra landform", ...key } });
const job = jobWith();
const subject = ["network", "changed-commit", "applied-commit"];
const objections = (addresses) => [...addresses].map((address) => ({ id: [address, "size"], text: "differs" }));
const tokensFor = (addresses) => hashApprovalReasons(job, subject, objections(addresses));

describe("a root's full code", () => {
  it("has a token for each objection, so the remainder of an apply keeps its tokens", () => {
    const { each, code } = tokensFor("ab");
    expect(each).toEqual([...tokensFor("a").each, ...tokensFor("b").each].sort());
    expect(code).toMatch(/^[\da-f]{24}$/);
    expect(code).toBe(each.join(""));
  });

  it("is a single token for more than five objections, to fit into a status", () => {
    expect(tokensFor("abcde").code).toHaveLength(60);
    expect(tokensFor("abcdef").code).toBe(tokensFor("abcdef").all);
    expect(tokensFor("abcdef").code).not.toBe(tokensFor("abcdeg").code);
  });

  it.each([
    { title: "their order and repeats", given: objections("baa") },
    { title: "their texts, which have the values", given: objections("ab").map(({ id }) => ({ id, text: "other" })) },
    { title: "the review key", key: { secret: undefined } },
  ])("for the same objections does not depend on $title", ({ key, given = objections("ab") }) => {
    expect(hashApprovalReasons(jobWith(key), subject, given)).toEqual(tokensFor("ab"));
  });

  it.each([
    { title: "root", other: subject.with(0, "app") },
    { title: "commit", other: subject.with(1, "later-commit") },
    { title: "last apply", other: subject.with(2, "later-commit") },
    { title: "pipeline", key: { scope: "acme/infra landform/prod" } },
  ])("is new for another $title", ({ key, other = subject }) => {
    expect(hashApprovalReasons(jobWith(key), other, objections("a")).code).not.toBe(tokensFor("a").code);
  });
});

describe("a short code", () => {
  const codes = ["111111111111", "222222222222"];

  it.each(["review key", undefined])("names exactly its full codes, in any order, with the key %s", (secret) => {
    const short = (given) => shortApprovalCode(jobWith({ secret }), given);
    expect(short(codes)).toMatch(/^[\da-f]{8}$/);
    expect(short(codes.toReversed())).toBe(short(codes));
    expect(short(codes.slice(1))).not.toBe(short(codes));
  });

  it("cannot be computed without the review key", () => {
    const shorts = ["review key", "other key", undefined].map((secret) =>
      shortApprovalCode(jobWith({ secret }), codes),
    );
    expect(new Set(shorts).size).toBe(3);
  });
});

describe("the tokens in a text", () => {
  const now = "aaaaaaaaaaaa";
  const [first, second] = ["111111111111", "222222222222"];
  const refusal = refusalDescription("3fa81c07", first + second);
  const tokensIn = (text, descriptions) => approvalCodeParser(job, { code: now }, descriptions)(text);

  it.each([
    { title: "full codes", text: () => `${first}${second}, ${now}`, want: [first, second, now] },
    { title: "the short code of the present objections", text: () => shortApprovalCode(job, [now]), want: [now] },
    { title: "the short code of a refusal", text: () => "landform approve 3fa81c07", want: [first, second] },
    { title: "that code in capitals, among others", text: () => "00000000,3FA81C07", want: [first, second] },
    {
      title: "the short code of that refusal for this root alone",
      text: () => shortApprovalCode(job, [first + second]),
      want: [first, second],
    },
    { title: "an unknown short code", text: () => "3fa81c08", want: [] },
    { title: "a part of a short code", text: () => "3fa81c0", want: [] },
    { title: "no code", text: () => "", want: [] },
  ])("with $title", ({ text, want }) => {
    expect(tokensIn(text(), ["Applied", refusal])).toEqual(want);
  });

  it.each([`Failed: ${refusal}`, `${refusal} or not`, refusal.replace("format 1", "format 2")])(
    "do not come from the status %j",
    (description) => {
      expect(tokensIn("3fa81c07", [description])).toEqual([]);
    },
  );
});
