// @module-tag release
import { describe, expect, it } from "vitest";
import { layouts } from "../../oracles/compare/layouts.mjs";
import { compare, wrapper } from "../../support/compare.js";
import { haveTerraform, sandbox } from "../../support/sandbox.js";

/** The size in the state and the planned one, for each plan. */
const sizesIn = (plans) =>
  plans.map(({ output_changes: { size } }) => [size.before, size.after]).sort(([a], [b]) => a - b);

/** Runs `compare -all`, and returns its report with Terraform's plans of the environments that are the same. */
async function compareAll(box, args) {
  const log = sandbox({ plans: "" });
  const tool = wrapper(`[ $1 = show ] || exec terraform "$@"; terraform "$@" | tee -a ${log.directory}/plans`);
  const { code, stdout } = await compare(box, ["-all", "-json", `-with=${tool}`, ...args]);
  const report = JSON.parse(stdout);
  const planned = report.environments.filter((each) => each.tool !== undefined);
  const plans = log.read("plans").split("\n");
  const same = planned.flatMap(({ verdict }, index) => (verdict === "same" ? JSON.parse(plans[index]) : []));
  return { code, stdout, report, compared: sizesIn(same) };
}

describe.skipIf(!haveTerraform)("plan -all plans what compare -all has compared (needs terraform)", () => {
  it.each(layouts)("$name", async ({ files, args = [], same, exitCode = 0, says = "" }) => {
    const box = sandbox({ ".git/HEAD": "", ...files });
    const { code, stdout, report, compared } = await compareAll(box, args);
    expect({ code, compared }, stdout).toEqual({ code: exitCode, compared: same.map((size) => [size, size]) });
    expect(stdout).toContain(says);

    const printed = report.landform_roots_hcl.map(({ text }) => text).join("");
    const { "landform.roots.hcl": before = "" } = files;
    const namesAll = report.environments.every(({ name, verdict }) => verdict !== "same" || name.includes("@"));
    expect(printed === "").toBe(namesAll || args.some((each) => each.startsWith("-var=")));
    if (printed === "") return;
    box.write({ "landform.roots.hcl": `${before}\n${printed}` });
    expect(await box.run(["init", "-all"]), printed).toMatchObject({ code: 0 });
    const { roots } = JSON.parse((await box.run(["plan", "-all", "-json"])).stdout);
    expect(sizesIn(roots.map(({ plan }) => plan)), printed).toEqual(compared);
  });
});
