// @module-tag long
// Splits and merges random stacks. A copy of all states after each write stands for a kill at that point.
// LANDFORM_CASES=200 runs the long form.
import { execFile, spawnSync } from "node:child_process";
import { cpSync, existsSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { text } from "node:stream/consumers";
import { isDeepStrictEqual, promisify } from "node:util";
import { StateManager } from "@landform/state";
import { open, openAll } from "landform";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import {
  addressOf,
  movedBlocks,
  pairModule,
  randomLayouts,
  rootNames,
  rootText,
  seeded,
} from "../testdata/random-layouts.js";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";

const count = Number(process.env.LANDFORM_CASES ?? 2);
const first = Number(process.env.LANDFORM_SEED ?? 1);
const seeds = Array.from({ length: count }, (_, index) => first + index);
const hasTerraform =
  spawnSync("terraform", ["version"], { env: { ...process.env, CHECKPOINT_DISABLE: "1" } }).status === 0;

/** An `http` backend that keeps each state in `states`. */
async function serve(states) {
  const server = createServer(async (request, response) => {
    const name = new URL(request.url, "http://localhost").pathname.slice(1);
    if (request.method === "POST") states.set(name, await text(request));
    response.writeHead(states.has(name) ? 200 : 404).end(request.method === "GET" ? states.get(name) : "");
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}`;
}

async function setUp(random) {
  const { directory, write } = rootsDirectory({ "modules/pair/main.tf": pairModule });
  const remote = new Map();
  const url = await serve(remote);
  const isRemote = new Set(rootNames.filter(() => random(2) === 0));
  const backendOf = (root) =>
    isRemote.has(root) ? ["http", `address = "${url}/${root}"`] : ["local", `path = "../.states/${root}"`];
  const local = path.join(directory, ".states");
  write({ ".states/keep": "" });
  const stateOf = (root) => {
    const file = path.join(local, root);
    return JSON.parse((isRemote.has(root) ? remote.get(root) : existsSync(file) && readFileSync(file, "utf8")) || "{}");
  };
  return {
    directory,
    write,
    layOut: (items, roots) =>
      write(Object.fromEntries(roots.map((root) => [`${root}/main.tf`, rootText(root, items, backendOf)]))),
    /** Each stored instance by `ROOT:ADDRESS`. */
    objects: () => Object.fromEntries(rootNames.flatMap((root) => instancesOf(root, stateOf(root)))),
    /** Returns a function that puts the states back as they are now. */
    copyStates() {
      const copy = rootsDirectory({}).directory;
      const stored = [...remote];
      cpSync(local, copy, { recursive: true });
      return () => {
        rmSync(local, { recursive: true });
        cpSync(copy, local, { recursive: true });
        remote.clear();
        for (const [name, state] of stored) remote.set(name, state);
      };
    },
  };
}

function instancesOf(root, { resources = [] }) {
  return resources.flatMap(({ mode, module, type, name, instances }) =>
    (mode === "managed" ? instances : []).map(({ index_key: key, attributes, sensitive_attributes }) => [
      `${root}:${module ? `${module}.` : ""}${type}.${name}${key === undefined ? "" : `[${JSON.stringify(key)}]`}`,
      { attributes, sensitive_attributes },
    ]),
  );
}

/** The objects under the addresses of the second layout. */
function relocated(objects, before, after) {
  const prefix = (item) => `${item.root}:${addressOf(item)}`;
  const entries = Object.entries(objects).map(([address, object]) => {
    const item = before.find((each) => address.startsWith(prefix(each)));
    return [prefix(after[item.index]) + address.slice(prefix(item).length), object];
  });
  return Object.fromEntries(entries);
}

const ids = (objects) => new Set(Object.values(objects).map(({ attributes }) => attributes.id));
const untouched = { add: 0, change: 0, destroy: 0, import: 0, forget: 0 };

describe.skipIf(!hasTerraform)("moves between random roots (needs terraform)", () => {
  it.each(seeds)("lose and touch nothing, wherever the apply stops, with seed %i", async (seed) => {
    const random = seeded(seed);
    const [before, after] = randomLayouts(random);
    const { directory, write, layOut, objects, copyStates } = await setUp(random);
    const options = { directory, env: quietEnv, dialect: "terraform-1.11" };
    const used = (items) => rootNames.filter((name) => items.some(({ root }) => root === name));
    layOut(before, used(before));
    await (await openAll(options)).apply();
    const original = objects();
    const names = used([...before, ...after]);
    layOut(after, names);
    write({ "landform.roots.hcl": movedBlocks(before, after) });

    // With one root at a time, no file is being written while the states are copied.
    const roots = await openAll({ ...options, rootParallelism: 1 });
    const plan = await roots.plan();
    expect(plan.summary).toEqual(untouched);
    const kills = [copyStates()];
    const { persist } = StateManager.prototype;
    const spy = vi.spyOn(StateManager.prototype, "persist").mockImplementation(async function (...args) {
      const result = await persist.apply(this, args);
      kills.push(copyStates());
      return result;
    });
    await roots.apply(random(2) === 0 ? plan : await plan.bytes()).finally(() => spy.mockRestore());
    const wanted = relocated(original, before, after);
    expect(objects()).toEqual(wanted);

    const alone = await Promise.all(names.map((name) => open({ ...options, directory: path.join(directory, name) })));
    const compared = random(kills.length);
    const seen = new Set();
    for (const [index, restore] of kills.entries()) {
      restore();
      expect(ids(objects())).toEqual(ids(original));
      // The later writes only add outputs, so one of them is enough.
      const places = Object.keys(objects()).sort().join();
      if (seen.has(places) && index !== compared) continue;
      seen.add(places);
      for (const project of alone) {
        const result = await project.plan().then(
          ({ summary }) => summary,
          ({ message }) => message,
        );
        // A root also cannot be planned alone before the outputs that it reads are stored.
        if (typeof result === "string")
          expect(result).toMatch(/is pending|Unsupported attribute|Unable to find remote/);
        else expect(result).toEqual(untouched);
      }
      await roots.apply({ review: ({ summary }) => isDeepStrictEqual(summary, untouched) });
      expect(objects()).toEqual(wanted);
      if (index === compared) for (const name of names) await expectNoChanges(path.join(directory, name));
    }
  });
});

async function expectNoChanges(cwd) {
  const env = { ...process.env, ...quietEnv, CHECKPOINT_DISABLE: "1" };
  await promisify(execFile)("terraform", ["plan", "-detailed-exitcode", "-no-color"], { cwd, env }).catch((error) => {
    throw new Error(`Terraform plans changes in ${cwd}:\n${error.stdout}${error.stderr}`);
  });
}
