// The server and `ci` must refuse each declared flag, or pass its option on.
import { dialects } from "@landform/dialect";
import { isFlagOf, optionDeclarations } from "@landform/project";
import { describe, expect, it } from "vitest";
import { ciCommand } from "../../../packages/apps/cli/src/all-roots/ci-command.js";
import { usualView } from "../../../packages/apps/cli/src/arguments/view-flags.js";
import { cliArgumentsProblem, readCliArguments } from "../../../packages/apps/server/src/environment/cli-arguments.js";
import { applyOptions, planSettings } from "../../../packages/apps/server/src/job/execute-task.js";
import { withArguments } from "../../../packages/apps/server/src/session/build-task.js";
import { plain } from "../../../packages/base/diagnostics/src/index.js";

/** By what the help shows after the equals sign. */
const samples = { false: "false", ADDR: "a_b.c", FILE: "list", n: "3", "TYPE=n": "a_b=3", "TYPE=30m": "a_b=30m" };

const flags = optionDeclarations.flatMap(({ name: option, step, flags: declared }) =>
  declared.flatMap((flag) =>
    (["plan", "apply"] as const)
      .filter((command) => isFlagOf(command, flag) && [command, "both"].includes(step))
      .map((command) => ({ command, option, word: `-${flag.name}${flag.value ? `=${samples[flag.value]}` : ""}` })),
  ),
);

/** What the job of a run asks of the library. Undefined if the variable is refused. */
function optionsOfServer(command, text, kind = "apply") {
  const variable = `TF_CLI_ARGS_${command}`;
  if (cliArgumentsProblem(variable, text) !== undefined) return undefined;
  const cliArguments = readCliArguments({ [variable]: text }, command);
  const job = { task: { cliArguments }, channel: {} };
  const run = { kind, options: { mode: "normal", refresh: true, targets: [], replace: [] } };
  return command === "plan" ? planSettings(job, withArguments({ run }, cliArguments)) : applyOptions(job);
}

/** The options of a `ci` command's run. Undefined if the command refuses its flags. */
async function optionsOfCi(runs, words, variables = {}) {
  let options: object | undefined;
  const run = async (request) => {
    options = request.run.options;
    return 0;
  };
  const command = ciCommand({ synopsis: "ci", summary: "", options: [], flags: {}, takes: [], runs, run });
  const terminal = { style: plain, width: 80, out() {}, err() {} };
  const env = { LANDFORM_FORGE_TOKEN: "a-token", ...variables };
  const forge = ["-forge=gitea", "-url=https://forge.test", "-repository=team/infra"];
  await command.run({ ...usualView, env, terminal, dialect: dialects.terraform }, [...forge, ...words]);
  return options;
}

const takenByCi = /^-(?:parallelism|parallelism-for|retry-for|timeout-for|timings)(?:=|$)/;

describe.each([
  {
    name: "the server",
    optionsOf: optionsOfServer,
    takes: (word) => !/^-(?:destroy|refresh-only|invoke|target-file|exclude-file|allow-deferral)\b/.test(word),
  },
  {
    name: "ci",
    optionsOf: (command, text) => optionsOfCi(command, text ? [text] : []),
    takes: (word) => takenByCi.test(word),
  },
  {
    name: "ci with TF_CLI_ARGS",
    optionsOf: (command, text) => optionsOfCi(command, [], { [`TF_CLI_ARGS_${command}`]: text }),
    takes: (word) => takenByCi.test(word),
  },
])("$name", ({ optionsOf, takes }) => {
  it.each(flags)("passes on or refuses $command $word", async ({ command, option, word }) => {
    const [usual, given] = [await optionsOf(command, ""), await optionsOf(command, word)];
    expect(given !== undefined).toBe(takes(word));
    if (given !== undefined) expect(given[option]).not.toEqual(usual[option]);
  });
});

it("a drift check of the server reads every object, and replaces none", () => {
  const options = optionsOfServer("plan", "-refresh=false -minimal-refresh -replace=a_b.c", "drift");
  expect([options.refresh, options.minimalRefresh, options.replace]).toEqual([true, undefined, []]);
});

it.each(["-parallelism=many", "-parallelism=-1", "-parallelism-for=a_b", "-lock-timeout=soon"])(
  "ci refuses %s in TF_CLI_ARGS_plan",
  async (text) => expect(await optionsOfCi("plan", [], { TF_CLI_ARGS_plan: text })).toBeUndefined(),
);
