import { dialects } from "@landform/dialect";
import { readStateFile } from "@landform/state";
import { describe, expect, it } from "vitest";
import { createRandom } from "../../../../../tests/support/random.mjs";
import { noMarks } from "../marks/version-marks.js";
import { compareStates } from "./compare-states.js";
import type { KnownSecrets } from "./hiding-rules.js";
import { withMoves } from "./pair-moves.js";
import { contentsOf, noContents, type StateContents } from "./read-state.js";
import { type ShownValue, StateViewer } from "./show-values.js";
import { VersionExcerpts } from "./version-excerpts.js";

interface Block {
  readonly attributes?: object;
  readonly marks?: readonly (readonly (string | number)[])[];
  readonly status?: string;
  readonly dependencies?: readonly string[];
  readonly key?: string;
}

/** The members of `Block` describe `a.b`. */
interface Version extends Block {
  readonly others?: Readonly<Record<string, Block>>;
  readonly outputs?: Readonly<Record<string, object>>;
  readonly release?: string;
}

function resourceOf([address, { attributes = {}, marks = [], status, dependencies, key }]: [string, Block]) {
  const stepOf = (value: string | number) =>
    typeof value === "string" ? { type: "get_attr", value } : { type: "index", value: { value, type: "number" } };
  const [name, type, mode = "managed"] = address.split(".").reverse();
  const instance = {
    index_key: key,
    status,
    attributes,
    dependencies,
    sensitive_attributes: marks.map((path) => path.map(stepOf)),
  };
  return { mode, type, name, provider: 'provider["example.com/a/a"]', instances: [instance] };
}

function stateOf({ others, outputs: given = {}, release = "1.11.4", ...block }: Version): StateContents {
  const resources = Object.entries({ "a.b": block, ...others }).map(resourceOf);
  const outputs = Object.fromEntries(Object.entries(given).map(([name, each]) => [name, { type: "string", ...each }]));
  const text = JSON.stringify({ version: 4, terraform_version: release, outputs, resources });
  const { value, diagnostics } = readStateFile(
    Buffer.from(text.replace('"LONG"', "12345678901234567890")),
    dialects.tofu,
  );
  expect(diagnostics).toEqual([]);
  return value ? contentsOf(value) : noContents;
}

interface Case {
  readonly name: string;
  /** The first two are compared, and the last is the current one. */
  readonly versions: readonly Version[];
  readonly known?: Partial<KnownSecrets>;
  readonly want: readonly string[];
}

const typed = (value: object) => ({ value, type: ["object", {}] });
const type = ["map", "string"];
const holder = { attributes: { input: "s3cr3t-1", output: "s3cr3t-1" }, marks: [["input"]] };
const remote = "data.terraform_remote_state.r";
const reader = { attributes: { outputs: typed({ zone: "eu-1" }) } };
/** Two versions in which `a.b` changes, and depends on `source`. */
const using = (source: string, others: Version["others"] = {}): readonly Version[] =>
  ["1", "2"].map((id) => ({ attributes: { id, tags: { [`key${id}`]: "x" } }, dependencies: [source], others }));
const onlyNames = ["id: ? > ?", "tags: ? > ?"];
const allValues = ["id: 1 > 2", "tags.key1: x > -", "tags.key2: - > x"];

