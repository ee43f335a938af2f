// @module-tag long
// Node is the oracle: a module graph gives the same as a program and as a bundle, or landform reports an error or a warning.
import process from "node:process";
import _ from "lodash";
import { expect, it } from "vitest";
import { generateModules } from "./generate-modules.js";
import { folderWith, inLandform, inNode, ways } from "./run-modules.js";

const first = Number(process.env.LANDFORM_SEED ?? 0);
const count = Number(process.env.LANDFORM_CASES ?? 12);

it.each(Object.keys(ways))(`runs ${count} generated graphs as a %s`, { timeout: 3_600_000 }, async (way) => {
  const wrong = [];
  const tally = { equal: 0, equalWithWarning: 0, warned: 0, refused: 0, invalid: 0 };
  const compare = async (seed: number): Promise<void> => {
    const directory = folderWith(generateModules(seed, way === "program"));
    const want = inNode(directory, "main.mjs").value;
    if (want === undefined) return void tally.invalid++;
    const got = await ways[way](directory);
    if (got.value === want) tally[got.report === undefined ? "equal" : "equalWithWarning"]++;
    else if (got.report === undefined) wrong.push({ seed, want, got });
    else tally[got.value === undefined ? "refused" : "warned"]++;
  };
  for (const seeds of _.chunk(_.range(first, first + count), 6)) await Promise.all(seeds.map(compare));
  console.info(way, tally);
  expect(wrong).toEqual([]);
  // Warning of everything would pass too.
  expect(tally.equal).toBeGreaterThanOrEqual(count / 3);
  if (way === "bundle") expect(tally).toMatchObject({ warned: 0, refused: 0 });
});

it.each([
  ["item.loud", { value: "A-PROD" }],
  ["(({ loud }) => loud)(item)", { value: "A-PROD" }],
  ["item.kind", { value: "item" }],
  ["item.size", { report: expect.stringContaining("the getter size") }],
  ["item.cached", { report: expect.stringContaining("the getter cached") }],
])("gives the right value of a package's getter in %s, or refuses", async (code, want) => {
  const directory = folderWith({
    "node_modules/items/index.js": `exports.Item = class { constructor(id) { this.id = id; }
      get loud() { return this.id.toUpperCase(); } get kind() { return "item"; } get size() { return this.id.length; }
      get cached() { return (this.hex ??= Buffer.from(this.id).toString("hex")); } };`,
  });
  const head = `import { variable } from "landform/config"; import { Item } from "items";
    const item = new Item(\`a-\${variable("s", { default: "prod" })}\`);`;
  expect(await inLandform(directory, head, code)).toEqual(want);
});

it("does not call a listener again when the engine repeats a package's call", async () => {
  const directory = folderWith({
    "node_modules/topics/index.js": `exports.Topic = class { listeners = []; on(each) { this.listeners.push(each); }
      send(value) { for (const each of this.listeners) try { each(value); } catch (error) { setTimeout(() => { throw error; }); } } };`,
  });
  const head = `import { resource } from "landform/config"; import { Topic } from "topics"; const topic = new Topic(), made = [];
    topic.on((input) => (made[0] = resource("terraform_data", "a", { input }).output)); topic.send("x");`;
  expect(await inLandform(directory, head, "made")).toEqual({ value: ["x"] });
});
