import { describe, expect, it } from "vitest";
import { approvedPrefix, findApproval, firstOfTwoApprovalsDescription } from "./approval.js";
import { refusalDescription } from "./approval-codes.js";

// A root with two objections.
const [first, second, all, other] = ["111111111111", "222222222222", "aaaaaaaaaaaa", "999999999999"];
const code = first + second;
const tokens = { each: [first, second], all, code };

const approval = (author, given = code, more = {}) => ({ author, body: `landform approve ${given}`, ...more });
const half = (account, given = code) => firstOfTwoApprovalsDescription(given, account);

/** landform acts as `bot`, and everybody but `visitor` may push. */
function find({ given = [], startedBy, descriptions = [], comments = [], authors, forge: differences }) {
  const forge = {
    account: async () => "bot",
    mayWrite: async (account) => account !== "visitor",
    editedByOthers: async (_, comment) => comment.isEdited === true,
    ...differences,
  };
  const job = { forge, startedBy, key: { secret: "review key", scope: "acme/infra landform" } };
  return findApproval(job, tokens, { given, descriptions, reviews: [{ pull: { number: 1 }, comments }] }, authors);
}

describe("a root", () => {
  it.each([
    { title: "-approve", given: [code], startedBy: "ann", approvers: ["ann"] },
    { title: "-approve in a job of an unknown account", given: [code], approvers: [] },
    { title: "-approve in a job of landform's own account", given: [code], startedBy: "bot", approvers: ["bot"] },
    { title: "the one token for all objections", given: [all], approvers: [] },
    { title: "an approval of more than is left to do", given: [code + other], approvers: [] },
    { title: "the status of an earlier approval", descriptions: [approvedPrefix + code], approvers: [] },
    { title: "a comment", comments: [approval("ann")], approvers: ["ann"] },
    {
      title: "a comment with the short code of its refusal",
      descriptions: [refusalDescription("3fa81c07", code)],
      comments: [approval("ann", "3fa81c07")],
      approvers: ["ann"],
    },
    {
      title: "a comment with capitals, several codes and white space around it",
      comments: [{ author: "ann", body: ` Landform approve ${other}, ${all.toUpperCase()}\r\n` }],
      approvers: ["ann"],
    },
    {
      title: "one person's comments on each objection",
      comments: [approval("ann", first), approval("ann", second)],
      approvers: ["ann"],
    },
    {
      title: "two people who each approve one objection",
      comments: [approval("ann", first), approval("bob", second)],
      approvers: [],
    },
    { title: "the first comment that suffices", comments: [approval("ann"), approval("bob")], approvers: ["ann"] },
  ])("is approved by $title", async ({ approvers, ...given }) => {
    expect(await find(given)).toEqual({ isApproved: true, approvers, unproven: [] });
  });

  it.each([
    { title: "starting the job", startedBy: "ann" },
    { title: "the code of other objections", given: [other], startedBy: "ann" },
    { title: "a code for only one objection", given: [first], startedBy: "ann" },
    { title: "an earlier approval of only one", descriptions: [approvedPrefix + first] },
    { title: "the status of its refusal, which has the code", descriptions: [refusalDescription("3fa81c07", code)] },
    { title: "a status that only quotes an approval", descriptions: [`Failed: ${half("ann")}`, `${half("ann")}?`] },
    { title: "somebody who may not push", comments: [approval("visitor")] },
    { title: "a comment that quotes the command", comments: [{ author: "ann", body: `> landform approve ${code}` }] },
    { title: "a comment that goes on", comments: [approval("ann", `${code} is what I would not say`)] },
    { title: "a comment with only the code", comments: [{ author: "ann", body: code }] },
    { title: "an edited comment about other objections", comments: [approval("ann", other, { isEdited: true })] },
  ])("is not approved by $title", async (given) => {
    expect(await find(given)).toEqual({ isApproved: false, approvers: [], unproven: [] });
  });
});

describe("a comment counts only if nobody else can have written it", () => {
  const unknown = async () => undefined;

  it.each([
    { title: "another account has edited it", forge: { editedByOthers: async () => true }, counts: false },
    { title: "the forge cannot tell", forge: { editedByOthers: unknown }, counts: false },
    {
      title: "it may have been edited",
      forge: { editedByOthers: unknown, isUnedited: async () => false },
      counts: false,
    },
    { title: "it was never edited", forge: { editedByOthers: unknown, isUnedited: async () => true }, counts: true },
  ])("$title", async ({ forge, counts }) => {
    expect(await find({ forge, comments: [approval("ann")] })).toEqual({
      isApproved: counts,
      approvers: counts ? ["ann"] : [],
      unproven: counts ? [] : ["ann"],
    });
  });
});

describe("with self_approval = false", () => {
  const by = (...accounts) => ({ accounts, hasUnknown: false });
  const pushed = { accounts: [], hasUnknown: true };
  const startedBy = (account) => ({ given: [code], startedBy: account });

  it.each([
    { title: "another person's comment", authors: by("ann"), comments: [approval("bob")] },
    { title: "another person's -approve", authors: by("ann"), ...startedBy("bob") },
    { title: "two authors together", authors: by("ann", "bob"), comments: [approval("ann"), approval("bob")] },
    { title: "two people for a direct push", authors: pushed, comments: [approval("ann")], ...startedBy("bob") },
    { title: "two people in two jobs", authors: pushed, descriptions: [half("ann.b-c[bot]")], ...startedBy("bob") },
    { title: "the status of an earlier approval", authors: pushed, descriptions: [approvedPrefix + code] },
  ])("it is enough to have $title", async (given) => {
    expect((await find(given)).isApproved).toBe(true);
  });

  it.each([
    { title: "the author's comment", authors: by("ann"), comments: [approval("ann")], approvers: ["ann"] },
    { title: "the author in another spelling", authors: by("Ann"), ...startedBy("ANN"), approvers: ["ANN"] },
    { title: "one of two authors", authors: by("ann", "bob"), ...startedBy("bob"), approvers: ["bob"] },
    { title: "a job of an unknown account", authors: by("ann"), given: [code], approvers: [] },
    { title: "a job of landform's own account", authors: by("ann"), ...startedBy("bot"), approvers: [] },
    { title: "a comment of landform's own account", authors: by("ann"), comments: [approval("bot")], approvers: [] },
    {
      title: "the author and an unknown account",
      authors: by("ann"),
      given: [code],
      comments: [approval("ann")],
      approvers: ["ann"],
    },
    {
      title: "another person for only one objection",
      authors: by("ann"),
      comments: [approval("ann"), approval("bob", first)],
      approvers: ["ann"],
    },
    { title: "one person for a direct push", authors: pushed, ...startedBy("ann"), approvers: ["ann"] },
    {
      title: "that person again in another spelling",
      authors: pushed,
      descriptions: [half("Ann")],
      ...startedBy("ann"),
      approvers: ["ann", "Ann"],
    },
    {
      title: "a second person who has approved other objections",
      authors: pushed,
      descriptions: [half("bob", other)],
      ...startedBy("ann"),
      approvers: ["ann"],
    },
  ])("it is not enough to have $title", async ({ approvers, ...given }) => {
    expect(await find(given)).toEqual({ isApproved: false, approvers, unproven: [] });
  });
});