const cases: readonly Case[] = [
  {
    name: "ordinary values",
    versions: [
      { attributes: { id: "x", size: 1, tags: { "a b": "c" }, gone: [true] } },
      { attributes: { id: "x", size: "LONG", tags: { "a b": "d" }, gone: null } },
    ],
    want: ["gone[0]: true > -", "size: 1 > 12345678901234567890", 'tags["a b"]: c > d'],
  },
  {
    name: "a mark in only one version",
    versions: [{ attributes: { key: "old" } }, { attributes: { key: "new" }, marks: [["key"]] }],
    want: ["key: ? > ?"],
  },
  {
    name: "a mark in only the current version",
    versions: [
      { attributes: { key: "a" } },
      { attributes: { key: "b" } },
      { attributes: { key: "c" }, marks: [["key"]] },
    ],
    want: ["key: ? > ?"],
  },
  {
    name: "the keys of a marked map",
    versions: [{ attributes: { data: { a: "1" } }, marks: [["data"]] }, { attributes: { data: { b: "2" } } }],
    want: ["data: ? > ?"],
  },
  {
    name: "a provider's copy, inside an attribute of any type",
    versions: [
      { key: "first", size: 3 },
      { key: "second", size: 4 },
    ].map((value) => ({
      attributes: { input: typed(value), output: typed(value), url: `pg://me:${value.key}@host` },
      marks: [["input", "key"]],
    })),
    want: ["input.key: ? > ?", "input.size: 3 > 4", "output.key: ? > ?", "output.size: 3 > 4", "url: ? > ?"],
  },
  {
    name: "a mark that leads nowhere",
    versions: [{}, { attributes: { rule: [{ key: "x" }], size: 1 }, marks: [["rule", 5, "key"]] }],
    want: ["rule: - > ?", "size: - > 1"],
  },
  {
    name: "a sensitive variable that the configuration does not mark, and the value that it replaced",
    versions: ["hunter1", "hunter2"].map((value) => ({
      attributes: { key: value },
      outputs: { url: { value: `//${value}` } },
    })),
    known: { values: ["hunter2"] },
    want: ["key: ? > ?", "output.url: ? > ?"],
  },
  {
    name: "sensitive outputs, and attributes with their values",
    versions: [
      { outputs: { all: { value: { zone: "eu-1" }, type } } },
      {
        attributes: { dsn: "x s3cr3t", zone: "eu-west-1", arn: "arn:eu-west-1" },
        outputs: {
          key: { value: "s3cr3t", sensitive: true },
          all: { value: { zone: "eu-west-1" }, type, sensitive: true },
        },
      },
    ],
    want: ["arn: - > arn:eu-west-1", "dsn: - > ?", "zone: - > ?", "output.all: ? > ?", "output.key: - > ?"],
  },
  {
    name: "the marks that are stored beside the state",
    versions: [{}, { attributes: { hash: "abc", size: 1 }, outputs: { hash: { value: "def" } } }],
    known: { pathsOf: ({ kind }) => (kind === "output" ? [[]] : [["hash"]]) },
    want: ["hash: - > ?", "size: - > 1", "output.hash: - > ?"],
  },
  {
    name: "a release that does not store the marks of schemas",
    versions: [{ attributes: { id: "1", key: "a" }, release: "1.5.7" }, { attributes: { id: "2", key: "b" } }],
    want: ["id: 1 > 2", "key: ? > ?"],
  },
  {
    name: "the outputs of such a release",
    versions: [{ outputs: { o: { value: "a" } }, release: "0.14.0" }, { outputs: { o: { value: "b" } } }],
    want: ["output.o: ? > ?"],
  },
  {
    name: "a text where a later version marks a member",
    versions: [
      { attributes: { input: "k=old" } },
      { attributes: { input: typed({ k: "new" }) }, marks: [["input", "k"]] },
    ],
    want: ["input: ? > ?"],
  },
  {
    name: "an object that got its mark after a move",
    versions: [
      { others: { "a.old": { attributes: { key: "s3cr3t-1", size: 1 } } } },
      {},
      { others: { "a.new": { attributes: { key: "s3cr3t-1" }, marks: [["key"]] } } },
    ],
    want: ["key: ? > -", "size: 1 > -"],
  },
  { name: "what depends on an unmarked copy", versions: using("a.db", { "a.db": holder }), want: onlyNames },
  {
    name: "what depends on it through another object",
    versions: using("a.c", { "a.c": { dependencies: ["a.db"] }, "a.db": holder }),
    want: onlyNames,
  },
  {
    name: "what depends on a secret without a copy",
    versions: using("a.db", { "a.db": { ...holder, marks: [["input"], ["output"]] } }),
    want: allValues,
  },
  { name: "what does not depend on the copy", versions: using("a.none", { "a.db": holder }), want: allValues },
  {
    name: "the outputs beside an unmarked copy",
    versions: [{ others: { "a.db": holder } }, { others: { "a.db": holder }, outputs: { o: { value: "czNjcjN0" } } }],
    want: ["output.o: - > ?"],
  },
  {
    name: "what depends on a remote state with secrets",
    versions: using(remote, { [remote]: reader }),
    want: onlyNames,
  },
  {
    name: "what depends on a remote state without",
    versions: using(remote, { [remote]: reader }),
    known: { isPlainRead: (_, outputs) => outputs.join() === "zone" },
    want: allValues,
  },
  {
    name: "what depends on a remote state that is gone",
    versions: using(remote),
    known: { isPlainRead: () => true },
    want: onlyNames,
  },
  { name: "a server's state", versions: using("a.none"), known: { hasUnmarkedSecrets: true }, want: onlyNames },
];

const nothing = { values: [], pathsOf: () => [], isKey: () => false, isPlainRead: () => false };

