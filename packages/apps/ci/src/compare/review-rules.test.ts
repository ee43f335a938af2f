import path from "node:path";
import { expect, it } from "vitest";
import { allowsSelfApproval, ignoredAttributes } from "./review-rules.js";

const top = path.resolve("repository");
const directory = path.join(top, "prod");
/** `files` has keys such as `before:prod/landform.hcl`. */
const checkoutOf = (files) => ({ top, head: "merged", read: async (commit, file) => files[`${commit}:${file}`] });

it.each([
  { changed: ["landform.hcl"], want: true },
  { changed: ["landform.hcl", "prod/main.tf"], want: false },
])("a merge of $changed may use the review block that it adds: $want", async ({ changed, want }) => {
  const checkout = checkoutOf({ "merged:landform.hcl": 'review "a.b" { ignore = [size] }' });
  const history = {
    commits: [{ files: changed }],
    countCommitsOfMerge: async () => 1,
    idAt: (index) => ["merged", "before"][index],
  };
  const isIgnored = await ignoredAttributes(checkout, directory, history);
  expect([isIgnored("a.b", "size"), isIgnored("a.b", "sizes"), isIgnored("a.c", "size")]).toEqual([want, false, false]);
});

it.each([
  [{}, true],
  [{ "before:landform.hcl": "self_approval = false" }, false],
  [{ "merged:prod/landform.hcl": "self_approval = false", "merged:landform.hcl": "self_approval = true" }, false],
  [{ "merged:prod/landform.hcl": "self_approval = true", "merged:landform.hcl": "self_approval = false" }, true],
])("the nearest file of every commit must allow self-approval: %j gives %s", async (files, want) => {
  expect(await allowsSelfApproval(checkoutOf(files), [directory], ["merged", "before"])).toBe(want);
});
