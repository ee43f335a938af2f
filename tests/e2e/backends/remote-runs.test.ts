// @module-tag long
import type { ChildProcess } from "node:child_process";
import { existsSync, rmSync, symlinkSync } from "node:fs";
import process from "node:process";
import { memoryBackend, open } from "landform";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { runInProcess } from "../../run-tofu.js";
import { remoteWorkspace } from "../../support/remote-workspace.js";
import { banner, type RunScript } from "../../support/tfe-runs.js";
import { refusal, signature, token } from "../../support/tfe-server.js";

vi.setConfig({ testTimeout: 60_000 });
const startDirectory = process.cwd();
afterEach(() => process.chdir(startDirectory));

async function initialized(script: Partial<RunScript> = {}, type: "cloud" | "remote" = "cloud") {
  const remote = await remoteWorkspace(type, onTestFinished);
  Object.assign(remote.runs.script, script);
  process.chdir(remote.here.directory);
  const run = async (command: string, wantedCode = 0, ...answers: string[]) => {
    const { code, stdout, stderr } = await runInProcess(["terraform", ...command.split(" ")], remote.env, [], answers);
    const output = `${stdout}${stderr}`.replaceAll(remote.server.host, "HOST");
    expect(code, output).toBe(wantedCode);
    expect(output).not.toMatch(new RegExp(`${signature}|${token}`));
    return output;
  };
  /** Start the real program, and leave its input open. */
  const start = (command: string) => {
    let output = "";
    let child: ChildProcess;
    const ended = remote.here.run(command.split(" "), {
      env: remote.env,
      dialect: "terraform",
      endInput: false,
      onStart(started) {
        child = started;
        started.stdout?.on("data", (chunk) => {
          output += chunk;
        });
      },
    });
    onTestFinished(() => void child.kill("SIGKILL"));
    const printed = (text: string) => vi.waitFor(() => expect(output).toContain(text), { timeout: 30_000 });
    return { ended, printed, child };
  };
  await run("init");
  return { ...remote, run, start, statuses: () => remote.runs.runs.map(({ status }) => status) };
}

const jsonLines = (...lines: object[]) =>
  lines.map((line) => `${JSON.stringify({ "@level": "info", "@message": "", ...line })}\n`).join("");
const redactedPlan = (change: object) =>
  JSON.stringify({
    plan_format_version: "1.2",
    resource_changes: [
      { address: "a_b.c", mode: "managed", type: "a_b", name: "c", change: { after: { id: "x" }, ...change } },
    ],
  });

describe("a remote run that takes the output of another root", () => {
  const output = (name, isSensitive) =>
    `output "${name}" {\n  value = "${name}-4711"\n  sensitive = ${isSensitive}\n}\n`;
  const layouts = {
    "an input block": (name) => ({
      "landform.roots.hcl": `root "app" {\n  input "p" {\n    root = "db"\n    output = "${name}"\n  }\n}\n`,
    }),
    "a dependency": (name) => ({
      "db/terragrunt.hcl": "",
      "app/terragrunt.hcl": `dependency "db" { config_path = "../db" }\ninputs = { p = dependency.db.outputs.${name} }\n`,
    }),
  };

  it.each([
    ["an input block", "secret", 'variable "p" {}', 1],
    ["an input block", "secret", 'variable "p" { sensitive = true }', 0],
    ["an input block", "plain", 'variable "p" {}', 0],
    ["a dependency", "secret", 'variable "p" {}', 1],
    ["a dependency", "plain", 'variable "p" {}', 0],
  ])("through %s: a %s value for %s", async (layout, name, variable, code) => {
    const { runs, here, env } = await initialized();
    here.write({
      ...layouts[layout](name),
      "db/main.tf": output("secret", true) + output("plain", false),
      "app/main.tf": `${here.read("backend.tf")}${variable}\n`,
    });
    for (const file of ["backend.tf", "main.tf"]) rmSync(file);
    const runIn = async (root, command, wantedCode = 0) => {
      process.chdir(here.directory);
      const line = `landform ${layout === "a dependency" ? "-chdir" : "-root"}=${root} ${command}`;
      const { stdout, stderr, ...result } = await runInProcess(line.split(" "), env);
      expect(result.code, stdout + stderr).toBe(wantedCode);
      return stdout + stderr;
    };
    await runIn("db", "apply -auto-approve");
    await runIn("app", "init");
    const printed = await runIn("app", "plan", code);
    expect(printed.includes("Sensitive input for a variable that is not sensitive")).toBe(code === 1);
    expect(printed).not.toContain("secret-4711");
    expect(JSON.stringify(runs.calls).includes(`${name}-4711`)).toBe(code === 0);
  });
});