function changesIn(versions: readonly Version[], known: Partial<KnownSecrets> = {}) {
  const states = versions.map(stateOf);
  const [from = noContents, to = noContents] = states;
  const viewer = new StateViewer([from, to], states.at(-1) ?? noContents, { ...nothing, ...known });
  return compareStates(from, to).map((difference) => viewer.change(difference));
}

it.each([
  { complete: [true, true], isShown: true },
  { complete: [false, true], isShown: false },
  { complete: [true, false], isShown: false },
])("shows a server's values only between versions with complete records: $complete", ({ complete, isShown }) => {
  const states = using("a.none").map((version, index) => ({
    ...stateOf(version),
    marks: { ...noMarks, isComplete: complete[index] },
  }));
  const viewer = new StateViewer(states, states[1], { ...nothing, hasUnmarkedSecrets: true });
  const values = compareStates(...states).flatMap((difference) => viewer.change(difference).values());
  expect(new Set(values.map(({ after }) => after?.hiddenAs))).toEqual(new Set([isShown ? undefined : "unmarked"]));
});

describe("the changes between two states, with ? for what is hidden", () => {
  it.each(cases)("$name", ({ versions, known, want }) => {
    const format = (value: ShownValue | undefined): string => (value ? (value.text ?? "?") : "-");
    const lines = changesIn(versions, known).flatMap(({ address, values }) =>
      values().map(({ path, before, after }) => `${path || address}: ${format(before)} > ${format(after)}`),
    );
    expect(lines).toEqual(want);
  });
});

it.each([
  [{}, { status: "tainted" }, ["changed tainted"]],
  [{ status: "tainted" }, {}, ["changed untainted"]],
  [{ status: "tainted" }, { status: "tainted" }, []],
])("compares the taint of %j and %j", (before, after, want) => {
  expect(changesIn([before, after]).map(({ action, taint }) => `${action} ${taint}`)).toEqual(want);
});

it.each([
  ["S3CR3T-1", ["a.db"], "a.c[(sensitive)]"],
  ["blue", ["a.db"], 'a.c["blue"]'],
  ["eu-west-1", [], 'a.c["eu-west-1"]'],
])("shows the key %s of a removed object that depended on %j as %s", (key, dependencies, want) => {
  const versions = [{ others: { "a.db": holder, "a.c": { key, dependencies } } }, { others: { "a.db": holder } }];
  expect(changesIn(versions).map(({ address }) => address)).toEqual([want]);
});

describe("a current output, with ? for what is hidden", () => {
  const copying = (input: unknown): Version => ({ ...holder, attributes: { input, output: input } });

  function shown(version: Version, output: object, isComplete = false): readonly string[] {
    const state = { ...stateOf({ ...version, outputs: { o: output } }), marks: { ...noMarks, isComplete } };
    const viewer = new StateViewer([], state, nothing);
    const outputs = [...state.entries.values()].filter(({ kind }) => kind === "output");
    return outputs.flatMap((each) => viewer.values(each)).map(({ text }) => text ?? "?");
  }

  it.each(["s3cr3t-1", "pg://app:s3cr3t-1@db", btoa("app:s3cr3t-1")])("hides %s beside an unmarked copy", (value) => {
    expect(shown(holder, { value })).toEqual(["?"]);
  });

  it("hides only the member that has the secret", () => {
    expect(shown(holder, { value: { key: "s3cr3t-1", zone: "eu-1" }, type })).toEqual(["?", "eu-1"]);
  });

  it.each<[string, Version, string]>([
    ["a plain value beside a copy", holder, "zone-17b"],
    ["a plain value of an old release", { ...holder, release: "1.5.7" }, "zone-17b"],
    ["a marked text without a copy", { ...holder, attributes: { input: "vpc-0a1b2c" } }, "vpc-0a1b2c"],
    ["a text whose copy is marked", { ...holder, marks: [["input"], ["output"]] }, "s3cr3t-1"],
    ["a data source's result", { others: { "data.a.c": holder } }, "s3cr3t-1"],
    ["a plain word", copying("postgres"), "postgres"],
    ["a short text", copying("5432"), "db:5432"],
    ["an element of a marked map", copying(typed({ region: "eu-west-1" })), "arn:eu-west-1"],
    ["a line of a marked document", copying("region=eu-west-1\nkey=s3cr3t-1"), "region=eu-west-1"],
  ])("shows %s", (_, version, value) => {
    expect(shown(version, { value })).toEqual([value]);
  });

  it("leaves the decision to a current record of marks, which knows of nonsensitive()", () => {
    expect(shown(holder, { value: "s3cr3t-1" }, true)).toEqual(["s3cr3t-1"]);
  });
});

