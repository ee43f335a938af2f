import { asMap, asString } from "@landform/cty";
import { expect, it } from "vitest";
import { apply } from "../../operations/apply.js";
import { plan } from "../../operations/plan.js";
import { applied, contextFor, formatState, planRequest, terraform } from "../../testing/engine-fixture.js";
import { TestCloud } from "../../testing/test-provider.js";

const provisioner = (command, ...lines) => `provisioner "local-exec" {\ncommand = ${command}\n${lines.join("\n")}\n}\n`;
const object = (...blocks) => `resource "test_object" "a" {\nname = "a"\n${blocks.join("")}}\n`;
const variable = (name) => `variable "${name}" {\ndefault = "x"\n${name} = true\n}\n`;

/** Create an object with a provisioner that prints `text`. */
async function provision(body, text = "done") {
  const source = variable("sensitive") + variable("ephemeral") + object(body);
  const [requests, events] = [[], []];
  const printing = {
    async provision(request) {
      requests.push(request);
      request.output(text);
      return [];
    },
  };
  const context = {
    ...(await contextFor({ "main.tf": source }, new TestCloud(), terraform)),
    provisioners: { get: () => printing },
    onEvent: (event) => events.push(event),
  };
  await apply(context, { plan: (await plan(context, planRequest)).value, variables: new Map() });
  const own = events.filter(({ kind }) => kind.startsWith("provision"));
  return { request: requests[0], events: own.map(({ kind, output }) => output ?? kind) };
}

it.each([
  ["one  \n\n  two\r\nthree\rfour\n", ["one", "  two", "three", "four"]],
  [" \n", [""]],
])("the output %j is reported as the lines %j", async (text, want) => {
  const { events, request } = await provision(provisioner('"run"'), text);
  expect([events, request.hasSecrets]).toEqual([["provisionStart", ...want, "provisionDone"], false]);
});

it.each([
  ["var.sensitive", "sensitive"],
  ["var.ephemeral", "ephemeral"],
  ['join("", [var.sensitive, var.ephemeral])', "sensitive"],
])("the output of the command %s is suppressed", async (command, mark) => {
  const { events, request } = await provision(provisioner(command));
  const notice = `(output suppressed due to ${mark} value in config)`;
  expect([events, request.hasSecrets]).toEqual([["provisionStart", notice, "provisionDone"], true]);
});

it.each([
  ["none", "", "", undefined],
  ["the resource's", 'connection { host = "outer" }\n', "", "outer"],
  ["its own", 'connection { host = "outer" }\n', "connection { host = self.name }", "a"],
])("the connection of a provisioner is %s", async (_, outer, inner, want) => {
  const { connection } = (await provision(outer + provisioner('"run"', inner))).request;
  expect(connection.kind === "null" ? undefined : asString(asMap(connection).get("host"))).toBe(want);
});

it.each([
  ["stops the others, and taints the object", provisioner('"first"'), ["first"], true],
  [
    "is passed over with on_failure = continue",
    provisioner('"first"', "on_failure = continue"),
    ["first", "next"],
    false,
  ],
  ["in the arguments is never passed over", provisioner("tonumber(self.id)", "on_failure = continue"), [], true],
])("the failure of a provisioner %s", async (_, first, commands, fails) => {
  const cloud = new TestCloud();
  cloud.failing.add("first");
  const { log, diagnostics, state } = await applied(object(first, provisioner('"next"')), { cloud });
  expect(log).toEqual(["create a", ...commands]);
  expect([diagnostics.startsWith("error"), formatState(state).includes("tainted")]).toEqual([fails, fails]);
});
