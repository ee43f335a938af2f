// @module-tag long
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { haveGitea, startGitea } from "../../../../tests/support/gitea.js";
import { connectForge } from "../connect-forge.js";
import { approvalIn, type JobOptions, reads, repository, root } from "./testdata/repository.js";
import { standInCloud } from "./testdata/stand-in-cloud.js";

// A seeded month of a team with ten roots. A model of the files and the cloud knows what each plan showed, and so which
// roots need an approval. The long form is: LANDFORM_CASES=200 npx vitest run packages/forge/src/review/month

const length = Number(process.env.LANDFORM_CASES ?? 0);
const seed = Number(process.env.LANDFORM_SEED ?? 1);

const names = Array.from({ length: 10 }, (_, index) => `r${index}`);
const [readers, moduleUsers, volatile] = [["r1", "r2"], ["r3", "r4", "r5"], "r9"];
const LANDFORM_REVIEW_KEY = "k".repeat(32);

/** The size of each `ROOT/THING`, and of `module`. Null deletes a thing. */
type Sizes = Record<string, number | null>;
type Style = "merge" | "squash" | "rebase";

const thing = (name: string, size: unknown) =>
  `resource "cloud_thing" "${name.split("/")[1]}" {\n  name = "${name}"\n  size = ${size}\n}\n`;
const region = (name: string, value: number) => ({
  [`${name}/provider.tf`]: `provider "cloud" { region = "${value}" }\n`,
});

function filesOf(sizes: Sizes) {
  const text = (name: string, size: number): string => {
    if (name === "module") return `variable "root" {}\n${thing("${var.root}/shared", size)}`;
    return thing(name, size) + (name === "r0/a" ? `output "size" { value = ${size} }\n` : "");
  };
  return Object.fromEntries(
    Object.entries(sizes).map(([name, size]) => [
      name === "module" ? "modules/shared/main.tf" : `${name}.tf`,
      size === null ? null : text(name, size),
    ]),
  );
}

function firstFiles(sizes: Sizes) {
  const blocksOf = (name: string): string[] => {
    if (readers.includes(name))
      return [reads("r0"), thing(`${name}/link`, "data.terraform_remote_state.r0.outputs.size")];
    if (moduleUsers.includes(name)) return [`module "m" {\n  source = "../modules/shared"\n  root = "${name}"\n}`];
    return name === volatile ? ['data "cloud_build" "b" {}', thing(`${name}/build`, "data.cloud_build.b.time")] : [];
  };
  return Object.assign(
    filesOf(sizes),
    { "landform.hcl": 'dialect = "tofu"' },
    ...names.flatMap((name) => [root(name, ...blocksOf(name)), region(name, 0)]),
  );
}

/** The roots that read these things, without their dependents. */
const ownersOf = (sizes: Sizes): string[] =>
  Object.keys(sizes).flatMap((name) => (name === "module" ? moduleUsers : name.slice(0, 2)));
const withReaders = (roots: readonly string[]): string[] => [
  ...new Set([...roots, ...(roots.includes("r0") ? readers : [])]),
];

interface Host {
  readonly options: JobOptions;
  readonly open: (pull: number, isBot: boolean) => Promise<void>;
  readonly merge: (pull: number, style: Style) => Promise<void>;
  readonly pushed: () => void;
}
type Repository = ReturnType<typeof repository>;

async function inMemory(repo: Repository): Promise<Host> {
  return {
    options: {},
    async open(pull, isBot) {
      if (isBot) repo.state.pulls[pull - 1] = { ...repo.pullRequest(pull), author: "dependabot[bot]" };
    },
    merge: async (pull, style) => void repo.merge(pull, style),
    pushed() {},
  };
}

async function onGitea(repo: Repository): Promise<Host> {
  const gitea = await startGitea();
  onTestFinished(gitea.close);
  const hosted = await gitea.createRepository(gitea.admin, "month");
  const git = (...args: string[]) => repo.git(path.join(repo.top, "origin"), ...args);
  const push = (branch: string) => git("push", "--force", hosted.cloneUrl(), branch);
  push("main");
  const settings = hosted.settings();
  return {
    options: { settings, forge: await connectForge(settings, { env: {} }) },
    async open(pull) {
      push(`pull-${pull}`);
      expect(await hosted.openPull(`pull-${pull}`)).toBe(pull);
    },
    async merge(pull, style) {
      await hosted.merge(pull, { style });
      git("fetch", "--update-head-ok", hosted.cloneUrl(), "main:main");
      git("checkout", "--force", "main");
    },
    pushed: () => void push("main"),
  };
}

interface Pull {
  readonly number: number;
  readonly sizes: Sizes;
  readonly roots: readonly string[];
  /** The changes that its plan showed, as `NAME=SIZE`. */
  readonly shown: readonly string[];
  readonly plannedAt: number;
  /** Its comment has not announced an approval. */
  readonly counts: boolean;
}