describe("a remote run", () => {
  it.each(["apply -auto-approve", "apply saved"])("deletes this machine's expired copies in %s", async (command) => {
    const { run, env, here } = await initialized();
    const copy = `state/landform/state-copies-v1/${"a".repeat(32)}.copy-1-abcdef2abcdef1-plain-head`;
    here.write({ [copy]: "{}" });
    Object.assign(env, { XDG_STATE_HOME: `${here.directory}/state` });
    await run(command.endsWith("saved") ? "plan -out=saved" : "plan");
    expect(existsSync(copy)).toBe(true);
    await run(command);
    expect(existsSync(copy)).toBe(false);
  });

  it("goes on with lifecycle rules that have only takes", async () => {
    const { run, here, statuses } = await initialized();
    here.write({ "landform.hcl": 'lifecycle "*" { takes = "9m" }' });
    await run("apply -auto-approve");
    expect(statuses()).toEqual(["applied"]);
  });

  it("shows the link and the logs, and asks before it applies", async () => {
    const { run } = await initialized({ applyLog: `${banner}${"é".repeat(40)}\nno final newline` });
    expect(await run("apply", 0, "yes")).toMatchInlineSnapshot(`
      "Running apply remotely, in acme/app on HOST.

      To view this run in a browser, visit:
      https://HOST/app/acme/app/runs/run-0

      Terraform v1.11.4
      on linux_amd64
      Initializing plugins and modules...
      Plan: 1 to add, 0 to change, 0 to destroy.

      Do you want to perform these actions in workspace "app"?
        Terraform will perform the actions described above.
        Only 'yes' will be accepted to approve.


      éééééééééééééééééééééééééééééééééééééééé
      no final newline
      "
    `);
  });

  it.each<[string, Partial<RunScript>, string, number, string[], string, string]>([
    ["plan -detailed-exitcode", { hasChanges: false }, "planned_and_finished", 0, [], "Plan:", "Note"],
    ["apply", { hasChanges: false }, "planned_and_finished", 0, [], "Plan:", "Do you want"],
    ["plan -out=saved", { failsIn: "plan" }, "errored", 1, [], "Remote run failed", "Saved"],
    ["apply", { failsIn: "plan" }, "errored", 1, [], "Remote run failed", "Do you want"],
    [
      "apply -auto-approve",
      { failsIn: "apply", applyLog: "Error: boom\n" },
      "errored",
      1,
      [],
      "Error: boom",
      "Do you want",
    ],
    ["refresh", {}, "applied", 0, [], "Apply complete", "Do you want"],
    ["destroy", {}, "discarded", 1, ["y"], "Destroy discarded.", "Apply complete"],
    ["apply", {}, "planned", 1, [], "The input ended", "Apply complete"],
    ["apply -input=false", {}, "planned", 1, ["yes"], "Run needs confirmation", "Do you want"],
    ["apply -lock-timeout=100ms", { stopsAt: "pending" }, "canceled", 1, [], "Lock timeout exceeded", "Plan:"],
    ["apply", { policyCheck: "passed" }, "applied", 0, ["yes"], "Sentinel Result: true", "override"],
    [
      "apply -auto-approve",
      { policyCheck: "hard_failed" },
      "errored",
      1,
      [],
      "Policy Check hard failed.",
      "Apply complete",
    ],
    [
      "plan",
      { policyCheck: "soft_failed" },
      "policy_override",
      1,
      ["override"],
      "Policy Check soft failed.",
      "Do you want",
    ],
    ["apply", { policyCheck: "soft_failed" }, "applied", 0, ["override", "yes"], "was overridden", "discarded."],
    ["apply", { policyCheck: "soft_failed" }, "discarded", 1, ["yes"], "Apply discarded.", "was overridden"],
    ["apply -auto-approve", { policyCheck: "soft_failed" }, "applied", 0, [], "was overridden", "Do you want"],
    [
      "apply",
      { taskStage: { stage: "pre_apply", status: "passed" } },
      "applied",
      0,
      ["yes"],
      "base/tags: failed (advisory)",
      "Error",
    ],
    [
      "plan",
      { taskStage: { stage: "pre_plan", status: "failed" } },
      "errored",
      1,
      [],
      "scan: failed (mandatory)",
      "Plan:",
    ],
    [
      "apply",
      { taskStage: { stage: "post_plan", status: "awaiting_override" } },
      "applied",
      0,
      ["override", "yes"],
      "Post-plan Tasks",
      "Error",
    ],
    ["plan", { costEstimate: { status: "pending" }, failsIn: "plan" }, "errored", 1, [], "Remote run failed", "Cost"],
    [
      "plan",
      {
        costEstimate: {
          status: "finished",
          "proposed-monthly-cost": "8.5",
          "delta-monthly-cost": "-1.5",
          "resources-count": 2,
          "matched-resources-count": 1,
        },
      },
      "planned_and_finished",
      0,
      [],
      "$8.5/mo -$1.5",
      "Error",
    ],
    ["apply", { planLog: jsonLines({}) }, "planned", 1, ["yes"], "Failed to read JSON plan", "Do you want"],
    [
      "apply",
      { planLog: jsonLines({}), redactedPlan: redactedPlan({ actions: ["new"] }) },
      "planned",
      1,
      ["yes"],
      "Failed to decode JSON plan",
      "Do you want",
    ],
  ])("%s with %j ends as %s", async (command, script, status, code, answers, shown, notShown) => {
    const { run, statuses } = await initialized(script);
    const output = await run(command, code, ...answers);
    expect(output).toContain(shown);
    expect(output).not.toContain(notShown);
    expect(statuses()).toEqual([status]);
    expect(existsSync("saved")).toBe(false);
  });

  it("renders JSON logs, or passes them on with -json", async () => {
    const snippet = {
      context: 'resource "a_b" "c"',
      code: "  id = var.é",
      start_line: 7,
      highlight_start_offset: 7,
      highlight_end_offset: 13,
      values: [{ traversal: "var.é", statement: 'is "x"' }],
    };
    const diagnostic = {
      severity: "warning",
      summary: "Odd",
      detail: "Why.",
      range: { filename: "far.tf", start: { line: 7 } },
      snippet,
    };
    const summary = (operation: string) => ({
      type: "change_summary",
      "@message": `Summary of ${operation}`,
      changes: { operation },
    });
    const { run } = await initialized({
      planLog: jsonLines(
        { type: "version" },
        { type: "diagnostic", diagnostic },
        { type: "planned_change", "@message": "a_b.c: Plan" },
        summary("plan"),
      ),
      applyLog: jsonLines(
        { type: "apply_start", "@message": "a_b.c: Creating...\x1b[2J", hook: {} },
        summary("apply"),
        {
          type: "outputs",
          outputs: { list: { type: ["list", "number"], value: [1] }, key: { sensitive: true, type: "string" } },
        },
      ),
      redactedPlan: redactedPlan({ actions: ["create"] }),
    });
    expect(await run("apply -auto-approve")).toMatchInlineSnapshot(`
      "Running apply remotely, in acme/app on HOST.

      To view this run in a browser, visit:
      https://HOST/app/acme/app/runs/run-0


      Warning: Odd

        on far.tf line 7, in resource "a_b" "c":
         7:   id = var.é
          ├────────────────
          │ var.é is "x"

      Why.

      Terraform used the selected providers to generate the following execution
      plan. Resource actions are indicated with the following symbols:
        + create

      Terraform will perform the following actions:

        # a_b.c will be created
        + resource "a_b" "c" {
            + id = "x"
          }

      Plan: 1 to add, 0 to change, 0 to destroy.
      a_b.c: Creating...

      Summary of apply

      Outputs:

      key = <sensitive>
      list = tolist([
        1,
      ])
      "
    `);
    const lines = (await run("apply -auto-approve -json")).trim().split("\n");
    expect(lines.map((line) => JSON.parse(line).type).join(" ")).toBe(
      "version log log diagnostic planned_change change_summary apply_start change_summary outputs",
    );
  });

  it("writes generated configuration, also after an error", async () => {
    const change = { actions: ["no-op"], importing: { id: "x" }, generated_config: 'resource "a_b" "c" {}' };
    const { run, here } = await initialized({ failsIn: "plan", redactedPlan: redactedPlan(change) });
    await run("plan -generate-config-out=new.tf", 1);
    expect(here.read("new.tf")).toContain('from "x"\nresource "a_b" "c" {}');
  });

  it("uploads a file that keeps Terraform from ignoring TypeScript", async () => {
    const { here, runs, env } = await initialized();
    here.write({ "more.tf.ts": 'import { resource } from "landform/config";\nresource("terraform_data", "b", {});\n' });
    expect((await here.run(["plan"], { env, dialect: "terraform" })).code).toBe(0);
    expect(Object.keys(await runs.uploaded())).toContain("landform.generated.tf.json");
  });

  it("replaces an outdated result of synth with that file, and says so", async () => {
    const { here, runs, env } = await initialized();
    here.write({
      "more.tf.ts": 'import { resource } from "landform/config";\nresource("terraform_data", "b", {});\n',
      "landform.generated.tf.json": '{ "resource": { "terraform_data": { "old": {} } } }',
    });
    const { code, stdout, stderr } = await here.run(["plan"], { env, dialect: "terraform" });
    expect([code, stdout + stderr]).toEqual([0, expect.stringContaining("configuration was withdrawn")]);
    expect((await runs.uploaded())["landform.generated.tf.json"]).toContain("run `landform synth` first");
  });

  it("is not created twice after a server error, and survives an expired log address", async () => {
    const { run, server, runs } = await initialized();
    server.intercept = (request, handle) => (request === "POST /runs" ? { ...handle(), status: 502 } : handle());
    expect(await run("apply -auto-approve", 1)).toContain("Failed to create run");
    expect(runs.runs).toHaveLength(1);
    let reads = 0;
    server.intercept = (request, handle) =>
      request.includes("/logs/") && ++reads === 2 ? refusal(403, "expired") : handle();
    expect(await run("plan")).toContain(runs.script.planLog);
  });

  it("does not approve again what the server plans after a broken apply", async () => {
    const { run, server, runs, statuses } = await initialized({ stopsAt: "applying" });
    server.intercept = (request, handle) => {
      for (const each of request.endsWith("/apply") ? runs.runs : []) each.status = "planned";
      return handle();
    };
    expect(await run("apply -auto-approve", 1)).toContain("Run needs confirmation");
    expect(statuses()).toEqual(["planned"]);
  });

  it("does not confirm a held run with -auto-approve and the remote backend", async () => {
    const { run, server, statuses } = await initialized({}, "remote");
    server.intercept = (request, handle) => {
      const response = handle();
      if (/^GET \/runs\/[\w-]+$/.test(request)) response.body.data.attributes["hold-reason"] = "It lacks a file.";
      return response;
    };
    expect(await run("apply -auto-approve", 1)).toContain("It lacks a file. Confirm or discard the run in a browser.");
    expect(statuses()).toEqual(["planned"]);
  });

  it("follows the workspace's own auto-apply with the remote backend", async () => {
    const { run, workspace } = await initialized({}, "remote");
    workspace.attributes["auto-apply"] = true;
    expect(await run("apply")).toContain("Apply complete");
  });
});

