import { expect, test } from "vitest";
import { changesOf, emptyTrail, membersOf, noteAnswer } from "./audit-trail.js";

test("the entry of a new run names its lists of addresses, and omits their values", () => {
  const addresses = ['aws_iam_user.each["secret-key"]'];
  const attributes = {
    "is-destroy": true,
    "target-addrs": addresses,
    "replace-addrs": addresses,
    "invoke-action-addrs": ['action.aws_lambda_invoke.each["secret-key"]'],
    variables: [{ key: "password", value: '"secret-value"' }],
  };
  const trail = { ...emptyTrail(), members: Object.keys(attributes) };

  noteAnswer(trail, { type: "runs", id: "run-1", attributes }, true);

  expect(changesOf(trail)).toEqual({ "is-destroy": { from: null, to: true } });
  expect(membersOf(trail)).toEqual(Object.keys(attributes));
});
