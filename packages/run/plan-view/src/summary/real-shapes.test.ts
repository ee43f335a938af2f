// Changes in the shapes that the Helm, Kubernetes and AWS providers give them.
import { bool, dynamic, string } from "@landform/cty";
import { plain } from "@landform/diagnostics";
import { expect, it } from "vitest";
import { buildPageData } from "../html/build-page-data.js";
import { renderMarkdown } from "../markdown/render-markdown.js";
import { renderSharedChanges } from "../markdown/render-shared-changes.js";
import { renderSummary } from "./render-summary.js";
import { listed } from "./summarize.js";

const block = (attributes, blocks = {}) => ({
  attributes: new Map(Object.entries(attributes)),
  blockTypes: new Map(Object.entries(blocks)),
});
const env = block({
  name: { type: string },
  value: { type: string },
  optional: { type: bool },
  mode: { type: string, optional: true, computed: true },
});
const schema = block(
  {
    metadata: { type: dynamic, computed: true },
    object: { type: dynamic, computed: true, optional: true },
    v: { type: dynamic },
    version: { type: string },
  },
  { env: { nesting: "list", block: env } },
);

function planOf(...changes) {
  const resources = changes.map(({ address, condition, ...change }, index) => ({
    address: address ?? (changes.length > 1 ? `a.b[${index}]` : "a.b"),
    mode: "managed",
    type: "a",
    name: "b",
    condition,
    change: { actions: ["update"], ...change },
  }));
  const causesOf = ({ change }) => Object.keys(change.after).map((attribute) => ({ text: attribute, attribute }));
  const details = {
    document: { resource_changes: resources },
    dialect: "terraform",
    mode: "normal",
    schemaOf: () => schema,
    causesOf,
  };
  return [{ name: "", notes: [], findings: [], details }];
}

const edit = (before, after) => ({ before: { v: before }, after: { v: after } });
const linesOf = (...changes) => renderSummary(planOf(...changes), { style: plain, width: 80 }).match(/(?<=~ ).*/g);
const times = (length, make) => Array.from({ length }, (_, index) => make(index));

it("gives each computed copy one line", () => {
  const change = {
    before: { v: { kind: "A", tag: 1 }, object: { kind: "A", tag: "1", default: 1 }, metadata: { values: "old" } },
    after: { v: { kind: "A", tag: 2 }, object: { kind: "A", tag: "2" } },
    after_unknown: { metadata: true, object: { default: true } },
  };
  expect(linesOf(change)).toEqual(["a.b: v.tag 1 → 2"]);
  expect(renderMarkdown(planOf(change))).toMatch(
    /metadata = \(known after apply\)\n! +object += \(includes the changes shown in v\)\n/,
  );
  expect(buildPageData(planOf(change)).rows.map(({ path }) => path)).toEqual(["v.kind", "v.tag", "metadata", "object"]);
});

it("keeps a change that only the copy has", () => {
  const before = { v: { tag: 1, replicas: 2 }, object: { tag: 1, replicas: 5 } };
  const after = { v: { tag: 2, replicas: 2 }, object: { tag: 2, replicas: 2 } };
  expect(linesOf({ before, after })).toEqual(["a.b: v.tag 1 → 2, object.replicas 5 → 2"]);
});

it("shows an inserted block, and only the real changes of those that it shifts", () => {
  const before = {
    env: [
      { name: "A", value: "", optional: false, mode: "x" },
      { name: "B", value: "b", optional: true, mode: "x" },
    ],
  };
  const after = { env: [{ name: "N", value: "n" }, { name: "A" }, { name: "B", value: "b" }] };
  expect(linesOf({ before, after, after_unknown: { env: [{}, {}, { mode: true }] } })).toEqual([
    'a.b: env["B"].optional true → null, env + {name = "N", value = "n"}',
  ]);
});

it("pairs elements by the values that stay known", () => {
  const change = edit([{ port: 80, protocol: "TCP" }], [{ port: 1, protocol: "TCP" }, { port: 80 }]);
  expect(linesOf({ ...change, after_unknown: { v: [{}, { protocol: true }] } })).toEqual([
    'a.b: v + {port = 1, protocol = "TCP"}, v[1].protocol (known after apply)',
  ]);
});

