import { DiagnosticList } from "@landform/diagnostics";
import { evaluate, justAttributes } from "@landform/hcl";
import { expect, it } from "vitest";
import { instanceIn, provisioner, resource } from "../../../../../../tests/support/instance-to-apply.js";
import { connectionBody } from "./connection-body.js";

const shared = 'connection {\nhost = "outer"\nuser = "root"\n}';
const own = 'connection { host = "inner" }';

it.each([
  ["neither", "", "", undefined],
  ["the resource", shared, "", { host: "outer", user: "root" }],
  ["the provisioner", "", own, { host: "inner" }],
  ["both", shared, own, { host: "inner", user: "root" }],
])("the arguments of a connection that is set by %s", async (_, outer, inner, want) => {
  const { config } = (await instanceIn(resource(outer, provisioner('"run"', inner)))).instance;
  const body = connectionBody(config.connection, config.provisioners[0].connection);
  const diags = new DiagnosticList();
  const entryOf = ({ name, expression }) => [name, evaluate(expression, {}, diags).raw];
  expect(body && Object.fromEntries(justAttributes(body, diags).values().map(entryOf))).toEqual(want);
});
