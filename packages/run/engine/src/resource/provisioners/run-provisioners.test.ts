import { asMap, asString } from "@landform/cty";
import { describe, expect, it } from "vitest";
import {
  denied,
  error,
  instanceIn,
  object,
  provisioner,
  resource,
  warning,
  watchingGuard,
} from "../../../../../../tests/support/instance-to-apply.js";
import { summariesOf } from "../../../../../../tests/support/resource-instance.js";
import { ProvisionerInstances } from "../../providers/provisioner-instances.js";
import { runProvisioners } from "./run-provisioners.js";

/** Run the provisioners among `blocks`. Each prints `printed`, and the first one answers with `first`. */
async function provision(blocks, { printed = "done", first = {}, showsSensitiveOutput, ...settings } = {}) {
  const answers = [first];
  const answer = ({ output }) => {
    output(printed);
    return answers.shift();
  };
  const run = await instanceIn(resource(...blocks), { answers: { provision: answer }, ...settings });
  const { block, config, scope } = run.instance;
  const provisioners = new ProvisionerInstances({ showsSensitiveOutput, get: (type) => block.provisioners.get(type) });
  const instance = { ...run.instance, block: { ...block, provisioners } };
  const provisioning = { provisioners: config.provisioners, connection: config.connection, scope };
  const succeeds = await runProvisioners(instance, provisioning, object("id=1 name=a"), run.diags);
  return {
    result: [succeeds, run.steps, summariesOf(run.diags)],
    events: run.events.map(({ kind, output }) => output ?? kind),
    request: run.requests.provision,
    run,
  };
}

const [first, next] = [provisioner('"first"'), provisioner('"next"')];

it.each([
  ["one  \n\n  two\r\nthree\rfour\n", ["one", "  two", "three", "four"]],
  [" \n", [""]],
])("the output %j is reported as the lines %j", async (printed, want) => {
  const { events, request } = await provision([first], { printed });
  expect([events, request.hasSecrets]).toEqual([["provisionStart", ...want, "provisionDone"], false]);
});

it("each event names the object and the provisioner", async () => {
  const { run } = await provision([first], { first: denied });
  const about = { address: run.instance.address, provisioner: "local-exec" };
  expect(run.events).toEqual([
    { kind: "provisionStart", ...about },
    { kind: "provisionOutput", ...about, output: "done" },
    { kind: "provisionFailed", ...about },
  ]);
});

describe("the output of a command", () => {
  const suppressed = (mark) => `(output suppressed due to ${mark} value in config)`;
  const joined = (...names) => `"${names.map((name) => `\${var.${name}}`).join(" ")}"`;

  it.each([
    [["secret"], false, suppressed("sensitive")],
    [["hidden"], false, suppressed("sensitive")],
    [["passing"], false, suppressed("ephemeral")],
    [["secret", "passing"], false, suppressed("sensitive")],
    [["hidden", "passing"], false, suppressed("ephemeral")],
    [["secret"], true, "done"],
    [["secret", "passing"], true, suppressed("ephemeral")],
  ])("with the variables %j, where showing sensitive output is %j", async (names, showsSensitiveOutput, want) => {
    const { events, request } = await provision([provisioner(joined(...names))], { showsSensitiveOutput });
    expect([events, request.hasSecrets]).toEqual([["provisionStart", want, "provisionDone"], want !== "done"]);
  });
});

it.each([
  ["none", "", "", undefined],
  ["the resource's", 'connection { host = "outer" }', "", "outer"],
  ["its own", 'connection { host = "outer" }', "connection { host = self.name }", "a"],
])("the connection of a provisioner is %s", async (_, outer, inner, want) => {
  const { connection } = (await provision([outer, provisioner('"run"', inner)])).request;
  expect(connection.kind === "null" ? undefined : asString(asMap(connection).get("host"))).toBe(want);
});

it("a provisioner gets the signal of an interrupt", async () => {
  const { signal } = new AbortController();
  expect((await provision([first], { signal })).request.signal).toBe(signal);
});

it("an error names the object, and masks the secrets of the arguments and the connection", async () => {
  const blocks = [provisioner("var.secret", "connection { host = var.passing }")];
  const { run } = await provision(blocks, { first: { diagnostics: [error("Failed", "s3cr3t-text at p4ss1ng-text")] } });
  expect(run.diags.items).toMatchObject([
    { address: "test_object.a", detail: "(sensitive value) at (sensitive value)" },
  ]);
});

describe("the first of two provisioners", () => {
  const continuing = (command) => provisioner(command, "on_failure = continue");
  const warns = { first: { diagnostics: [warning("Slow")] } };
  const both = ["run first", "run next"];

  it.each([
    ["succeeds", first, {}, [true, both, []]],
    ["warns", first, warns, [true, both, ["Slow"]]],
    ["fails, which stops the other", first, { first: denied }, [false, ["run first"], ["Denied"]]],
    ["fails with on_failure = continue", continuing('"first"'), { first: denied }, [true, both, []]],
    ["warns with on_failure = continue", continuing('"first"'), warns, [true, both, ["Slow"]]],
    ["has an error in its arguments", continuing("self.absent"), {}, [false, [], ["Unsupported attribute"]]],
    ["is of an unknown type", 'provisioner "other" {}', {}, [false, [], ['unavailable provisioner "other"']]],
    [
      "has no implementation",
      first,
      { provisioners: new ProvisionerInstances(undefined) },
      [false, [], ["Failed to instantiate provisioner"]],
    ],
  ])("%s", async (_, block, options, want) => {
    expect((await provision([block, next], options)).result).toEqual(want);
  });
});

it("a guard sees the arguments of each provisioner, and its refusal is never passed over", async () => {
  const { guard, seen } = watchingGuard(2);
  const { result } = await provision([first, provisioner("self.id", "on_failure = continue"), next], { guard });
  expect(seen).toEqual(["provisioner command=first", "provisioner command=1"]);
  expect(result).toEqual([false, ["run first"], ["Refused"]]);
});
