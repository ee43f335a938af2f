// @module-tag release
import { spawnSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { cases, checkCase } from "../../oracles/live-view/cases.mjs";
import { landform, sandbox } from "../../support/sandbox.js";
import { startInTerminal } from "../../support/terminal.mjs";

const haveTerminal = spawnSync("script", ["--version"]).status === 0;

describe.skipIf(!haveTerminal)("the live view (needs script)", () => {
  it.each(Object.entries(cases))("shows %s, and leaves only the closing lines", async (_, scenario) => {
    expect(await checkCase(landform, scenario, { columns: 80, rows: 10 })).toMatch(scenario.ends);
  });

  it.each([
    ["-no-color", "landform", ["-no-color"], {}],
    ["NO_COLOR", "landform", [], { NO_COLOR: "1" }],
    ["TF_IN_AUTOMATION", "landform", [], { TF_IN_AUTOMATION: "1" }],
    ["CI with -all", "landform", ["-all"], { CI: "true" }],
    ["a dumb terminal", "landform", [], { TERM: "dumb" }],
    ["a link", "terraform", [], {}],
  ])("is off for %s", async (_, name, flags, env) => {
    const { directory: cwd } = sandbox({ "main.tf": 'resource "terraform_data" "a" {}' });
    symlinkSync(landform, path.join(cwd, name));
    const { ended, output } = startInTerminal([`./${name}`, "apply", "-auto-approve", ...flags], { cwd, env });
    expect(await ended).toBe(0);
    expect(output()).toContain("Creating...");
    expect(output()).not.toMatch(/Took|destroyed in/);
  });

  it.each([
    ["in the foreground", ""],
    ["in the background", "& wait $!"],
  ])("leaves the terminal's mode as it was, %s", async (_, ending) => {
    const box = sandbox({ "main.tf": 'resource "time_sleep" "a" { create_duration = "2s" }' });
    await box.run(["init"]);
    const script = `set -m; stty -g; "$0" apply -auto-approve ${ending}; echo "exit $?"; stty -g`;
    const { ended, output } = startInTerminal(["bash", "-c", script, landform], { cwd: box.directory });
    await ended;
    expect(output()).toMatch(/^(\S+)\r\n.*Apply complete.*exit 0\r\n\1\r\n$/s);
  });

  it("folds the results of many roots, whatever their times", async () => {
    const root = (index: number) => `resource "time_sleep" "a" { create_duration = "${index === 0 ? 2 : 0}s" }`;
    const box = sandbox(Object.fromEntries(Array.from({ length: 11 }, (_, n) => [`r${n}/main.tf`, root(n)])));
    await box.run(["init", "-all"]);
    const { ended, output } = startInTerminal([landform, "apply", "-all", "-auto-approve"], { cwd: box.directory });
    expect(await ended).toBe(0);
    expect(output()).toMatch(/ {2}(r\d+, ){10}r\d+: 1 added, 0 changed, 0 destroyed in up to \d+s\r\nTook/);
  });
});
