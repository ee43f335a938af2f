// action.yml, the GitLab template, and the pipelines that the manual builds from them.
import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, chmodSync, existsSync, mkdirSync, rmSync, symlinkSync } from "node:fs";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { codeBlocks, read } from "../../manual/repository.js";
import { haveGitHubDescriptions } from "../../support/forges/github-description.js";
import { startGitHubStandIn } from "../../support/forges/github-stand-in.js";
import { landform, type Sandbox, sandbox } from "../../support/sandbox.js";
import { isOnPath } from "../../support/servers/loopback.mjs";

const root = path.dirname(path.dirname(landform));
const [workflow] = codeBlocks("docs/guides/pull-requests.md", "yaml");
const [gitlabPipeline] = codeBlocks("docs/guides/gitlab-and-gitea.md", "yaml");
const [driftJob] = codeBlocks("docs/guides/drift.md", "yaml");
const [cacheSteps, cacheInclude] = codeBlocks("docs/guides/offline.md", "yaml");

const git = (box: Sandbox, ...argv: string[]) =>
  execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.test", ...argv], {
    cwd: box.directory,
    encoding: "utf8",
  }).trim();

/** A `landform` that prints its arguments, its token, its role and its module cache. */
function recorder(): string {
  const words = '"$@" "$LANDFORM_FORGE_TOKEN" $AWS_ROLE_ARN $LANDFORM_MODULE_CACHE_DIR';
  const box = sandbox({ landform: `#!/bin/sh\necho "$(printf "<%s>" ${words})"\n` });
  chmodSync(path.join(box.directory, "landform"), 0o755);
  return box.directory;
}