it("groups instances only for the changes that they share", () => {
  const instance = (index) => edit({ image: 1, replicas: 3 }, { image: 2, replicas: index === 2 ? 0 : 3 });
  expect(linesOf(...times(3, instance))).toEqual([
    "2 instances of a.b: v.image 1 → 2",
    "a.b[2]: v.image 1 → 2, v.replicas 3 → 0",
  ]);
  expect(linesOf(...times(20, (index) => edit({ a: 1 }, { a: 2, [`k${index}`]: 1 })))[0]).toMatch(
    /^20 instances of a.b: v.a 1 → 2, v.k0 null → 1 \(in 1 of 20\), /,
  );
});

it.each([
  ["a statement", (added) => edit(JSON.stringify([]), JSON.stringify([added]))],
  ["one of many statements", (added) => edit([], [...times(30, (Sid) => ({ Sid })), added])],
  ["a policy", (added) => edit([], [{ name: "p", policy: JSON.stringify({ Statement: [added], Version: "1" }) }])],
])("shows the wildcards of %s", (_, make) => {
  const statement = {
    Action: ["s3:A", "s3:B", "s3:C", "iam:*"],
    Condition: { a: 1 },
    Effect: "Allow",
    Resource: "*",
    Sid: "S",
  };
  expect(linesOf(make(statement))[0]).toMatch(/"iam:\*", … \d more\], Effect = "Allow", Resource = "\*", … 1 more/);
});

it.each([
  ["# Admins\n- ann\n# Readers\n- bob\n", "# Admins\n- ann\n- bob\n# Readers\n"],
  ["# Admins\nann: ops\n# Readers\nbob: dev\n", "# Admins\nann: ops\nbob: dev\n# Readers\n"],
  ["# Open\nOwner: Ann\n", "# Closed\nOwner: Ann\n"],
])("compares the prose %j by lines", (before, after) => {
  expect(linesOf(edit(before, after))[0]).toMatch(/^a.b: v line \d/);
});

it("shows a removed condition before the second of many removed actions", () => {
  const before = { Action: ["kept", ...times(20, (index) => `a${index}`)], Condition: { team: "ops" } };
  expect(linesOf(edit(before, { Action: ["kept"] }))).toEqual([
    'a.b: v.Action - "a0", v.Condition.team "ops" → null, v.Action - "a1" and 18 more',
  ]);
});

it("cuts a long diff by importance, and counts the rest", () => {
  const added = Object.fromEntries(times(900, (index) => [`k${index}`, "new"]));
  const change = { before: { v: { k500: "old" }, version: "1" }, after: { v: added, version: "2" } };
  const comment = renderMarkdown(planOf(change), { maxLength: 4000 });
  const shown = comment.match(/(?<=^! +)\S.*/gm);
  expect(shown.slice(0, 2)).toEqual(['v.k500 "old" → "new"', "version 1 → 2"]);
  expect(comment).toContain(`(${901 - shown.length} more changes left out)`);
});

it("names an import among many updates, and counts those that a comment leaves out", () => {
  const plans = times(15, (index) => ({
    ...planOf({ ...edit(0, 1), address: `a.b${index}`, ...(index === 14 && { importing: { id: "i" } }) })[0],
    name: `r${index}`,
  }));
  expect(renderSharedChanges(plans, 60_000)).toMatch(
    /^### Updates\n\n- `a.b14` \(imported\) in `r14`.*- and 3 more updates\n/s,
  );
});

it("gives the page's list the condition of a replacement", () => {
  const plan = planOf({ ...edit(1, 2), actions: ["delete", "create"], condition: "only if v changes" });
  expect(buildPageData(plan).changes[0].condition).toBe("only if v changes");
});

it.each([
  [13, 13, undefined],
  [14, 11, "and 3 more in 3 blocks"],
])("does not cut %i creations to hide only two", (count, shown, rest) => {
  const [plan] = planOf(
    ...Array.from({ length: count }, (_, at) => ({
      address: `a.b${at}`,
      actions: ["create"],
      before: null,
      after: {},
    })),
  );
  for (const [at, change] of plan.details.document.resource_changes.entries()) change.name = `b${at}`;
  const text = renderSummary([plan], { style: plain, width: 80 });
  expect([text.match(/\+ a\.b/g)?.length, /and \d+ more.*/.exec(text)?.[0]]).toEqual([shown, rest]);
});

it("does not cut a list of names to hide only two", () => {
  expect([listed([..."abcdef"]), listed([..."abcdefg"])]).toEqual(["a, b, c, d, e, f", "a, b, c, d and 3 more"]);
});
