import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { noPolicies, type ProjectOptions } from "@landform/project";
import { applyRoots, initNeededRoots, openRoots, planRoots, selectRoots } from "@landform/multi-root";
import { onTestFinished } from "vitest";
import { hiddenCommentMarker } from "../report/publish-report.js";
import { type ApplyMergedRequest, applyMerged } from "../apply/apply-merged.js";
import { planPull } from "../plan/plan-pull.js";
import { type ReplanRequest, replanPulls } from "../plan/replan-pulls.js";
import { type DriftRequest, reportDrift } from "../drift/report-drift.js";
import { memoryForge } from "./memory-forge.js";

/** Contents by path. Null deletes a file, and `STATES` stands for a directory that outlives the jobs. */
type Files = Readonly<Record<string, string | null>>;

export type JobOptions = Partial<ApplyMergedRequest & ReplanRequest & DriftRequest> & {
  /** The revision to check out. */
  readonly at?: string;
  /** Run in a clone of depth 1, which has the same path each time. */
  readonly isShallow?: boolean;
  /** The job's directory in the checkout. */
  readonly below?: string;
  readonly varFile?: string;
  readonly providers?: ProjectOptions["providers"];
  /** Called with the job's checkout before it starts. */
  readonly prepare?: (directory: string) => void;
};

/** The files of a root with its own state. */
export const root = (name: string, ...blocks: string[]): Files => ({
  [`${name}/main.tf`]: [`terraform {\n  backend "local" { path = "STATES/${name}.tfstate" }\n}`, ...blocks, ""].join("\n"),
});

/** The expression `input` is the argument of that name. */
export const object = (name: string, input: string, more = "") =>
  `resource "terraform_data" "${name}" {\n  input = ${input}\n  ${more}\n}`;

export const reads = (name: string) =>
  `data "terraform_remote_state" "${name}" {\n  backend = "local"\n  config = { path = "STATES/${name}.tfstate" }\n}`;