async function month(pulls: number, connect: (repo: Repository) => Promise<Host>, start: number) {
  let random = start;
  const next = (count: number): number => {
    random = (Math.imul(random, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((random / 2 ** 32) * count);
  };
  const pick = <T>(items: readonly T[]): T => items[next(items.length)];
  const cloud = standInCloud();
  const main: Sizes = { module: 1, ...Object.fromEntries(names.map((name) => [`${name}/a`, 1])) };
  const repo = repository(firstFiles(main));
  const host = await connect(repo);
  const options = { ...host.options, providers: [cloud.provider], env: { LANDFORM_REVIEW_KEY } };
  const totals = {
    merges: 0,
    needed: 0,
    needless: 0,
    unreviewed: 0,
    approvals: 0,
    pushes: 0,
    drifts: 0,
    failures: 0,
    bots: 0,
  };
  let [time, hasRule, rule, storedOutput] = [1, false, "", 1];
  const open: Pull[] = [];
  const undo: Sizes[] = [];
  /** For each root that is behind: the pull requests since it was last applied. */
  const behind = new Map<string, Pull[]>();
  /** The changes to a root's files that no plan has shown and nobody has approved. */
  let pushes: { root: string; at: number; isSettled: boolean }[] = [];

  const changesOf = (name: string, sizes: Sizes, output: number): string[] => {
    const wanted = new Map(Object.entries(sizes).filter(([each, size]) => each.startsWith(name) && size !== null));
    if (readers.includes(name)) wanted.set(`${name}/link`, output);
    if (moduleUsers.includes(name)) wanted.set(`${name}/shared`, sizes.module);
    const all = new Set([...wanted.keys(), ...[...cloud.sizes.keys()].filter((each) => each.startsWith(name))]);
    return [...all].flatMap((each) => {
      const [size, now] = [wanted.get(each), cloud.sizes.get(each)];
      return size === now || each.endsWith("/build") ? [] : `${each}=${size}${now === undefined ? " new" : ""}`;
    });
  };

  const needsApproval = (name: string): boolean => {
    const merged = (behind.get(name) ?? []).filter(({ counts }) => counts);
    const shown = merged.flatMap((pull) => pull.shown);
    const changes = changesOf(name, main, main["r0/a"] ?? 0);
    if (name === volatile && (!hasRule || merged.length === 0)) return true;
    if (changes.length === 0 && name !== volatile) return false;
    const isUnshown = ({ root, at, isSettled }) =>
      root === name && (!isSettled || merged.some(({ plannedAt }) => plannedAt < at));
    return pushes.some(isUnshown) || changes.some((each) => !shown.includes(each) && !shown.includes(`${each} new`));
  };

  /** Run a job, and compare what it does with the model. Returns the refused roots and the log. */
  const apply = async (code = "", approved: readonly string[] = []) => {
    const needy = [...behind.keys()].filter((name) => needsApproval(name) && !approved.includes(name));
    const outages = new Set(cloud.outages);
    cloud.writes.length = 0;
    const { result, log } = await repo.apply({ ...options, approvals: [code] });
    const refused = Array.from(log.matchAll(/`(r\d)` needs an approval/g), ([, name]) => name);
    const failed = [...outages].filter((name) => !cloud.outages.has(name));
    const unreviewed = cloud.writes.filter(
      ({ name }) => !behind.has(name.slice(0, 2)) || needy.includes(name.slice(0, 2)),
    );
    const needless = refused.filter((name) => !needy.includes(name));
    if (unreviewed.length + needless.length > 0) console.log(totals.merges, { unreviewed, needless }, log);
    totals.unreviewed += unreviewed.length;
    totals.failures += failed.length;
    expect(
      refused.filter((name) => approved.includes(name)),
      log,
    ).toEqual([]);
    const held = withReaders([...refused, ...failed]);
    expect(result, log).toBe(held.length === 0);
    for (const name of [...behind.keys()].filter((each) => !held.includes(each))) {
      expect(changesOf(name, main, main["r0/a"] ?? 0), log).toEqual([]);
      behind.delete(name);
      if (name === "r0") storedOutput = main["r0/a"] ?? 0;
      pushes = pushes.flatMap((each) =>
        each.root !== name ? each : approved.includes(name) ? [] : { ...each, isSettled: true },
      );
    }
    return { refused, needless, failed, log };
  };

  const settle = async (mayWait: boolean) => {
    let { refused, needless, failed, log } = await apply();
    if (needless.length > 0) totals.needless++;
    else if (refused.length > 0) totals.needed++;
    if (failed.length > 0) ({ refused, log } = await apply());
    rule ||= /^ {4}review "cloud_thing.build"[^}]*\}/m.exec(log)?.[0] ?? "";
    if (refused.length === 0 || (mayWait && next(3) === 0)) return;
    totals.approvals++;
    // A rerun after a failure is covered by the same approval.
    if ((await apply(approvalIn(log), refused)).failed.length > 0) await apply(approvalIn(log), refused);
    expect([...behind.keys()]).toEqual([]);
  };

  const propose = async (commits: readonly Sizes[], files = {}, isBot = false): Promise<Pull> => {
    const sizes: Sizes = Object.assign({}, ...commits);
    const number = repo.open(...commits.map((each) => ({ ...filesOf(each), ...files })));
    await host.open(number, isBot);
    const env = isBot ? { LANDFORM_FORGE_TOKEN: "" } : options.env;
    const { result, log } = await repo.plan(number, { ...options, env });
    expect(result, log).toBe(true);
    const roots = Object.keys(files).length > 0 ? [volatile] : withReaders(ownersOf(sizes));
    const after = { ...main, ...sizes };
    const shown = roots.flatMap((name) =>
      changesOf(name, after, roots.includes("r0") ? (after["r0/a"] ?? 0) : storedOutput),
    );
    return { number, sizes, roots, shown, plannedAt: ++time, counts: !log.includes("need an approval") };
  };

  const land = (sizes: Sizes, roots: readonly string[], pull?: Pull) => {
    Object.assign(main, sizes);
    for (const name of withReaders(roots)) behind.set(name, [...(behind.get(name) ?? []), ...(pull ? [pull] : [])]);
    if (!pull?.counts) pushes.push(...roots.map((name) => ({ root: name, at: ++time, isSettled: false })));
  };

  const merge = async (pull: Pull) => {
    await host.merge(pull.number, pick<Style>(["merge", "squash", "rebase"]));
    undo.push(Object.fromEntries(Object.keys(pull.sizes).map((name) => [name, main[name] ?? null])));
    land(pull.sizes, Object.keys(pull.sizes).length > 0 ? ownersOf(pull.sizes) : pull.roots, pull);
    totals.merges++;
  };

  // Two changes to one file would be a conflict.
  const isFree = (name: string): boolean => open.every(({ sizes }) => !(name in sizes));
  const change = (): Sizes => {
    const name = `${pick(names)}/${pick(["a", "a", "b", "c"])}`;
    if (!isFree(name)) return change();
    return { [name]: main[name] && !name.endsWith("a") && next(3) === 0 ? null : ++time };
  };

  expect((await repo.applyByHand(options)).result).toBe(true);
  while (totals.merges < pulls) {
    const kind = next(20);
    const last = undo.at(-1) ?? {};
    if (rule !== "" && !hasRule) {
      await merge(await propose([{}], { [`${volatile}/landform.hcl`]: `${rule}\n` }));
      hasRule = true;
      await settle(true);
    } else if (kind < 2 && isFree("module")) {
      totals.bots++;
      open.push(await propose([{ module: ++time }], {}, true));
    } else if (
      kind < 4 &&
      Object.keys(last).length > 0 &&
      Object.entries(last).every(([name, size]) => isFree(name) && (main[name] ?? null) !== size)
    )
      open.push(await propose([last]));
    else {
      const [first, second] = [change(), change()];
      open.push(
        await propose(kind < 9 && Object.keys(first)[0] !== Object.keys(second)[0] ? [first, second] : [first]),
      );
    }
    const event = next(20);
    if (event === 0) {
      totals.drifts++;
      cloud.sizes.set(pick([...cloud.sizes.keys()]), ++time);
    } else if (event === 1) cloud.outages.add(pick(names));
    else if (event === 2) {
      // No plan shows a provider's settings.
      const sizes = change();
      const isHidden = next(2) === 0;
      repo.push("main", isHidden ? region(ownersOf(sizes)[0], ++time) : filesOf(sizes));
      host.pushed();
      land(isHidden ? {} : sizes, ownersOf(sizes));
      totals.pushes++;
      await settle(true);
    }
    while (open.length > next(4) && totals.merges < pulls) {
      await merge(open.splice(next(open.length), 1)[0]);
      // The CI system drops some queued jobs.
      if (next(6) > 0) await settle(true);
      if (length > 0 && totals.merges % 10 === 0) process.stderr.write(`${JSON.stringify(totals)}\n`);
    }
  }
  if (behind.size > 0) await settle(false);
  return totals;
}

describe("a month of pull requests", () => {
  it("applies nothing unreviewed and refuses nothing without need, in short", async () => {
    expect(await month(8, inMemory, 7)).toMatchObject({ unreviewed: 0, needless: 0 });
  });

  describe.skipIf(length === 0)("at full length (needs LANDFORM_CASES)", { timeout: 7_200_000 }, () => {
    const check = async (connect: (repo: Repository) => Promise<Host>) => {
      const totals = await month(length, connect, seed);
      console.log(totals);
      expect(totals.unreviewed).toBe(0);
      expect(totals.needless).toBeLessThanOrEqual(length / 50);
    };
    it("in memory", () => check(inMemory));
    it.skipIf(!haveGitea)("on Gitea (needs gitea on the PATH)", () => check(onGitea));
  });
});
