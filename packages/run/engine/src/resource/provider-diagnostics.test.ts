import { attributeStep } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { error, instanceIn, object, resource, text, warning } from "../../../../../tests/support/instance-to-apply.js";
import {
  aboutInstance,
  asFailedRead,
  messageMasker,
  notingObject,
  reportFromProvider,
  withSent,
} from "./provider-diagnostics.js";

const { instance } = await instanceIn(resource('name = "a"'));
const { body } = instance.config;
const address = "test_object.a";
const note = "This error is about test_object.a.";
const denied = error("Denied");

function reported(diagnostic, context) {
  const diags = new DiagnosticList();
  reportFromProvider([diagnostic], context, diags);
  return diags.items;
}

describe("what a provider reports", () => {
  const onLine = (line) => expect.objectContaining({ start: expect.objectContaining({ line }) });
  const path = [attributeStep("name")];
  const placeless = { isPlaceless: true };
  const lost = { extra: { kind: "lostAnswer" } };
  const subject = { filename: "other.tf" };

  it.each([
    ["points at the argument of its path", { path }, { body, address }, { subject: onLine(2), address }],
    ["points at the block without a path", {}, { body, address }, { subject: onLine(1), address }],
    ["points nowhere with an empty path", { path: [] }, { body, address }, { address }],
    ["points nowhere without a block", { path }, {}, {}],
    ["keeps a place of its own", { path, subject }, { body }, { subject }],
    ["gets the note of its context", {}, { note: "Mind it." }, { note: "Mind it." }],
    ["keeps a note of its own", { note: "Own." }, { note: "Mind it." }, { note: "Own." }],
    ["gets no note as a warning", { severity: "warning" }, { note: "Mind it." }, { severity: "warning" }],
    ["names its object in a note if it has no place", placeless, { body, address }, { note }],
    ["has no such note without an object", placeless, { body }, {}],
    ["has none if the provider is gone", { ...placeless, ...lost }, { body, address }, lost],
  ])("%s", (_, given, context, added) => {
    expect(reported({ ...denied, ...given }, context)).toStrictEqual([{ ...denied, ...added }]);
  });
});

it.each([
  ["with a block", aboutInstance(instance), { address, body }],
  ["without a block", aboutInstance({ ...instance, config: undefined }), { note }],
  [
    "that is deposed",
    notingObject(instance, "0001"),
    { note: "This error is about test_object.a (deposed object 0001)." },
  ],
])("the context of an object %s", (_, context, want) => {
  expect(context).toEqual(want);
});

describe("secrets", () => {
  const secret = object("name=s3cr3t-text:sensitive");
  const masked = "Bad (sensitive value)";

  it.each([
    ["of the configuration are masked", secret, [], masked],
    ["of any version of the object are masked", undefined, [object("name=a"), secret], masked],
    ["are only what is marked", object("name=s3cr3t-text"), [object("name=s3cr3t-text")], "Bad s3cr3t-text"],
  ])("%s", (_, config, objects, want) => {
    const context = withSent({ address }, instance, config, ...objects);
    expect(reported(error("Bad s3cr3t-text", "Bad s3cr3t-text"), context)).toEqual([{ ...error(want, want), address }]);
  });

  it.each([
    ["a plain word, which the mask would give away", "postgres", {}, "postgres is down", "postgres is down"],
    ["the name of the object", "db_1", { address: "a.db_1" }, "a.db_1 has db_1", "a.db_1 has (sensitive value)"],
  ])("are not masked as %s", (_, content, context, message, want) => {
    expect(messageMasker({ ...context, sent: [text(`${content}:sensitive`)] })(message)).toBe(want);
  });
});

describe("after a failed read", () => {
  const provider = 'provider["registry.terraform.io/hashicorp/test"]["west"]';
  const extra = { kind: "failedRead", provider, object: address };
  const block = { provider: { ...instance.block.provider, key: "west" } };

  it.each([
    ["an error with an address is marked", { ...denied, address }, { extra }],
    ["an error with a note is marked", { ...denied, note }, { extra }],
    ["an error about no object is not", denied, {}],
    ["a warning is not", { ...warning("Slow"), address }, {}],
    ["another mark stays", { ...denied, address, extra: { kind: "lostAnswer" } }, {}],
  ])("%s", (_, diagnostic, added) => {
    const diags = new DiagnosticList();
    asFailedRead({ ...instance, block }, diags).add(diagnostic);
    expect(diags.items).toEqual([{ ...diagnostic, ...added }]);
  });
});