/** A Git repository on a forge in memory. Each job runs in a new working tree. */
export function repository(files: Files) {
  const top = realpathSync(mkdtempSync(path.join(tmpdir(), "landform-ci-")));
  onTestFinished(() => rmSync(top, { recursive: true, force: true }));
  const origin = path.join(top, "origin");
  const baseEnv = { PATH: process.env.PATH, HOME: top, GIT_CONFIG_NOSYSTEM: "1" };
  const settings = "[user]\nname = Test\nemail = test@example.test\n[gc]\nauto = 0\n[protocol \"file\"]\nallow = always\n[maintenance]\nauto = false\n";
  writeFileSync(path.join(top, ".gitconfig"), `${settings}[url "file://${origin}"]\ninsteadOf = https://forge.test/team/infra.git\n`);
  const gitIn = (cwd: string, ...args: string[]) =>
    execFileSync("git", args, { cwd, env: baseEnv, encoding: "utf8", stdio: "pipe" }).trim();
  const git = (...args: string[]) => gitIn(origin, ...args);
  const tip = (branch: string) => readFileSync(path.join(origin, ".git/refs/heads", branch), "utf8").trim();
  const has = (branch: string) => existsSync(path.join(origin, ".git/refs/heads", branch));
  const hosted = memoryForge({ has, tip, parents: (id) => git("rev-list", "--parents", "-n1", id).split(" ").slice(1) });
  const { forge, state } = hosted;
  const write = (changes: Files) => {
    for (const [name, text] of Object.entries(changes)) {
      const file = path.join(origin, name);
      mkdirSync(path.dirname(file), { recursive: true });
      if (text === null) rmSync(file);
      else writeFileSync(file, text.replaceAll("STATES", top));
    }
    git("add", "--all");
    git("commit", "--allow-empty", "--message=Change files");
  };
  const push = (branch: string, changes: Files) => {
    git("checkout", branch);
    write(changes);
  };
  gitIn(top, "init", "--template=", "--initial-branch=main", "origin");
  write(files);

  let jobs = 0;
  const job = async <T>(command: string, at: string, options: JobOptions, work: (request: ApplyMergedRequest) => Promise<T>) => {
    const clone = path.join(top, options.isShallow ? "shallow" : `job-${++jobs}`);
    rmSync(clone, { recursive: true, force: true });
    if (options.isShallow) gitIn(top, "clone", "--depth=1", "--template=", `--branch=${at}`, `file://${origin}`, clone);
    else git("worktree", "add", "--detach", clone, options.at ?? at);
    options.prepare?.(clone);
    const directory = path.join(clone, options.below ?? "");
    const variables = options.varFile ? [{ kind: "file", path: path.join(clone, options.varFile) } as const] : [];
    const env = { ...baseEnv, LANDFORM_FORGE_TOKEN: "a-lasting-token", ...options.env };
    const log: string[] = [];
    const { signal } = new AbortController();
    const result = await work({
      forge,
      settings: { kind: "github", url: "https://forge.test", repository: "team/infra", token: env.LANDFORM_FORGE_TOKEN },
      directory,
      policies: [],
      approvals: [],
      run: {
        report: (_, found) => log.push(...found.map(({ summary, detail }) => `${summary}: ${detail}`)),
        signal,
        lock: false,
        lockTimeoutMs: 0,
        rootParallelism: 4,
      },
      openRoots: (own, downloads) =>
        openRoots({ directory, env: own, downloads, variables, onDemand: { report() {} }, units: { command, args: [], print() {} }, project: () => ({ providers: options.providers ?? [] }) }),
      showPlan: async () => {},
      say: (line) => log.push(line),
      ...options,
      env,
    });
    return { result, log: log.join("\n") };
  };

  const self = {
    ...hosted,
    top,
    git: gitIn,
    tip,
    push,
    /** Open a pull request with a commit for each of `commits`. */
    open(...commits: Files[]) {
      const number = state.pulls.length + 1;
      const headBranch = `pull-${number}`;
      git("checkout", "-b", headBranch, "main");
      for (const changes of commits) write(changes);
      const headCommit = tip(headBranch);
      const names = { url: "", title: "", author: "author", baseBranch: "main" };
      state.pulls.push({ number, state: "open", headBranch, headCommit, fromFork: false, ...names });
      return number;
    },
    merge(number: number, style: "merge" | "squash" | "rebase" = "merge") {
      const pull = hosted.pullRequest(number);
      git("checkout", "main");
      if (style === "rebase") git("cherry-pick", `main..${pull.headBranch}`);
      else git("merge", style === "merge" ? "--no-ff" : "--squash", "--no-edit", pull.headBranch);
      if (style === "squash") write({});
      const mergeCommit = tip("main");
      state.pulls[number - 1] = { ...pull, state: "merged", mergeCommit };
      return mergeCommit;
    },
    plan: (pull: number, options: JobOptions = {}) => job("plan", `pull-${pull}`, { pull, ...options }, planPull),
    apply: (options: JobOptions = {}) => job("apply", "main", options, applyMerged),
    replan: (options: JobOptions = {}) => job("plan", "main", options, replanPulls),
    drift: (options: JobOptions = {}) => job("plan", "main", options, reportDrift),
    /** Give a case its starting point: the tip of the branch is applied, and has the status that says so. */
    async seed(options: JobOptions = {}) {
      const { result, log } = await job("apply", "main", options, applyWithoutReview);
      if (!result) throw new Error(`The branch could not be applied.\n${log}`);
      await (options.forge ?? forge).setStatus(tip("main"), { context: "landform/apply", state: "success", description: "Applied" });
    },
    /** Apply the tip of the branch by the code that its refusal prints. */
    async applyByHand(options: JobOptions = {}) {
      const { log } = await self.apply(options);
      return self.apply({ ...options, approvals: [approvalIn(log)] });
    },
    /** The only comment that our account has on a pull request for the plan, or for a job that applies. */
    comment(pull: number, context = "landform") {
      const [comment, ...others] = state.comments.filter(
        (each) => each.pull === pull && each.author === state.account && each.body.startsWith(hiddenCommentMarker(context)),
      );
      if (comment === undefined || others.length > 0) throw new Error("There is not exactly one comment.");
      return comment;
    },
    /** What the jobs that apply have written on a pull request, oldest first. */
    results: (pull: number): string[] =>
      state.comments.flatMap((each) => (each.pull === pull && each.body.startsWith(hiddenCommentMarker("landform/apply")) ? each.body : [])),
    result: (pull: number): string => self.results(pull).at(-1) ?? "",
    /** The state of the latest status of a branch or a commit. */
    status(revision: string, context = "landform/plan") {
      const commit = /^[\da-f]{40}$/.test(revision) ? revision : tip(revision);
      return state.statuses.find((each) => each.commit === commit && each.context === context)?.state;
    },
    /** The `input` of each object in a root's state, by name and key. */
    inputs(name: string): Record<string, unknown> {
      const file = path.join(top, `${name}.tfstate`);
      const text = existsSync(file) ? readFileSync(file, "utf8") : "";
      const resources: StoredResource[] = text === "" ? [] : JSON.parse(text).resources;
      const entries = resources
        .filter(({ mode }) => mode === "managed")
        .flatMap(({ name, instances }) =>
          instances.map(({ index_key = "", attributes }) => [`${name}${index_key}`, attributes.input?.value]),
        );
      return Object.fromEntries(entries);
    },
  };
  return self;
}

/** Apply all roots without Git, whose processes are most of the cost of a job. */
async function applyWithoutReview(request: ApplyMergedRequest): Promise<boolean> {
  const { env, run } = request;
  const { value: set } = await request.openRoots({ ...env, PATH: "" });
  const all = { names: [...set.roots.keys()] };
  const selected = await selectRoots(await initNeededRoots(set, all, run), all, run);
  const result = selected && (await applyRoots(await planRoots(selected, {}, run), { set, policies: noPolicies }, run));
  return result?.status === "complete";
}

interface StoredResource {
  readonly mode: string;
  readonly name: string;
  readonly instances: readonly { index_key?: string; attributes: { input?: { value: unknown } } }[];
}

export function approvalIn(text: string): string {
  return /-approve=(\w+)/.exec(text)?.[1] ?? "";
}
