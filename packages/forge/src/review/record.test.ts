import { dynamicNull } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { compareChanges, recordRoot } from "./compare-changes.js";
import { encodeRecord, openRecord, withRecord } from "./record.js";
import { withoutCredentials } from "./review-key.js";
import type { RootChanges } from "./root-changes.js";

const key = { secret: "a-lasting-token", isExplicit: false, scope: "team/infra landform" };
const binding = { scope: key.scope, pull: 1, head: "a".repeat(40), baseBranch: "main" };

const rootOf = (name: string, count: number, text = "text"): RootChanges => ({
  name,
  hasSecrets: true,
  isUnfinished: false,
  changes: Array.from({ length: count }, (_, index) => {
    const address = `terraform_data.n[${index}]`;
    return { kind: "object", address, shown: address, action: "create", text, after: dynamicNull, origin: "" };
  }),
});

describe("the record", () => {
  it("holds 800 roots in half a comment of GitHub, and still tells which root differs", () => {
    const roots = Array.from({ length: 800 }, (_, index) => rootOf(`environments/production/service-${index}`, 5));
    const encoded = encodeRecord({ ...binding, reviewed: roots.map((root) => recordRoot(root, key)) }, 32_000) ?? "";
    const opened = openRecord(withRecord(encoded, "Text", key), key);
    const reviews = ("record" in opened && opened.record.reviewed) || [];
    expect(compareChanges(roots, reviews, key)).toEqual([]);
    const name = "environments/production/service-799";
    expect(compareChanges(roots.with(799, rootOf(name, 5, "other")), reviews, key)).toEqual([
      { kind: "altered", root: name },
    ]);
    expect(encodeRecord({ ...binding, reviewed: reviews }, 5_000)).toBeUndefined();
  });

  it("has no digest of a root with secrets that could be made without the key", () => {
    const digests = ({ digest, changes = [] }) => [digest, ...changes.map(([, each]) => each)];
    const root = rootOf("a", 1);
    const guessed = [recordRoot(root, key, false), recordRoot(root, { ...key, secret: "guess" })].flatMap(digests);
    expect(digests(recordRoot(root, key)).filter((each) => guessed.includes(each))).toEqual([]);
  });

  it("is read only from the first line", () => {
    const body = withRecord(encodeRecord(binding, 1_000) ?? "", "Text\nMore", key);
    expect(openRecord(`${body.replace("Text\n", "Text\r\n")}\n`, key)).toEqual({ kind: "signed", record: binding });
    expect(openRecord(`## Failed\n${body}`, key)).toEqual({ kind: "absent" });
    expect(openRecord("<!-- landform-record 1 none none AAAA -->\n", key)).toEqual({ kind: "altered" });
  });
});

describe("withoutCredentials", () => {
  it("removes every variable that holds the token or the key", () => {
    const env = {
      LANDFORM_FORGE_TOKEN: "the-token\n",
      REMOTE: "https://x:the-token@host",
      LANDFORM_REVIEW_KEY: "key",
      A: "keys",
    };
    expect(withoutCredentials(env, "the-token")).toEqual({ A: "keys" });
  });
});