describe("the action", () => {
  const action = parse(read("action.yml"));

  /** Run the steps as a runner does, with the variables that action.yml declares for each. */
  async function runAction(box: Sandbox, bin: string, inputs: object, variables: object, event = {}) {
    const runner = sandbox({ "event.json": JSON.stringify(event), output: "" });
    const expand = (_: string, scope: string, name: string) =>
      scope === "github" ? "token-of-bot" : (inputs[name] ?? action.inputs[name].default ?? "");
    let result: Awaited<ReturnType<Sandbox["run"]>>;
    for (const { run, env = {} } of action.runs.steps) {
      const declared = Object.entries<string>(env).map(([name, text]) => [
        name,
        text.replace(/\$\{\{ (\w+)\.(\S+) \}\}/, expand),
      ]);
      result = await box.run(["-ec", run], {
        program: "bash",
        env: {
          PATH: `${bin}${path.delimiter}${process.env.PATH}`,
          GITHUB_ACTIONS: "true",
          GITHUB_ACTION_PATH: root,
          GITHUB_EVENT_PATH: path.join(runner.directory, "event.json"),
          GITHUB_OUTPUT: path.join(runner.directory, "output"),
          RUNNER_TEMP: runner.directory,
          ...variables,
          ...Object.fromEntries(declared),
        },
      });
    }
    return { ...result, page: /^page=(.*)$/m.exec(runner.read("output"))?.[1] };
  }

  it.skipIf(!isOnPath("actionlint"))("fits the manual's workflow (needs actionlint)", () => {
    // actionlint checks the inputs and outputs only of a local action.
    const local = `${workflow.trimEnd()}\n${driftJob.replace("jobs:\n", "")}`.replaceAll(
      "OWNER/landform@v0.13.0",
      "./",
    );
    const box = sandbox({ "action.yml": read("action.yml"), ".github/workflows/infra.yml": local });
    mkdirSync(path.join(box.directory, ".git"));
    expect(spawnSync("actionlint", { cwd: box.directory, encoding: "utf8" })).toMatchObject({ status: 0, stdout: "" });
  });

  it("gets the directory that the manual's step for the module cache keeps", async () => {
    const { uses } = parse(cacheSteps).steps.find((step) => step.uses.includes("module-cache"));
    const [keep, announce] = parse(read(uses.replace(/^OWNER\/landform\/(.*)@.*/, "$1/action.yml"))).runs.steps;
    const runner = sandbox();
    const env = { RUNNER_TEMP: runner.directory, GITHUB_ENV: path.join(runner.directory, "env") };
    await runner.run(["-ec", announce.run], { program: "bash", env });
    const [name, value] = runner.read("env").trim().split("=");
    const { stdout } = await runAction(sandbox(), recorder(), {}, { GITHUB_EVENT_NAME: "push", [name]: value });
    const kept = keep.with.path.replace(/\$\{\{ runner.temp \}\}/, runner.directory);
    expect(stdout).toBe(`<-chdir=.><ci><apply><token-of-bot><${kept}>\n`);
  });

  it.each([
    { event: "schedule", inputs: {}, want: "<-chdir=.><ci><drift><token-of-bot>" },
    { event: "push", inputs: { command: "replan" }, want: "<-chdir=.><ci><replan><token-of-bot>" },
    { event: "merge_group", inputs: {}, want: "<-chdir=.><ci><plan><token-of-bot>" },
    { event: "push", inputs: {}, token: "job's", want: "<-chdir=.><ci><apply><job's>" },
    {
      event: "workflow_dispatch",
      inputs: { directory: "a b", approve: "1; exit", arguments: "-var=a=$(id) *\n\n  -name=x\n", token: "own" },
      token: "job's",
      want: "<-chdir=a b><ci><apply><-approve=1; exit><-var=a=$(id) *><-name=x><own>",
    },
    {
      event: "pull_request_target",
      inputs: {},
      want: "::error::The event pull_request_target has no default command.",
    },
    { event: "push", inputs: { command: "destroy" }, want: '::error::The input "command" must be' },
  ])("on $event runs $want", async ({ event, inputs, token = "", want }) => {
    const variables = { GITHUB_EVENT_NAME: event, LANDFORM_FORGE_TOKEN: token };
    expect(await runAction(sandbox(), recorder(), inputs, variables)).toMatchObject({
      code: want.startsWith("::") ? 1 : 0,
      stdout: expect.stringContaining(want),
    });
  });

  it.skipIf(!haveGitHubDescriptions)(
    "plans, refuses a fork, serves the queue and applies (needs GitHub's descriptions)",
    async () => {
      const { model, service, close } = await startGitHubStandIn();
      onTestFinished(close);
      const box = sandbox({ "infra/main.tf": "" });
      const commit = (branch: string, parents: string[]) => {
        git(box, "add", "infra/main.tf");
        git(box, "commit", "-qm", branch);
        model.branches.set(branch, model.addCommit(parents, {}, branch, git(box, "rev-parse", "HEAD")));
        return model.branches.get(branch);
      };
      git(box, "init", "-q");
      const base = commit("main", []);
      box.write({
        "infra/main.tf": `
        terraform {
          backend "local" { path = "${sandbox().directory}/state" }
        }
        resource "terraform_data" "a" {
          provisioner "local-exec" { command = "env >seen" }
        }`,
      });
      const head = commit("change", [base]);
      const inputs = { directory: "infra", "review-key": "k".repeat(32) };
      const run = (GITHUB_EVENT_NAME: string, event: object) => {
        const job = { GITHUB_SERVER_URL: service.origin, GITHUB_REPOSITORY: "team/infra", GITHUB_SHA: head };
        return runAction(box, path.dirname(landform), inputs, { ...job, GITHUB_EVENT_NAME }, event);
      };
      const plan = (number: number) => run("pull_request", { pull_request: { number, head: { sha: head } } });

      const refused = await plan(await model.openPull("reader:change"));
      expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining("from a fork is not planned") });
      const pull = await model.openPull("change");
      const planned = await plan(pull);
      expect(planned).toMatchObject({ code: 0, stderr: "" });
      expect(existsSync(planned.page)).toBe(true);
      const queued = model.addCommit([base], {}, "Queued");
      const merge_group = { head_sha: queued, head_ref: `refs/heads/gh-readonly-queue/main/pr-${pull}-${base}` };
      expect(await run("merge_group", { merge_group })).toMatchObject({ code: 0, stderr: "" });
      expect(model.statuses.at(-1)).toMatchObject({ commit: queued, context: "landform/infra/plan", state: "success" });
      await model.merge(pull, { style: "fast-forward-only" });
      expect(await run("push", { before: base })).toMatchObject({ code: 0, stderr: "" });

      expect(model.comments.filter((comment) => comment.pull === pull)).toMatchObject([
        { author: "github-actions[bot]", body: expect.stringContaining("## Planned") },
        { author: "github-actions[bot]", body: expect.stringContaining("## Applied") },
      ]);
      expect(model.statuses.at(-1)).toMatchObject({ context: "landform/infra/apply", state: "success" });
      expect(box.read("infra/seen")).not.toMatch(/token-of-bot|kkkk/);
      expect(service.violations).toEqual([]);
    },
  );
});

