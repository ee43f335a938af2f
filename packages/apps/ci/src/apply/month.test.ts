// @module-tag long
import path from "node:path";
import { connectForge } from "@landform/forge";
import { describe, expect, it, onTestFinished } from "vitest";
import { haveGitea, startGitea } from "../../../../../tests/support/servers/gitea.mjs";
import { extractAndVerifyRecord } from "../record/record.js";
import { textAfterMarker } from "../report/publish-report.js";
import { approvalIn, type JobOptions, reads, repository, root } from "../testdata/repository.js";
import { standInCloud } from "../testdata/stand-in-cloud.js";

// A seeded month of a team with about ten roots, which it also adds, renames and deletes. A model of the files and the cloud
// knows what each plan showed, and so which roots need an approval and which comments are out of date.
// The long form is: LANDFORM_CASES=200 npx vitest run packages/apps/ci/src/apply/month

const length = Number(process.env.LANDFORM_CASES ?? 0);
const seed = Number(process.env.LANDFORM_SEED ?? 1);

const LANDFORM_REVIEW_KEY = "k".repeat(32);
const source = "r0";
const volatile = "r9";

/** A root keeps its ID, such as `r3`, for life. Its directory starts with it. A reader uses the output of `source`. */
type Roots = ReadonlyMap<string, { readonly directory: string; readonly kind: "plain" | "reader" | "caller" }>;
/** The size of each `ID/THING`, and of `module`. Null deletes a thing. */
type Sizes = Record<string, number | null>;
type Files = Record<string, string | null>;
type Style = "merge" | "squash" | "rebase";

/** What a pull request does to a whole root. `abandon` deletes its directory without a block. */
interface Reshaping {
  readonly kind: "add" | "rename" | "destroy" | "forget" | "abandon";
  readonly id: string;
  readonly roots: Roots;
}

const idOf = (name: string): string => /^r\d+/.exec(name)?.[0] ?? "";
const idsOf = (roots: Roots, kind: string): string[] =>
  [...roots].flatMap(([id, each]) => (each.kind === kind ? id : []));
const thing = (name: string, size: unknown) =>
  `resource "cloud_thing" "${name.split("/")[1]}" {\n  name = "${name}"\n  size = ${size}\n}\n`;
const region = (roots: Roots, id: string, value: number) => ({
  [`${roots.get(id).directory}/provider.tf`]: `provider "cloud" { region = "${id}-${value}" }\n`,
});

function filesOf(roots: Roots, sizes: Sizes): Files {
  const text = (name: string, size: number): string => {
    if (name === "module") return `variable "root" {}\n${thing("${var.root}/shared", size)}`;
    return thing(name, size) + (name === `${source}/a` ? `output "size" { value = ${size} }\n` : "");
  };
  return Object.fromEntries(
    Object.entries(sizes).map(([name, size]) => [
      name === "module" ? "modules/shared/main.tf" : `${roots.get(idOf(name)).directory}/${name.split("/")[1]}.tf`,
      size === null ? null : text(name, size),
    ]),
  );
}

function mainFile(roots: Roots, id: string): Files {
  const { directory, kind } = roots.get(id);
  const dependenciesOf = roots.get(source).directory;
  if (kind === "reader")
    return root(
      directory,
      reads(dependenciesOf),
      thing(`${id}/link`, `data.terraform_remote_state.${dependenciesOf}.outputs.size`),
    );
  if (kind === "caller") return root(directory, `module "m" {\n  source = "../modules/shared"\n  root = "${id}"\n}`);
  const build = ['data "cloud_build" "b" {}', thing(`${id}/build`, "data.cloud_build.b.time")];
  return root(directory, ...(id === volatile ? build : []));
}

/** The roots that read these things, without their dependents. */
const ownersOf = (roots: Roots, sizes: Sizes): string[] =>
  Object.keys(sizes).flatMap((name) => (name === "module" ? idsOf(roots, "caller") : idOf(name)));
const withReaders = (roots: Roots, ids: readonly string[]): string[] => [
  ...new Set([...ids, ...(ids.includes(source) ? idsOf(roots, "reader") : [])]),
];