describe("moves", () => {
  const objects = (ids) =>
    stateOf({ others: Object.fromEntries(ids.map(([name, attributes]) => [name, { attributes }])) });
  const movesOf = (before, after) => withMoves(compareStates(objects(before), objects(after)));

  it.each([
    ["an equal object", [["t.a", { x: 1, y: 2 }]], [["t.b", { y: 2, x: 1 }]], ["moved t.b t.a"]],
    ["an updated object", [["t.a", { id: "1", x: 1 }]], [["t.b", { id: "1", x: 2 }]], ["moved t.b t.a"]],
    ["no other object", [["t.a", { id: "1" }]], [["t.b", { id: "2" }]], ["removed t.a", "added t.b"]],
    ["no other type", [["t.a", { id: "1", x: 1 }]], [["u.b", { id: "1" }]], ["removed t.a", "added u.b"]],
    [
      "no twins",
      [["t.a", {}]],
      [
        ["t.b", {}],
        ["t.c", {}],
      ],
      ["removed t.a", "added t.b", "added t.c"],
    ],
  ])("pairs %s", (_, before, after, want) => {
    const rows = movesOf(before, after).map((each) => [each.action, each.entry.address, each.previousAddress]);
    expect(rows.map((row) => row.join(" ").trim())).toEqual(want);
  });

  it("hides at the old address what is marked at the new one", () => {
    const [first, second] = ["s3cr3t-1", "s3cr3t-2"].map((key) => objects([["t.a", { id: "1", key }]]));
    const current = stateOf({ others: { "t.b": { attributes: { id: "1", key: "s3cr3t-3" }, marks: [["key"]] } } });
    const both = new Set(["t.a", "t.b"]);
    const aliases = new Map([...both].map((address) => [address, both]));
    const viewer = new StateViewer([first, second], current, { ...nothing, aliases });
    const differences = [...compareStates(first, second), ...withMoves(compareStates(second, current))];
    const shown = JSON.stringify(differences.map((each) => viewer.change(each).values()));
    expect([shown.match(/"path":"key","before"/g)?.length, shown.includes("s3cr3t")]).toEqual([2, false]);
  });
});

describe("excerpts of versions", () => {
  /** Six objects that now and then change, get a mark, copy a secret, depend on each other, or are missing. */
  function randomVersions(seed: number): readonly StateContents[] {
    const random = createRandom(seed);
    const names = ["a.b", "a.c", "a.d", "a.e", "a.f", remote];
    const text = () => `s3cr3t-${random.pick([1, 2, 3, 4, 5, 6, 7, 8, 9])}${random.pick([1, 2, 3])}`;
    const block = () => ({
      attributes: { input: text(), output: text() },
      marks: random.chance(0.08) ? [["input"]] : [],
      dependencies: names.filter(() => random.chance(0.1)),
    });
    return Array.from({ length: 5 }, () => {
      const present = names.slice(1).filter((name) => random.chance(name === remote ? 0.05 : 0.8));
      const others = Object.fromEntries(present.map((name) => [name, block()]));
      const outputs = { o: { value: text() }, p: { value: text(), sensitive: random.chance(0.1) } };
      const version = stateOf({ ...block(), others, outputs });
      return random.chance(0.3) ? { ...version, marks: { ...noMarks, isComplete: true } } : version;
    });
  }

  function shownIn(versions: readonly StateContents[], current: StateContents, address: string) {
    const viewer = new StateViewer(versions, current, nothing);
    return versions
      .slice(1)
      .flatMap((from, index) => compareStates(from, versions[index]))
      .filter(({ entry }) => entry.address === address)
      .flatMap((each) => viewer.change(each).values());
  }

  it.each(["a.b", "a.c", "output.o"])("hide the same values of %s as the whole versions", (address) => {
    const reasons = new Set();
    let [kept, all] = [0, 0];
    for (let seed = 1; seed <= 150; seed++) {
      const versions = randomVersions(seed);
      const maker = new VersionExcerpts(versions[0], nothing);
      maker.show(address);
      let [excerpts, revision] = [versions, -1];
      while (revision !== maker.revision) {
        revision = maker.revision;
        excerpts = versions.map((version) => maker.excerptOf(version));
      }
      const want = shownIn(versions, versions[0], address);
      expect(shownIn(excerpts, versions[0], address), `seed ${seed}`).toEqual(want);
      for (const { after } of want) reasons.add(after?.hiddenAs);
      kept += excerpts[1].entries.size;
      all += versions[1].entries.size;
    }
    expect(reasons).toEqual(new Set([undefined, "sensitive", "derived"]));
    expect(kept).toBeLessThan(all * 0.8);
  });
});
