// @module-tag long
// An error names the line that gave the value, wherever it is shown.
import { symlinkSync } from "node:fs";
import path from "node:path";
import { open, openAll } from "landform";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { withoutInstanceKeys } from "../../../packages/apps/ci/src/index.js";
import { storeFailure } from "../../../packages/apps/ci/src/stored/store-plan.js";
import { loggedLine, logLineText, parseLogLine } from "../../../packages/apps/cli/src/remote/structured-log.js";
import { plain } from "../../../packages/base/diagnostics/src/index.js";
import { loadRemoteRuns, loadReviewViews } from "../../../packages/run/project/src/index.js";
import { landform, sandbox } from "../../support/sandbox.js";
import { startOci } from "../../support/servers/oci.mjs";
import { frontEnds } from "./front-ends.js";
import { createWorld } from "./world.js";

const call = `module "queue" {
  source   = "./queue"
  for_each = yamldecode(file("\${path.module}/queues.yaml"))
  settings = each.value
}`;
const queue = 'variable "settings" {}\nresource "terraform_data" "queue" { input = var.settings.timeout }\n';
const yaml = (key = "mail") => `orders: { timeout: 30 }\n${key}:\n  timeuot: 60\n`;
const files = { "main.tf": call, "queue/main.tf": queue, "queues.yaml": yaml() };
const paragraph =
  /In module.queue\["mail"\], the value comes from:\n(\[app@dev\])? +(app\/)?queues.yaml line 3: mail.timeuot, where "timeout" is expected/;
const place = { kind: "misspelt", filename: "queues.yaml", line: 3, path: "mail.timeuot", name: "timeout" };
const groups = [{ instances: ['module.queue["mail"]'], places: [place] }];

async function initialized(more = {}) {
  const box = sandbox({ ...files, ...more });
  await box.run(["init"]);
  return box;
}

const failureOf = async (box, options = {}) =>
  (await open({ directory: box.directory, ...options })).plan().catch((error) => error);

describe("each way to start a run", () => {
  let bucket: Awaited<ReturnType<typeof startOci>>;
  beforeAll(async () => {
    bucket = await startOci();
  });
  afterAll(() => bucket.close());

  it.each(["-root", "-all", "ci apply", "open", "open({ root })", "server"])("%s", async (name) => {
    const world = createWorld(bucket, onTestFinished);
    world.commit({ ...world.root("app", call), "app/queue/main.tf": queue, "app/queues.yaml": yaml() });
    // This initializes every root.
    await openAll({ directory: world.directory, env: world.env });
    const { ok, text } = await frontEnds[name](world).apply({ root: "app@dev" });
    expect({ ok, text }).toEqual({ ok: false, text: expect.stringMatching(paragraph) });
  });
});

const constant = { "main.tf": 'module "queue" {\n  source   = "./queue"\n  settings = {\n    timeout = "x"\n  }\n}\n' };
const typed = { ...constant, "queue/main.tf": 'variable "settings" { type = object({ timeout = number }) }\n' };
const late = {
  "main.tf":
    'resource "terraform_data" "a" {}\nmodule "queue" {\n  source = "./queue"\n  id = terraform_data.a.id\n  cidr = "10.0.0/8"\n}\n',
  "queue/main.tf":
    'variable "id" {}\nvariable "cidr" {}\nresource "terraform_data" "b" { input = var.id == "" ? "" : cidrhost(var.cidr, 1) }\n',
};

it.each([
  { words: ["plan"], more: {}, text: paragraph },
  { words: ["test"], more: { "a.tftest.hcl": 'run "a" { command = plan }' }, text: paragraph },
  { words: ["validate"], more: typed, text: /comes from:\n {2}main.tf line 4/ },
  { words: ["apply", "-auto-approve"], more: late, text: /Creation complete.*from:\n {2}main.tf line 5/s },
])("$words.0 has the paragraph under each name, and the member under its own", async ({ words, more, text }) => {
  const box = await initialized(more);
  const program = path.join(sandbox({}).directory, "terraform");
  symlinkSync(landform, program);
  const output = async (flags, options = {}) => {
    const { stdout, stderr } = await box.run([...words, ...flags], options);
    box.write({ "terraform.tfstate": "" });
    return stdout + stderr;
  };
  expect(await output(["-no-color"], { program })).toMatch(text);
  expect(await output(["-json"])).toContain('"landform_inputs"');
  const linked = await output(["-json"], { program });
  expect(linked).toContain('"severity"');
  expect(linked).not.toContain("landform_inputs");
});

