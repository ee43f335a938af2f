import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { readFiles, removeDirectory, temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { loadLandform } from "../../support/in-process.mjs";
import { createRandom } from "../../support/random.mjs";
import { cloudProvider } from "./cloud.mjs";
import { filesOf, randomRepository } from "./repository.mjs";

/** Returns `run(args, directory)`, and the cloud that its commands use. */
export async function startCloud() {
  const cloud = { objects: {}, call: () => {} };
  const landform = await loadLandform((sdk) => cloudProvider(sdk, cloud));
  const run = (args, directory, env = {}) =>
    landform(args, directory, { HOME: directory, PATH: process.env.PATH, LANDFORM_DIALECT: "terraform", ...env });
  return { cloud, run };
}

/** Deploy a random repository, edit it and its objects, and compare a run with one that takes a root at a time. */
export async function trial(seed, { cloud, run }) {
  const random = createRandom(seed);
  const repository = randomRepository(random);
  const home = temporaryDirectory(filesOf(repository, false));
  Object.assign(cloud, { objects: {}, call: () => {} });
  for (const args of [
    ["init", "-all"],
    ["apply", "-all", "-auto-approve"],
  ]) {
    const { code, stderr } = await run(args, home);
    if (code !== 0) return { faults: [`${args[0]} has failed in ${home}: ${stderr}`], earlyReads: 0, code };
  }
  writeFiles(home, filesOf(repository, true));
  for (const [key, object] of Object.entries(cloud.objects)) {
    if (random.chance(0.04)) delete cloud.objects[key];
    else if (random.chance(0.06)) cloud.objects[key] = { ...object, value: "drifted" };
  }
  const above = upstreamsOf(repository);
  // These cannot be read until the data sources of the roots above have acted, as behind a tunnel.
  const isHidden = new Set(Object.values(cloud.objects).flatMap(({ name }) => (random.chance(0.015) ? name : [])));
  const command = random.pick([["plan"], ["plan"], ["plan"], ["plan", "-refresh-only"], ["apply", "-auto-approve"]]);
  const objects = cloud.objects;
  const states = Object.entries(readFiles(home)).filter(([name]) => name.endsWith("terraform.tfstate"));

  async function play(rootParallelism) {
    const calls = [];
    writeFiles(home, Object.fromEntries(states));
    cloud.objects = structuredClone(objects);
    cloud.call = async (kind, name) => {
      const root = name.split(" ")[0];
      const hasActed = (other) => calls.some((each) => each.root === other && each.kind === "lookup");
      const hasFailed = kind === "read" && isHidden.has(name) && ![...above.get(root)].every(hasActed);
      calls.push({ kind, name, root, hasFailed });
      await sleep(rootParallelism === 1 ? 0 : random.below(kind === "lookup" ? 40 : 12));
      return hasFailed ? "failed" : undefined;
    };
    const result = await run([...command, "-all", "-no-color", `-root-parallelism=${rootParallelism}`], home);
    return { ...result, calls, objects: cloud.objects };
  }
  const serial = await play(1);
  const parallel = await play(random.pick([2, 3, 8, 8, 8]));
  const early = command[0] === "plan" ? earlyCalls(parallel.calls, above) : [];
  const faults = [
    ...differences(serial, parallel),
    ...repeatedCalls(serial, parallel),
    ...early.filter((call) => !mayBeEarly(call, repository)).map(({ kind, name }) => `early: ${kind} ${name}`),
    ...(command[0] === "plan" ? earlyCalls(serial.calls, above) : []).map(({ name }) => `early in turn: ${name}`),
  ];
  if (faults.length === 0) removeDirectory(home);
  return { faults, earlyReads: early.filter(({ kind }) => kind === "read").length, code: serial.code, repository };
}

/** For each root, all that it depends on, directly or not. */
function upstreamsOf({ roots }) {
  const all = new Map();
  for (const { name, above } of roots)
    all.set(name, new Set(above.flatMap((other) => [other.name, ...all.get(other.name)])));
  return all;
}

function earlyCalls(calls, above) {
  return calls.filter((call, at) => calls.slice(at).some(({ root }) => above.get(call.root).has(root)));
}

function mayBeEarly({ kind, name, root }, { roots }) {
  if (roots.find((each) => each.name === root).isExact) return false;
  return kind === "read" || (kind === "configure" && /(constant|variable)$/.test(name));
}

/** Lines of progress come in any order, and so do the roots' diagnostics. The plans must be equal as text. */
function differences(serial, parallel) {
  const isProgress = (line) => /^\[r\d+\] /.test(line);
  const isDeferredRead = (line) =>
    line.includes("Refreshing state") && putOff(serial, /r\d+/.exec(line)[0]).deferred > 0;
  const shown = ({ code, stdout, stderr, objects }) => {
    const lines = stdout
      .replaceAll(/after \d+s|\(\d+ of \d+ roots.*?\)/g, "")
      .split("\n")
      .filter((line) => !/\b[Ss]till /.test(line));
    return {
      "exit code": code,
      plans: lines.filter((line) => !isProgress(line) && line !== ""),
      // After a failure, chance decides which other objects a plan has read.
      progress: code === 0 ? lines.filter((line) => isProgress(line) && !isDeferredRead(line)).sort() : [],
      diagnostics: stderr.split("\n").sort(),
      objects,
    };
  };
  const [wanted, found] = [shown(serial), shown(parallel)];
  return Object.keys(wanted)
    .filter((part) => !isDeepStrictEqual(wanted[part], found[part]))
    .map((part) => `${part}: ${firstDifference(wanted[part], found[part])}`);
}

function firstDifference(wanted, found) {
  if (!Array.isArray(wanted)) return `${JSON.stringify(found)}, not ${JSON.stringify(wanted)}`;
  const at = [...wanted, undefined].findIndex((line, index) => line !== found[index]);
  return `${JSON.stringify(found[at])}, not ${JSON.stringify(wanted[at])}`;
}

/**
 * In how many rounds a root has had no plan, and in how many it has deferred changes. Any plan may read the objects of a
 * block before it knows that the block is deferred, so chance decides how many of them it reads.
 */
function putOff({ stdout }, root) {
  const count = (pattern) => stdout.match(new RegExp(pattern, "gm"))?.length ?? 0;
  // A note that several roots have is printed once, with their names.
  const shared = (note) => count(String.raw`^Note: .*${note}.*\(in .*${root}`);
  const waits = "waits? for the next round";
  return {
    unplanned: count(`^${root}: Not planned`) + shared("(?:planned in the next round|Not planned|Planning failed)"),
    deferred: count(String.raw`^${root}: \d.*\n(?:\n|Note: .*\n)*?Note: .* ${waits}.*\.$`) + shared(waits),
  };
}

/** A call that succeeds is made as often as in turn. A root may be configured and read once in a round that then omits it. */
function repeatedCalls(serial, parallel) {
  const count = ({ calls }) =>
    Map.groupBy(
      calls.filter(({ hasFailed }) => !hasFailed),
      ({ kind, name }) => `${kind} ${name}`,
    );
  const [wanted, found] = [count(serial), count(parallel)];
  return [...new Set([...wanted.keys(), ...found.keys()])].flatMap((call) => {
    const [kind, root] = call.split(" ");
    const [times, usual] = [found.get(call)?.length ?? 0, wanted.get(call)?.length ?? 0];
    const { unplanned, deferred } = putOff(serial, root);
    const byChance = kind === "read" ? deferred + unplanned : 0;
    const spare = kind === "configure" ? unplanned : byChance;
    return usual - byChance <= times && times <= usual + spare ? [] : [`${call}: ${times} times, not ${usual}`];
  });
}
