// Usage: node tests/oracles/masks/oracle.mjs [SEED | FIRST-LAST]... [--new=source] [--old=COMMIT] [--server | --store=NAME,...]
//   [--keep=DIRECTORY] [--verbose]
//
// Counts the secrets that a build prints, and the plain values that it hides. Each seed is a configuration that is applied, edited
// and applied again. Every view for people is recorded on the way: those of the command line, or with `--server` the server's.
//
// - A leak is a line that differs between two plays which differ only in their secrets.
// - A needless mask is a plain value that Terraform shows, and that the build's matching view lacks.
//
// With `--store`, the command line runs as in a pipeline: the state is remote, and each command has a fresh checkout. The seeds take
// turns among the given stores: `http`, `s3`, `s3-limited`, whose role may not use side objects, and `server`. These stories also
// have an object with a name from a sensitive value, and may have instance keys from that name and from a copy of a secret.
//
// It fails for either in a version that landform wrote, and for a leak that the `--old` build lacks, unless exceptions.mjs lists it.
// It also fails for a listed finding that is gone.
// A build is `source`, `release` or a commit. `--keep` stores the views of Terraform and of commits for the next call: empty that
// directory when you change the stories. `--verbose` lists every finding, and for a single seed prints the story.
//
// Needs Terraform, and `local` and `random` in LANDFORM_TEST_MIRROR. `--server` also needs PostgreSQL and `gitea`, and the
// store `server` needs PostgreSQL.
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { writeFiles } from "../../support/directories.mjs";
import { startGitea } from "../../support/servers/gitea.mjs";
import { compareWithList } from "../compare-with-list.mjs";
import { createRunner } from "../regress/runners.mjs";
import { pipelineExceptions, serverExceptions, terminalExceptions } from "./exceptions.mjs";
import { withSecrets } from "./inputs.mjs";
import { findingsOf, hasSameLeak, plainValuesOf, viewNames } from "./judge.mjs";
import { playOnServer, startServer } from "./server.mjs";
import { stores } from "./stores.mjs";
import { createStory } from "./story.mjs";
import { playInTerminal } from "./terminal.mjs";

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    new: { type: "string", default: "source" },
    old: { type: "string" },
    server: { type: "boolean" },
    store: { type: "string" },
    keep: { type: "string" },
    verbose: { type: "boolean" },
  },
});
const seeds = (positionals.length > 0 ? positionals : ["1-30"]).flatMap((range) => {
  const [first, last = first] = range.split("-").map(Number);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
});
const storeNames = flags.store?.split(",");
if (storeNames?.some((name) => !Object.hasOwn(stores, name)) || (storeNames && flags.server))
  throw new Error(`--store takes ${Object.keys(stores).join(", ")}, and cannot be combined with --server.`);
const storeOf = (seed) => storeNames?.[seed % storeNames.length];
const exceptions = flags.server ? serverExceptions : storeNames ? pipelineExceptions : terminalExceptions;
const terraform = createRunner("terraform");
const builds = [flags.new, flags.old ?? []]
  .flat()
  .map((name) => ({ runner: createRunner(name), findings: [], stores: {} }));
/** @type {ReturnType<typeof startForge> | undefined} */
let forge;
let faults = 0;

for (const seed of seeds)
  await judgeStory(createStory(seed, { withNames: storeNames !== undefined })).catch((error) => {
    faults++;
    console.log(`seed ${seed} could not be played: ${error.message}`);
  });
for (const build of builds) printTable(build);
console.log(`\n${seeds.length} seeds, ${faults} faults`);
await forge?.then(({ gitea }) => gitea.close());
process.exit(faults === 0 ? 0 : 1);

async function judgeStory(story) {
  const { seed, steps, ...traits } = story;
  if (flags.verbose && seeds.length === 1)
    console.log(traits, `\n${steps[0].code}\n# After the edit:\n${steps[1].code}`);
  const allSets = [withSecrets("a"), withSecrets("b"), { secrets: "a", plains: "b" }];
  const reference = await kept(`terraform-${storeNames ? "names-" : ""}${seed}`, () =>
    Promise.all(allSets.map((sets) => playInTerminal(story, sets, terraform))),
  );
  const plainValues = plainValuesOf(story, ...reference.map(({ views }) => views));
  const results = [];
  for (const build of builds) {
    const { commit } = build.runner;
    const place = flags.server ? "server" : storeNames ? `store-${storeOf(seed)}` : "terminal";
    const [first, second] = await kept(commit && `${commit}-${place}-${seed}`, () =>
      Promise.all([0, 1].map((index) => play(build, story, allSets[index], reference[index].first))),
    );
    results.push(findingsOf(story, plainValues, first, second));
  }
  for (const [index, findings] of results.entries()) builds[index].findings.push(...findings);
  report(seed, ...results);
}

async function play(build, story, sets, terraformsFirst) {
  if (!flags.server)
    return playInTerminal(story, sets, build.runner, terraformsFirst, await stateFor(build, story, sets));
  forge ??= startForge();
  build.server ??= forge.then((started) => startServer(build.runner, started));
  return playOnServer(story, sets, await build.server, terraformsFirst);
}

/** Undefined for a local state. */
async function stateFor(build, { seed }, { secrets }) {
  const name = storeOf(seed);
  if (name === undefined) return undefined;
  build.stores[name] ??= stores[name](build.runner);
  return (await build.stores[name])(`app-${seed}-${secrets}`);
}

async function startForge() {
  const gitea = await startGitea({ verifiesWebhookHosts: false });
  return { gitea, owner: await gitea.createUser("team") };
}

/** The result of `compute`, which is stored if it has a `name`. */
async function kept(name, compute) {
  if (flags.keep === undefined || name === undefined) return compute();
  const file = path.join(flags.keep, `${name}.json`);
  if (!existsSync(file)) writeFiles(flags.keep, { [`${name}.json`]: JSON.stringify(await compute()) });
  return JSON.parse(readFileSync(file, "utf8"));
}

function report(seed, findings, oldFindings) {
  const found = [];
  for (const finding of findings.filter(({ kind }) => kind === "leak" || kind === "mask")) {
    const { kind, view, writer, text } = finding;
    const isNewLeak = kind === "leak" && oldFindings !== undefined && !hasSameLeak(oldFindings, finding);
    const line = `${isNewLeak ? "new " : ""}${kind} in ${view}, written by ${writer}: ${text.slice(0, 140)}`;
    if (writer === "landform" || isNewLeak) found.push(line);
    if (flags.verbose) console.log(`seed ${seed}: ${line}`);
  }
  const { verdict, lines } = compareWithList(exceptions, seed, found);
  if (verdict === "fails") faults += lines.length;
  for (const line of lines) console.log(`seed ${line}`);
}

function printTable({ runner, findings }) {
  const rowOf = (group) => {
    const count = (kind) => group.filter((finding) => finding.kind === kind).length;
    const [masks, shown] = [count("mask"), count("shown")];
    return { leaks: count("leak"), digests: count("digest"), "needless masks": masks, "plain values": masks + shown };
  };
  const groups = [
    ...viewNames.map((name) => [name, findings.filter(({ view }) => view === name)]),
    ...["landform", "terraform"].map((name) => [
      `written by ${name}`,
      findings.filter(({ writer }) => writer === name),
    ]),
    ["all", findings],
  ];
  console.log(`\n${runner.name}`);
  console.table(
    Object.fromEntries(groups.flatMap(([name, group]) => (group.length > 0 ? [[name, rowOf(group)]] : []))),
  );
}
