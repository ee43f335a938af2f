import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { open, openAll } from "landform";
import { describe, expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";
import { copyOfCommit } from "./commit-copy.js";
import { gitChanges, gitRunnerFor } from "./git-changes.js";

const env = { ...quietEnv, PATH: process.env.PATH, GIT_CONFIG_NOSYSTEM: "1", GIT_CONFIG_GLOBAL: "/dev/null" };
const root = 'terraform {\n backend "local" {}\n}\n';
const settings = ["user.name=t", "user.email=t@example.test", "protocol.file.allow=always"].flatMap((each) => [
  "-c",
  each,
]);

/** Each directory in `repositories` is a repository with one commit. */
function setUp(files = {}, repositories = ["repo"]) {
  const { directory: top, write } = rootsDirectory({
    "repo/infra/app/main.tf": root,
    "repo/infra/db/main.tf": root,
    ...files,
  });
  const git = (where, line) =>
    execFileSync("git", [...settings, ...line.split(" ")], {
      cwd: path.join(top, where),
      env,
      stdio: "pipe",
    }).toString();
  for (const each of repositories) for (const line of ["init -q -b main", "add -A", "commit -qm one"]) git(each, line);
  const changed = async (where, more = {}) =>
    (await gitChanges(path.join(top, where), "main", { ...env, ...more })).files.map((file) =>
      path.relative(top, file),
    );
  return { top, write, git, changed };
}

describe("in a hook", () => {
  it.each([
    ["a linked worktree", (top) => ({ GIT_DIR: `${top}/repo/.git/worktrees/topic` })],
    ["relative paths", () => ({ GIT_DIR: ".git", GIT_WORK_TREE: ".", GIT_INDEX_FILE: ".git/index" })],
    ["the index of a partial commit", (top) => ({ GIT_INDEX_FILE: `${top}/repo/.git/next-index-1.lock` })],
    ["another checkout", (top) => ({ GIT_DIR: `${top}/repo/.git`, GIT_WORK_TREE: `${top}/repo` })],
    ["literal pathspecs", () => ({ GIT_LITERAL_PATHSPECS: "1" })],
  ])("finds the changes that a shell would, with %s", async (_, variables) => {
    const { top, write, git, changed } = setUp();
    git("repo", "worktree add -q ../topic");
    write({ "topic/infra/app/main.tf": "", "topic/new.txt": "" });
    expect(await changed("topic/infra", variables(top))).toEqual(["topic/infra/app/main.tf", "topic/new.txt"]);
  });

  it("follows the variables in a work tree without .git", async () => {
    const { top, write, changed } = setUp();
    write({ "live/infra/app/main.tf": "", "live/infra/db/main.tf": root });
    const variables = { GIT_DIR: `${top}/repo/.git`, GIT_WORK_TREE: `${top}/live` };
    expect(await changed("live/infra", variables)).toEqual(["live/infra/app/main.tf"]);
  });

  it("downloads a module without touching the user's repository", async () => {
    const { top, write, git } = setUp({ "module/own.tf": "" }, ["repo", "module"]);
    write({ "repo/infra/app/main.tf": `module "m" { source = "git::file://${top}/module?ref=main" }` });
    const hook = { GIT_DIR: `${top}/repo/.git`, GIT_INDEX_FILE: `${top}/repo/.git/index` };
    await (await open({ directory: `${top}/repo/infra/app`, env: { ...env, ...hook } })).plan();
    expect(existsSync(`${top}/repo/infra/app/.terraform/modules/m/own.tf`)).toBe(true);
    expect(git("repo", "ls-files")).toBe("infra/app/main.tf\ninfra/db/main.tf\n");
  });
});

it("takes a submodule for a part of the checkout, but no worktree inside it", async () => {
  const { top, git, changed } = setUp({ "shared/dns/main.tf": root }, ["repo", "shared"]);
  git("repo", "submodule add -q ../shared worktrees/shared");
  git("repo", "commit -qm two");
  git("repo", "worktree add -q worktrees/topic");
  const rootsIn = async (where) =>
    (await (await openAll({ directory: path.join(top, where), env })).plan()).roots.map(({ name }) => name);
  expect(await changed("repo")).toEqual([]);
  expect(await rootsIn("repo")).toEqual(["infra/app", "infra/db", "worktrees/shared/dns"]);
  expect(await rootsIn("repo/worktrees/topic")).toEqual(["infra/app", "infra/db"]);
});

it.each(["blob:none", "tree:0"])("reads a commit of a clone with the filter %s in a few requests", async (filter) => {
  const { top, git } = setUp(Object.fromEntries(Array.from({ length: 20 }, (_, n) => [`repo/src/${n}/a.js`, `${n}`])));
  git("repo", "config uploadpack.allowFilter true");
  git("repo", "config uploadpack.allowAnySHA1InWant true");
  git(".", `clone -q --filter=${filter} --sparse file://${top}/repo job`);
  const base = path.join(top, "job");
  const copy = await copyOfCommit(base, "HEAD", gitRunnerFor(base, { ...env, GIT_TRACE: `${top}/trace` }));
  expect(readFileSync(path.join(copy.directory, "src/7/a.js"), "utf8")).toBe("7");
  expect(readFileSync(`${top}/trace`, "utf8").match(/built-in: git fetch/g).length).toBeLessThan(3);
});