describe("while a remote run waits", () => {
  it("the reason is shown", async () => {
    const { run, start, runs } = await initialized();
    await run("apply -input=false", 1);
    runs.script.stopsAt = "pending";
    const { printed, ended } = start("plan");
    await printed("Waiting for 1 earlier run of this workspace...");
    runs.runs[1].status = "plan_queued";
    await printed("Waiting for 2 queued runs of the organization...");
    runs.finishPlan(runs.runs[1]);
    expect((await ended).code).toBe(0);
  });

  it.each(["planning", "applying"] as const)("a worker that is lost while %s is named", async (stopsAt) => {
    const { start } = await initialized({
      stopsAt,
      waitingFor: { kind: "workers", reason: "Waiting for its worker." },
    });
    await start("apply -auto-approve").printed("Waiting for its worker...");
  });

  it.each([
    { action: "apply", code: 0, shown: /approved in a browser.*Apply complete/s },
    { action: "discard", code: 1, shown: /Remote run discarded/ },
  ])("a person can $action it in a browser", async ({ action, code, shown }) => {
    const { start, runs } = await initialized();
    const { printed, ended } = start("apply");
    await printed("Enter a value");
    runs.act(runs.runs[0], action);
    const result = await ended;
    expect(result.stdout + result.stderr).toMatch(shown);
    expect(result.code).toBe(code);
  });

  it.each([
    { command: "apply", stopsAt: undefined, after: "Enter a value", answer: "", status: "discarded" },
    { command: "plan", stopsAt: "planning", after: "Plan:", answer: "yes", status: "canceled" },
    { command: "plan", stopsAt: "planning", after: "Plan:", answer: "no", status: "planning" },
    { command: "apply -auto-approve", stopsAt: "applying", after: "Apply complete", answer: "", status: "canceled" },
  ] as const)("an interrupt of $command leaves it $status", async ({ command, stopsAt, after, answer, status }) => {
    const { start, statuses } = await initialized(stopsAt && { stopsAt });
    const { printed, ended, child } = start(command);
    await printed(after);
    child.kill("SIGINT");
    if (answer !== "") await printed("Do you want to cancel").then(() => child.stdin.write(`${answer}\n`));
    expect((await ended).code).toBe(1);
    expect(statuses()).toEqual([status]);
  });
});