describe.skipIf(process.platform !== "linux" || !["curl", "zip", "unzip"].every(isOnPath))(
  "the action's installation (needs Linux, curl, zip and unzip)",
  () => {
    const tag = `v${JSON.parse(read("package.json")).version}`;

    /** A repository with a release, and an `npm` that only says that it was called. */
    function release() {
      const box = sandbox({
        landform: "#!/bin/sh\necho released\n",
        "package/bin/landform": "#!/bin/sh\necho packaged\n",
        "tools/npm": "#!/bin/sh\necho built\n",
      });
      const name = `landform_${tag.slice(1)}`;
      const archive = `${name}_linux_${process.arch.replace("x64", "amd64")}.zip`;
      const assets = `releases/download/${tag}`;
      const script = `chmod +x landform package/bin/landform tools/npm; mkdir -p ${assets}; zip -q ${assets}/${archive} landform
      tar -czf ${assets}/landform-${tag.slice(1)}.tgz package; cd ${assets}; sha256sum ${archive} *.tgz >${name}_SHA256SUMS`;
      execFileSync("sh", ["-ec", script], { cwd: box.directory });
      git(box, "init", "-q");
      git(box, "commit", "--allow-empty", "-qm", "Release");
      git(box, "tag", "-am", tag, tag);
      return { box, archive: `${assets}/${archive}`, commit: git(box, "rev-parse", "HEAD") };
    }

    it.each([
      { when: "the workflow names the tag", want: "released" },
      { when: "the workflow names the tag's commit", ref: "COMMIT", want: "released" },
      { when: "the workflow names another commit", ref: "a".repeat(40), want: "built" },
      { when: "the workflow names a branch", ref: "main", want: "built" },
      { when: "the release lacks the archive", archive: "missing", want: "packaged" },
      { when: "the archive has another sum", archive: "altered", want: "does not have the checksum" },
    ])("ends with $want if $when", async (row) => {
      const { box, archive, commit } = release();
      if (row.archive === "missing") rmSync(path.join(box.directory, archive));
      if (row.archive === "altered") appendFileSync(path.join(box.directory, archive), "more");
      box.write({ added: "" });
      mkdirSync(path.join(box.directory, "node"));
      symlinkSync(process.execPath, path.join(box.directory, "node", "node"));
      const { code, stdout } = await box.run([path.join(root, "pipelines/install.sh")], {
        program: "bash",
        env: {
          PATH: `${box.directory}/tools:${box.directory}/node:/usr/bin:/bin`,
          GITHUB_ACTION_PATH: root,
          GITHUB_SERVER_URL: `file://${path.dirname(box.directory)}`,
          GITHUB_PATH: path.join(box.directory, "added"),
          RUNNER_TEMP: box.directory,
          ACTION_REPOSITORY: path.basename(box.directory),
          ACTION_REF: (row.ref ?? tag).replace("COMMIT", commit),
        },
      });
      expect(stdout.trimEnd().split("\n").at(-1)).toContain(row.want);
      const added = box.read("added").trim();
      expect([code, existsSync(path.join(added, "landform")) && added !== ""]).toEqual(
        row.archive === "altered" ? [1, false] : [0, true],
      );
    });
  },
);