/** The changes to things that a plan's comment has recorded, as `ID/LABEL=SIZE`. */
function recordedIn(body: string): string[] {
  const opened = extractAndVerifyRecord(textAfterMarker(body, "landform") ?? "", {
    secret: undefined,
    isExplicit: false,
    scope: "",
  });
  return ("record" in opened ? (opened.record.reviewed ?? []) : []).flatMap(({ name, changes }) =>
    changes.flatMap(({ address, action, values }) => {
      const [, label] = /cloud_thing\.(\w+)$/.exec(address) ?? [];
      if (label === undefined || label === "build" || action === "no-op") return [];
      return `${idOf(name)}/${label}=${new Map(values).get("size")}${action === "create" ? " new" : ""}`;
    }),
  );
}

interface Host {
  readonly options: JobOptions;
  /** It can merge an edit of a file with a rename of its directory. Gitea calls that a conflict. */
  readonly followsRenames: boolean;
  readonly open: (pull: number, isBot: boolean) => Promise<void>;
  readonly merge: (pull: number, style: Style) => Promise<void>;
  readonly pushed: () => void;
}
type Repository = ReturnType<typeof repository>;

async function inMemory(repo: Repository): Promise<Host> {
  return {
    options: {},
    followsRenames: true,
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
    followsRenames: false,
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
  readonly reshaping: Reshaping | undefined;
  readonly isBot: boolean;
  /** The changes that its plan shows, as `NAME=SIZE`. */
  shown: readonly string[];
  plannedAt: number;
  /** Its comment has not announced an approval. */
  counts: boolean;
}

/** `script` names the first reshapings, and `styles` the first merges. Later, about one in eight pull requests reshapes. */
async function month(
  pulls: number,
  connect: (repo: Repository) => Promise<Host>,
  start: number,
  script: Reshaping["kind"][] = [],
  styles: readonly Style[] = [],
) {
  let random = start;
  const next = (count: number): number => {
    random = (Math.imul(random, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((random / 2 ** 32) * count);
  };
  const pick = <T>(items: readonly T[]): T => items[next(items.length)];
  const cloud = standInCloud();
  const kinds = [
    "plain",
    "reader",
    "reader",
    "caller",
    "caller",
    "caller",
    "plain",
    "plain",
    "plain",
    "plain",
  ] as const;
  let roots: Roots = new Map(kinds.map((kind, index) => [`r${index}`, { directory: `r${index}`, kind }]));
  const main: Sizes = { module: 1, ...Object.fromEntries([...roots.keys()].map((id) => [`${id}/a`, 1])) };
  const repo = repository(
    Object.assign(
      { "landform.hcl": 'dialect = "tofu"', "landform.roots.hcl": "", ...filesOf(roots, main) },
      ...[...roots.keys()].flatMap((id) => [mainFile(roots, id), region(roots, id, 0)]),
    ),
  );
  const host = await connect(repo);
  const options = { ...host.options, providers: [cloud.provider], env: { LANDFORM_REVIEW_KEY } };
  const totals = {
    ...{ merges: 0, needed: 0, needless: 0, unreviewed: 0, approvals: 0, pushes: 0, drifts: 0, failures: 0, bots: 0 },
    ...{ add: 0, rename: 0, destroy: 0, forget: 0, abandon: 0, compared: 0, replanned: 0, rewritten: 0, untrue: 0 },
  };
  let time = 1;
  let hasRule = false;
  let rule = "";
  let storedOutput = 1;
  const open: Pull[] = [];
  const undo: Sizes[] = [];
  /** For each root that is behind: the pull requests since it was last applied. */
  const behind = new Map<string, Pull[]>();
  /** The changes to a root's files that no plan has shown and nobody has approved. */
  let pushes: { root: string; at: number; isSettled: boolean }[] = [];
  /** The size that each thing was given outside. */
  const drifted = new Map<string, number>();

  /** A root that `present` lacks is destroyed. */
  const changesOf = (id: string, sizes: Sizes, output: number, present = roots): string[] => {
    const { kind } = present.get(id) ?? {};
    const wanted = new Map(Object.entries(sizes).filter(([each, size]) => kind && idOf(each) === id && size !== null));
    if (kind === "reader") wanted.set(`${id}/link`, output);
    if (kind === "caller") wanted.set(`${id}/shared`, sizes.module);
    const all = new Set([...wanted.keys(), ...[...cloud.sizes.keys()].filter((each) => idOf(each) === id)]);
    return [...all].flatMap((each) => {
      const size = wanted.get(each);
      const now = cloud.sizes.get(each);
      return size === now || each.endsWith("/build") ? [] : `${each}=${size}${now === undefined ? " new" : ""}`;
    });
  };

  /** The roots whose files a pull request changes. */
  const editedBy = ({ sizes, reshaping }: Pick<Pull, "sizes" | "reshaping">): string[] => {
    if (reshaping === undefined) return Object.keys(sizes).length > 0 ? ownersOf(roots, sizes) : [volatile];
    return ["forget", "abandon"].includes(reshaping.kind) ? [] : [reshaping.id];
  };

  /** What a plan of the pull request would show now. */
  const planOf = (pull: Pick<Pull, "sizes" | "reshaping">): string[] => {
    const ids = withReaders(roots, editedBy(pull));
    const after = { ...main, ...pull.sizes };
    const output = ids.includes(source) ? (after[`${source}/a`] ?? 0) : storedOutput;
    return ids.flatMap((id) => changesOf(id, after, output, pull.reshaping?.roots));
  };

  const needsApproval = (name: string): boolean => {
    const merged = (behind.get(name) ?? []).filter(({ counts }) => counts);
    const shown = merged.flatMap((pull) => pull.shown);
    const changes = changesOf(name, main, main[`${source}/a`] ?? 0);
    if (name === volatile && (!hasRule || merged.length === 0)) return true;
    const isMoved = merged.some(({ reshaping }) => reshaping?.kind === "rename" && reshaping.id === name);
    if (changes.length === 0 && name !== volatile && !isMoved) return false;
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
    const refused = Array.from(log.matchAll(/`(r\d+)\w*` needs an approval/g), ([, name]) => name);
    const failed = [...outages].filter((name) => !cloud.outages.has(name));
    const unreviewed = cloud.writes.filter(({ name }) => !behind.has(idOf(name)) || needy.includes(idOf(name)));
    const needless = refused.filter((name) => !needy.includes(name));
    if (unreviewed.length + needless.length > 0) console.log(totals.merges, { unreviewed, needless }, log);
    totals.unreviewed += unreviewed.length;
    totals.failures += failed.length;
    expect(cloud.duplicates, log).toEqual([]);
    expect(
      refused.filter((name) => approved.includes(name)),
      log,
    ).toEqual([]);
    const held = withReaders(roots, [...refused, ...failed]);
    expect(result, log).toBe(held.length === 0);
    for (const name of [...behind.keys()].filter((each) => !held.includes(each))) {
      expect(changesOf(name, main, main[`${source}/a`] ?? 0), log).toEqual([]);
      behind.delete(name);
      if (name === source) storedOutput = main[`${source}/a`] ?? 0;
      pushes = pushes.flatMap((each) =>
        each.root !== name ? each : approved.includes(name) ? [] : { ...each, isSettled: true },
      );
    }
    return { refused, needless, failed, log };
  };

  const commentOf = async ({ number }: Pull): Promise<string> =>
    (await (options.forge ?? repo.forge).comments(number))[0].body;

  /** Run the job that follows an apply, and compare each open pull request's comment with the model. */
  const replan = async () => {
    if (open.length === 0) return;
    const before = await Promise.all(open.map(commentOf));
    const { result, log } = await repo.replan(options);
    expect(result, log).toBe(true);
    totals.replanned += log.match(/^Planning pull request/gm)?.length ?? 0;
    for (const [index, pull] of open.entries()) {
      const body = await commentOf(pull);
      if (body !== before[index]) {
        // The job has the key, so a plan that was made without one now counts.
        Object.assign(pull, { shown: planOf(pull), plannedAt: ++time, counts: true });
        totals.rewritten++;
      }
      if (pull.isBot) continue;
      // No job learns of a change from outside until it plans that root.
      const isHidden = (name: string): boolean => drifted.has(name) && drifted.get(name) === cloud.sizes.get(name);
      const [shown, planned] = [recordedIn(body), planOf(pull)].map((changes) =>
        changes.filter((each) => !isHidden(each.split("=")[0])).sort(),
      );
      totals.compared++;
      if (String(shown) === String(planned) && body.includes("## Planned")) continue;
      totals.untrue++;
      console.log(totals.merges, { pull: pull.number, shown, planned }, log, body);
    }
  };

  const settle = async (mayWait: boolean) => {
    let { refused, needless, failed, log } = await apply();
    if (needless.length > 0) totals.needless++;
    else if (refused.length > 0) totals.needed++;
    if (failed.length > 0) ({ refused, log } = await apply());
    rule ||= /^ {4}review "cloud_thing.build"[^}]*\}/m.exec(log)?.[0] ?? "";
    if (refused.length > 0 && !(mayWait && next(3) === 0)) {
      totals.approvals++;
      // A rerun after a failure is covered by the same approval.
      for (let attempt = 0; attempt < 3; attempt++)
        if ((await apply(approvalIn(log), refused)).failed.length === 0) break;
      expect([...behind.keys()]).toEqual([]);
    }
    await replan();
  };

  const propose = async (commits: readonly Sizes[], files: Files = {}, isBot = false, reshaping?: Reshaping) => {
    const sizes: Sizes = Object.assign({}, ...commits);
    const number = repo.open(...commits.map((each) => ({ ...filesOf(reshaping?.roots ?? roots, each), ...files })));
    await host.open(number, isBot);
    const env = isBot ? { LANDFORM_FORGE_TOKEN: "" } : options.env;
    const { result, log } = await repo.plan(number, { ...options, env });
    expect(result, log).toBe(true);
    const shown = planOf({ sizes, reshaping });
    const counts = !log.includes("need an approval");
    return { number, sizes, reshaping, isBot, shown, plannedAt: ++time, counts } satisfies Pull;
  };

  const land = (sizes: Sizes, ids: readonly string[], pull?: Pull) => {
    Object.assign(main, sizes);
    for (const name of withReaders(roots, ids))
      behind.set(name, [...(behind.get(name) ?? []), ...(pull ? [pull] : [])]);
    if (!pull?.counts) pushes.push(...ids.map((name) => ({ root: name, at: ++time, isSettled: false })));
  };

  const merge = async (pull: Pull) => {
    const { sizes, reshaping } = pull;
    const drawn = pick<Style>(["merge", "squash", "rebase"]);
    await host.merge(pull.number, styles[totals.merges] ?? drawn);
    undo.push(reshaping ? {} : Object.fromEntries(Object.keys(sizes).map((name) => [name, main[name] ?? null])));
    land(sizes, editedBy(pull), pull);
    totals.merges++;
    if (reshaping === undefined) return;
    roots = reshaping.roots;
    if (["forget", "abandon"].includes(reshaping.kind)) behind.delete(reshaping.id);
    totals[reshaping.kind]++;
  };

  // Two changes to one file would be a conflict. Git carries an edit into a renamed directory, but no new or deleted file.
  const isEdit = (sizes: Sizes, name: string): boolean => host.followsRenames && Boolean(main[name] && sizes[name]);
  const isFree = (sizes: Sizes): boolean =>
    Object.keys(sizes).every(
      (name) =>
        (name === "module" || roots.has(idOf(name))) &&
        open.every(
          ({ sizes: taken, reshaping }) =>
            !(name in taken) && (reshaping?.id !== idOf(name) || (reshaping.kind === "rename" && isEdit(sizes, name))),
        ),
    );
  const change = (): Sizes => {
    // Half of the work goes to a root that another pull request changes too.
    const busy = open.flatMap((pull) => pull.reshaping?.id ?? editedBy(pull)).filter((id) => roots.has(id));
    const name = `${pick(busy.length > 0 && next(2) === 0 ? busy : [...roots.keys()])}/${pick(["a", "a", "b", "c"])}`;
    const sizes = { [name]: main[name] && !name.endsWith("a") && next(3) === 0 ? null : ++time };
    return isFree(sizes) ? sizes : change();
  };

  const reshape = (kind: Reshaping["kind"]): Promise<Pull> => {
    const git = (...args: string[]) => repo.git(path.join(repo.top, "origin"), ...args);
    const after = new Map(roots);
    if (kind === "add") {
      const id = `r${10 + ++time}`;
      after.set(id, { directory: id, kind: pick(kinds) });
      const files = { ...mainFile(after, id), ...region(after, id, 0) };
      return propose([{ [`${id}/a`]: 1 }], files, false, { kind, id, roots: after });
    }
    const isPossible = (id: string): boolean =>
      id !== volatile &&
      (kind === "rename" || id !== source) &&
      open.every(({ sizes }) =>
        Object.keys(sizes).every((name) => idOf(name) !== id || (kind === "rename" && isEdit(sizes, name))),
      );
    // Most can go wrong with a root that waits, or that another pull request changes.
    const busy = [...behind.keys(), ...open.flatMap(editedBy)].filter((id) => roots.has(id) && isPossible(id));
    const id = pick(busy.length > 0 && next(3) > 0 ? busy : [...roots.keys()].filter(isPossible));
    const from = roots.get(id).directory;
    const to = `${id}_${++time}`;
    const old = git("ls-tree", "--name-only", "main", `${from}/`).split("\n");
    const files: Files = Object.fromEntries(old.map((file) => [file, null]));
    if (kind === "rename") {
      after.set(id, { ...roots.get(id), directory: to });
      for (const file of old) files[file.replace(from, to)] = `${git("show", `main:${file}`)}\n`;
      Object.assign(files, ...withReaders(roots, [id]).map((each) => mainFile(after, each)));
    } else after.delete(id);
    const block =
      kind === "rename"
        ? `moved {\n  from = "${from}"\n  to = "${to}"\n}\n`
        : `removed {\n  from = "${from}"\n  destroy = ${kind === "destroy"}\n}\n`;
    // A block that leads to a root without a block of its own would be an error.
    const isBare = kind === "abandon" && from === id;
    if (!isBare) files["landform.roots.hcl"] = `${git("show", "main:landform.roots.hcl")}\n${block}`;
    return propose([{}], files, false, { kind, id, roots: after });
  };

  expect((await repo.applyByHand(options)).result).toBe(true);
  while (totals.merges < pulls) {
    const kind = next(20);
    const last = undo.at(-1) ?? {};
    const mayReshape = open.every(({ reshaping }) => reshaping === undefined);
    if (rule !== "" && !hasRule) {
      await merge(await propose([{}], { [`${volatile}/landform.hcl`]: `${rule}\n` }));
      hasRule = true;
      await settle(true);
    } else if (mayReshape && (script.length > 0 || next(6) === 0)) {
      const usual = ["rename", "rename", "rename", "destroy", "destroy", pick(["forget", "abandon"] as const)] as const;
      open.push(await reshape(script.shift() ?? (roots.size < 9 ? "add" : pick(usual))));
    } else if (kind < 2 && isFree({ module: 1 })) {
      const isBot = next(2) === 0;
      if (isBot) totals.bots++;
      open.push(await propose([{ module: ++time }], {}, isBot));
    } else if (
      kind < 4 &&
      Object.keys(last).length > 0 &&
      isFree(last) &&
      Object.entries(last).every(([name, size]) => (main[name] ?? null) !== size)
    )
      open.push(await propose([last]));
    else {
      const first = change();
      const second = change();
      open.push(
        await propose(kind < 9 && Object.keys(first)[0] !== Object.keys(second)[0] ? [first, second] : [first]),
      );
    }
    const event = next(20);
    if (event === 0) {
      totals.drifts++;
      const name = pick([...cloud.sizes.keys()]);
      cloud.sizes.set(name, ++time);
      drifted.set(name, time);
    } else if (event === 1) cloud.outages.add(pick([...roots.keys()]));
    else if (event === 2) {
      // No plan shows a provider's settings.
      const sizes = change();
      const isHidden = next(2) === 0;
      const ids = ownersOf(roots, sizes);
      repo.push("main", isHidden ? region(roots, ids[0], ++time) : filesOf(roots, sizes));
      host.pushed();
      land(isHidden ? {} : sizes, ids);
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

interface ShortForm {
  readonly pulls: number;
  /** How many of them destroy a root. */
  readonly destroy: number;
  readonly styles?: readonly Style[];
}

describe("a month of pull requests", { timeout: 7_200_000 }, () => {
  const check = async (connect: (repo: Repository) => Promise<Host>, { pulls, destroy, styles }: ShortForm) => {
    if (length === 0) {
      const totals = await month(pulls, connect, 7, ["rename", "destroy"], styles);
      expect(totals).toMatchObject({ unreviewed: 0, needless: 0, untrue: 0, rename: 1, destroy });
      expect(totals.replanned).toBeGreaterThan(0);
    } else {
      const totals = await month(length, connect, seed, ["rename", "destroy", "rename"]);
      console.log(totals);
      expect(totals).toMatchObject({ unreviewed: 0, untrue: 0 });
      expect(totals.needless).toBeLessThanOrEqual(length / 50);
    }
  };
  it("applies nothing unreviewed and refuses nothing without need", () => check(inMemory, { pulls: 6, destroy: 2 }));
  it.skipIf(!haveGitea)("does the same on Gitea (needs gitea on the PATH)", { tags: ["release"] }, () =>
    check(onGitea, { pulls: 4, destroy: 1, styles: ["squash", "merge", "rebase", "merge"] }),
  );
});