describe("no remote run starts", () => {
  it("with an option that the server cannot take", async () => {
    const { run, runs } = await initialized();
    const options =
      "-policy=p -timings -summary -minimal-refresh -exclude=a.b -parallelism=2 -parallelism-for=a=1 -retry-for=a=1 -timeout-for=a=1s";
    for (const option of options.split(" "))
      expect(await run(`apply ${option}`, 1)).toContain(`${option.split("=")[0]} option is not supported`);
    expect(await run("plan -explain", 1)).toContain("-explain option is not supported");
    expect(await run("plan -var=typo=1", 1)).toContain("Value for undeclared variable");
    expect(runs.runs).toEqual([]);
    expect(await run("plan -lock=false")).toContain("-lock=false has no effect");
  });

  it("with patterns or lifecycle rules, unless the server announces them", async () => {
    const { run, runs, here, server } = await initialized();
    expect(await run("plan -target=a.*", 1)).toContain("does not support patterns in -target");
    expect(await run("plan -target=component.api", 1)).toContain("does not support components in -target");
    expect(await run("plan -replace=component.api", 1)).toContain("does not support components in -replace");
    here.write({ "landform.hcl": 'lifecycle "*" { prevent_destroy = true }' });
    expect(await run("plan", 1)).toContain("does not support the lifecycle rules");
    expect(runs.runs).toEqual([]);
    server.headers["Landform-Extensions"] = "address-patterns, lifecycle-rules";
    await run("plan -target=a.*");
    here.write({ ".terraformignore": "*.hcl" });
    expect(await run("plan", 1)).toContain("The run needs landform.hcl");
  });

  it("with takes beside another setting", async () => {
    const { run, here } = await initialized();
    here.write({ "landform.hcl": 'lifecycle "*" {\n takes = "9m"\n prevent_destroy = true\n}' });
    expect(await run("plan", 1)).toContain("does not support the lifecycle rules");
  });

  it("with what only a cloud block or a newer server can do", async () => {
    const { run, runs, here, server, env } = await initialized({}, "remote");
    here.write({ "variables.tf": 'variable "v" {}' });
    expect(await run("plan -out=saved", 1)).toContain("Saving a generated plan is currently not supported");
    expect(await run("plan -var=v=1", 1)).toContain("Error: Run variables are currently not supported");
    server.headers["TFP-API-Version"] = "2.2";
    expect(await run("destroy -target=a.b", 1)).toContain("The API version 2.3 is needed for -target");
    expect(runs.runs).toEqual([]);
    env.TF_VAR_v = "1";
    expect(await run("plan")).toContain("Warning: Run variables are currently not supported");
  });

  it.each([
    {
      attributes: { permissions: { "can-queue-run": false } },
      command: "plan",
      want: "Insufficient rights to generate",
    },
    {
      attributes: { permissions: { "can-queue-apply": false } },
      command: "apply",
      want: "Insufficient rights to apply",
    },
    { attributes: { "vcs-repo": { branch: "main" } }, command: "destroy", want: "with a VCS connection" },
  ])("for $command in a workspace with $attributes", async ({ attributes, command, want }) => {
    const { run, runs, workspace } = await initialized();
    workspace.attributes = attributes;
    expect(await run(command, 1)).toContain(want);
    expect(runs.runs).toEqual([]);
  });

  it("if the files cannot be packed", async () => {
    const { run, runs, here, env } = await initialized();
    symlinkSync(`${env.HOME}/missing`, "broken");
    expect(await run("plan", 1)).toMatch(/broken\s+could\s+not\s+be\s+read/);
    here.write({ ".terraformignore": "broken\n" });
    symlinkSync(env.HOME, "home");
    symlinkSync(env.HOME, `${env.HOME}/again`);
    expect(await run("plan", 1)).toMatch(/again\s+could\s+not\s+be\s+read/);
    here.write({ ".terraformignore": "[z-a]\n" });
    expect(await run("plan", 1)).toContain("invalid pattern");
    expect(runs.runs).toEqual([]);
  });

  it("from the library", async () => {
    const { runs, env } = await initialized();
    const [own, configured] = [
      await open({ env, dialect: "terraform", backend: memoryBackend() }),
      await open({ env, dialect: "terraform" }),
    ];
    onTestFinished(async () => void (await Promise.all([own.close(), configured.close()])));
    expect((await own.plan()).summary.add).toBe(1);
    await expect(configured.plan()).rejects.toThrow("Remote execution is not supported");
    await expect(configured.import("terraform_data.a", "x")).rejects.toThrow("Remote execution is not supported");
    expect(runs.runs).toEqual([]);
  });
});