describe("the GitLab template", () => {
  const template = read("pipelines/gitlab.yml");

  it("runs one apply at a time, and to its end", () => {
    const apply = parseAllDocuments(template)[1].toJS()[".$[[ inputs.name ]]-applies"];
    expect(apply).toMatchObject({ resource_group: "$[[ inputs.name ]]-apply", interruptible: false });
  });

  const canRun = ["gitlab-ci-local", "rsync"].every(isOnPath) && spawnSync("unshare", ["-rn", "true"]).status === 0;
  const request = { CI_PIPELINE_SOURCE: "merge_request_event", CI_COMMIT_BRANCH: "", CI_MERGE_REQUEST_PROJECT_ID: "1" };
  const own = { ...request, CI_MERGE_REQUEST_SOURCE_PROJECT_ID: "1" };
  /** One run serves all cases: each includes the template under its own name, and gives those jobs its variables. The manual's pipeline runs beside them. */
  const cases = {
    request: own,
    train: { ...own, CI_MERGE_REQUEST_EVENT_TYPE: "merge_train" },
    fork: { ...request, CI_MERGE_REQUEST_SOURCE_PROJECT_ID: "2" },
    push: { CI_PIPELINE_SOURCE: "push" },
    branch: { CI_PIPELINE_SOURCE: "push", CI_COMMIT_BRANCH: "other" },
    approval: { CI_PIPELINE_SOURCE: "web", LANDFORM_APPROVE: "1 2" },
    schedule: { CI_PIPELINE_SOURCE: "schedule" },
  };

  it.skipIf(!canRun)("runs the right jobs (needs gitlab-ci-local, rsync and unshare)", async () => {
    const [header, body] = gitlabPipeline.replace("/tmp/id-token", "id-token").split("---\n");
    expect(Object.keys(parse(header).spec.inputs)).toEqual(["approve"]);
    const {
      include: [{ file, inputs }],
      ...manual
    } = parse(body.replace("$[[ inputs.approve ]]", "0a1b2c3d"));
    const include = Object.keys(cases).map((name) => ({
      local: file,
      inputs: {
        image: inputs.image,
        name,
        directory: "a b",
        arguments: `'-name=${name} x'`,
        "drift-arguments": "-pull-request",
        ...(name === "schedule" && parse(cacheInclude).include[0].inputs),
      },
    }));
    const jobs = Object.fromEntries(Object.entries(cases).map(([name, variables]) => [`.${name}`, { variables }]));
    const variables = { CI_DEFAULT_BRANCH: "main", CI_PIPELINE_SOURCE: "push", LANDFORM_FORGE_TOKEN: "own" };
    const pipeline = { include: [...include, { local: file, inputs }], variables, ...jobs, ...manual };
    const box = sandbox({ ".gitlab-ci.yml": JSON.stringify(pipeline), [file]: template });
    git(box, "init", "-q", "-b", "main");
    git(box, "add", ".");
    git(box, "commit", "-qm", "Start");
    const program = execFileSync("sh", ["-c", "command -v gitlab-ci-local"], { encoding: "utf8" }).trim();
    const { code, stdout, stderr } = await box.run(
      ["-rn", process.execPath, program, "--force-shell-executor", "--manual=landform-production"],
      {
        program: "unshare",
        env: { PATH: `${recorder()}${path.delimiter}${process.env.PATH}`, HOME: box.directory, NO_COLOR: "1" },
      },
    );
    expect(code, stderr).toBe(0);
    expect(stdout.match(/<-chdir.*/g).sort()).toEqual([
      "<-chdir=.><ci><apply><-root=!production><-approve=0a1b2c3d><own><arn:aws:iam::111111111111:role/staging>",
      "<-chdir=.><ci><apply><-root=production><-approve=0a1b2c3d><own><arn:aws:iam::111111111111:role/production>",
      "<-chdir=.><ci><replan><-pipelines><own><arn:aws:iam::111111111111:role/plan>",
      "<-chdir=.><ci><replan><-pipelines><own><arn:aws:iam::111111111111:role/plan>",
      "<-chdir=a b><ci><apply><-approve=1 2><-name=approval x><own>",
      "<-chdir=a b><ci><apply><-name=push x><own>",
      expect.stringMatching(
        /^<-chdir=a b><ci><drift><-pull-request><-name=schedule x><own><\/.*\/.terraform\/module-cache>$/,
      ),
      expect.stringMatching(/^<-chdir=a b><ci><plan><-html=\/.*\/plan.html><-name=request x><own>$/),
      "<-chdir=a b><ci><replan><-pipelines><-name=approval x><own>",
      "<-chdir=a b><ci><replan><-pipelines><-name=push x><own>",
    ]);
  });
});