it("-all shows up to three causes of one error in a shared module, in its text and its summary", async () => {
  const roots = ["a", "b", "c", "d"].flatMap((name) => [
    [`${name}/main.tf`, `terraform {\n backend "local" {}\n}\n${call.replace("./queue", "../queue")}`],
    [`${name}/queues.yaml`, yaml()],
  ]);
  const box = sandbox({ ...Object.fromEntries(roots), "queue/main.tf": queue });
  await box.run(["init", "-all"]);
  const { stdout, stderr } = await box.run(["plan", "-all", "-no-color"]);
  expect(new Set(stderr.match(/\w\/queues.yaml line 3/g)).size).toBe(3);
  expect(stderr).toContain("also occurs in");
  expect(stdout).toContain("a/queues.yaml line 3: mail.timeuot");
});

it("a remote run's log keeps the member, and a malformed one leaves the error as it was", async () => {
  const { stdout } = await (await initialized()).run(["plan", "-json"]);
  const text = stdout.split("\n").find((each) => each.includes("landform_inputs"));
  const runs = await loadRemoteRuns();
  const line = parseLogLine(text, runs);
  const context = { terminal: { style: plain, width: 80 }, dialect: {} };
  expect(line.fields.diagnostic.landform_inputs).toEqual(groups);
  expect(logLineText(line, "plan", context, runs)).toMatch(paragraph);
  expect(loggedLine(line, context, runs).fields.diagnostic).not.toHaveProperty("landform_inputs");
  expect(loggedLine(line, { dialect: { command: "landform" } }, runs)).toBe(line);

  const shown = (from, to) => logLineText(parseLogLine(text.replace(from, to), runs), "plan", context, runs);
  expect(shown('"misspelt"', '"later"')).toMatch(/Did you mean "timeuot"\?\n$/);
  expect(shown("mail.timeuot", "\\u001b[2J")).not.toContain("\x1b");
  expect(shown("}]}]", '}]},{"instances":[],"more_instances":7,"places":[]}]')).toContain("also fails in 7 more");
});

it("the library gives the places as data, and only the line if a key is one of its secrets", async () => {
  const error = await failureOf(await initialized());
  expect(error.diagnostics[0].inputs).toEqual({ groups });
  expect(Object.getOwnPropertySymbols(error.diagnostics[0])).toEqual([]);
  expect(error.message).toMatch(paragraph);

  const secret = "hunter2-hunter2";
  const masked = await failureOf(await initialized({ "queues.yaml": yaml(secret) }), { secrets: [secret] });
  expect(masked.message).toMatch(/queues.yaml line 3$/);
  expect(masked.message + JSON.stringify(masked.diagnostics)).not.toContain(secret);
});

it("Markdown has the keys as code, and a pull request's comment has only the line", async () => {
  const error = await failureOf(await initialized({ "queues.yaml": yaml('"<img src=x> @team"') }));
  const { renderMarkdown } = await loadReviewViews();
  const markdown = (findings) => renderMarkdown([{ name: "app", notes: [], findings }], {});
  expect(markdown(error.diagnostics)).toContain("<img src=x> @team");
  expect(markdown(error.diagnostics).replaceAll(/`[^`\n]+`/g, "")).not.toMatch(/<img|@team/);
  for (const findings of [error.diagnostics, (await storeFailure(error, [])).findings]) {
    expect(markdown(withoutInstanceKeys(findings))).toContain("`queues.yaml line 3`");
    expect(markdown(withoutInstanceKeys(findings))).not.toContain("team");
  }
});