it("a saved remote plan is shown, and applied once in its own workspace", async () => {
  const { run, here, server, runs } = await initialized();
  await run("plan -out=saved");
  expect(await run("show saved")).toMatch(/Plan: 1 to add.*Run status: planned and saved \(confirmable\)/s);
  expect(await run("show -json saved")).toBe('{"format_version":"1.2"}\n');
  expect(await run("show -html saved", 1)).toContain("-html option is not supported");
  expect(await run("apply -var=a=1 saved", 1)).toContain("Can't set variables");
  here.write({ elsewhere: here.read("saved").replace(server.host, "other.invalid") });
  expect(await run("apply elsewhere", 1)).toContain("Saved plan is for a different hostname");
  server.add("other");
  Object.assign(runs.runs[0], { workspace: "other" });
  expect(await run("apply saved", 1)).toContain("Saved plan is for a different workspace");
  Object.assign(runs.runs[0], { workspace: "app" });
  expect(await run("apply -auto-approve saved")).toContain("Apply complete");
  expect(await run("apply saved", 1)).toContain("Saved plan is already applied");
});

describe("in a workspace with remote execution", () => {
  it("import and console use its variables", async () => {
    const { run, here, workspace, server, env } = await initialized();
    here.write({ "variables.tf": 'variable "text" {}\nvariable "list" {}\nvariable "key" {}\nvariable "mine" {}' });
    workspace.variables.push(
      { key: "text", value: "[a]", category: "terraform" },
      { key: "text", value: "of the environment", category: "env" },
      { key: "list", value: "[1]", hcl: true, category: "terraform" },
      { key: "key", value: null, sensitive: true, category: "terraform" },
      { key: "mine", value: "stored", category: "terraform" },
      { key: "undeclared", value: "(", hcl: true, category: "terraform" },
    );
    expect(await run("import terraform_data.a x")).toContain("Value for var.key unavailable");
    expect(server.current("app")?.state).toContain('"x"');
    const input = '"${var.text} ${var.list[0]} ${var.mine} ${terraform_data.a.id}"';
    expect((await here.run(["console", "-var=mine=given"], { env, input, dialect: "terraform" })).stdout).toContain(
      '"[a] 1 given x"',
    );
  });

  it("import and console give known its variables", async () => {
    const { run, here, workspace, server, env } = await initialized();
    here.write({
      "known.tf.ts": `import { known, local, resource, t, variable } from "landform/config";
        const stage = known(variable("stage", { type: t.string, default: "dev" }));
        const size = known(variable(\`\${stage}_size\`, { type: t.number }));
        resource("terraform_data", stage, {});
        local("seen", \`\${stage} \${size + 1}\`);`,
    });
    workspace.variables.push(
      { key: "stage", value: "prod", category: "terraform" },
      { key: "prod_size", value: "2", category: "terraform" },
    );
    const seen = async (...args: string[]) => {
      const { stdout, stderr } = await here.run(["console", ...args], {
        env,
        input: "local.seen",
        dialect: "terraform",
      });
      return stdout + stderr;
    };
    expect(await seen()).toContain('"prod 3"');
    expect(await seen("-var=prod_size=5")).toContain('"prod 6"');
    expect(await run("import -var=prod_size=5 terraform_data.dev x", 1)).toContain("does not exist");
    await run("import terraform_data.prod x");
    expect(server.current("app")?.state).toContain('"prod"');
    workspace.variables.splice(0, 2, { key: "stage", value: null, sensitive: true, category: "terraform" });
    expect(await seen()).toContain("Sensitive variable is read by known");
  });

  it("output works without permission to read the state", async () => {
    const { run, here, server, env } = await initialized();
    here.write({
      "outputs.tf": 'output "set" { value = toset([1]) }\noutput "key" {\nvalue = "k"\nsensitive = true\n}',
    });
    env.TF_FORCE_LOCAL_BACKEND = "1";
    await run("apply -auto-approve");
    const fromState = await run("output -json");
    server.intercept = (request, handle) =>
      request.endsWith("/current-state-version") ? refusal(404, "not found") : handle();
    expect(await run("output -json")).toBe(fromState);
    expect(await run("output")).toContain("key = <sensitive>");
  });
});
