import { valueJson } from "@landform/json-output";
import { expect, it } from "vitest";
import { attribute, blockOf } from "../../../../language/schema/src/testing.js";
import { remoteState, safe, stateOf } from "../shown-state/testdata/vault-fixture.mjs";
import { assumeReceivedSecrets, findReceivedSecrets, findUnreadSecrets } from "./find-received-secrets.js";

const schema = { version: 0, block: blockOf({ backend: attribute("required") }) };
const instance = (index_key, backend) => ({ index_key, attributes: { backend } });
const readers = remoteState(instance("x", "local"), instance("y", "s3"));
const secondRead = ['read data.terraform_remote_state.a["y"] from s3', "y has read s3", "close"];

it.each([
  {
    title: "each remote state again",
    resources: [safe({}), readers],
    want: ['read data.terraform_remote_state.a["x"] from local', "x has read local", ...secondRead],
  },
  {
    title: "no object that does not fit the schema",
    resources: [remoteState(instance("x", []), instance("y", "s3"))],
    want: secondRead,
  },
  { title: "nothing without the schema", resources: [readers], dataSources: [], want: ["close"] },
  { title: "nothing without the provider", resources: [readers], project: { providers: new Map() }, want: [] },
  { title: "nothing if no secrets are followed", resources: [readers], project: { otherStates: undefined }, want: [] },
])("reads $title", async ({ resources, dataSources = [["terraform_remote_state", schema]], project, want }) => {
  const calls = [];
  const provider = {
    schemas: async () => ({ dataSources: new Map(dataSources) }),
    readDataSource: async ({ address, config }) => calls.push(`read ${address} from ${valueJson(config).backend}`),
    close: async () => calls.push("close"),
  };
  const otherStates = { completeRead: ({ key }, config) => calls.push(`${key} has read ${valueJson(config).backend}`) };
  const providers = { get: () => () => provider };
  await findReceivedSecrets({ providers, otherStates, stateReads: new Map(), ...project }, stateOf(resources));
  expect(calls).toEqual(want);
});

it.each([
  { mode: "1", read: [], want: ["x", "y"] },
  { mode: "1", read: ["x"], want: ["x", "y"] },
  { mode: "1", read: ["x", "y"], want: [] },
  { mode: "0", read: [], want: [] },
])("with LANDFORM_READ_ONLY=$mode, a plan that has read $read then reads $want", async ({ mode, read, want }) => {
  const keys = [];
  const provider = {
    schemas: async () => ({ dataSources: new Map([["terraform_remote_state", schema]]) }),
    readDataSource() {},
    close() {},
  };
  const project = {
    env: { LANDFORM_READ_ONLY: mode },
    providers: { get: () => () => provider },
    otherStates: { completeRead: ({ key }) => keys.push(key) },
    stateReads: new Map(read.map((key) => [`data.terraform_remote_state.a["${key}"]`, new Map()])),
  };
  await findUnreadSecrets(project, { previousRunState: stateOf([readers]) });
  expect(keys).toEqual(want);
});

it.each([
  { source: "read", want: ["read", "x is complete", "read", "y is unread", "y is complete"] },
  { source: "unread", want: ["x is complete", "y is unread", "y is complete"] },
  { source: "linked", want: ["x is complete", "y is complete"] },
])("with $source states, of which only x is known", async ({ source, want }) => {
  const calls = [];
  const provider = {
    schemas: async () => ({ dataSources: new Map([["terraform_remote_state", schema]]) }),
    readDataSource: () => calls.push("read"),
    close() {},
  };
  const project = {
    providers: { get: () => () => provider },
    otherStates: {
      onUnread: ({ key }) => calls.push(`${key} is unread`),
      completeRead: ({ key }) => calls.push(`${key} is complete`),
    },
    stateReads: new Map([['data.terraform_remote_state.a["x"]', new Map()]]),
  };
  const state = stateOf([readers]);
  await (source === "read" ? findReceivedSecrets(project, state) : assumeReceivedSecrets(project, state, source));
  expect(calls).toEqual(want);
});

it.each([
  { mode: "1", hasLostRecord: false, want: true },
  { mode: "0", hasLostRecord: true, want: true },
  { mode: "0", hasLostRecord: false, want: false },
])("LANDFORM_READ_ONLY=$mode and a lost record ($hasLostRecord) hide removed keys: $want", async (row) => {
  const concealed = [];
  const marks = { hasLostRecord: row.hasLostRecord, concealRemovedKeys: (plan) => concealed.push(plan) };
  const plan = { previousRunState: stateOf([]) };
  await findUnreadSecrets({ env: { LANDFORM_READ_ONLY: row.mode }, otherStates: { marks } }, plan);
  expect(concealed).toEqual(row.want ? [plan] : []);
});
