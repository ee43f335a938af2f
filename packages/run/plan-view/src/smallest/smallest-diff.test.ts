import { plain } from "@landform/diagnostics";
import { expect, it } from "vitest";
import { reviewItems } from "../review/review-items.js";
import { changedLeaves } from "../summary/changed-leaves.js";
import { longestDecoded } from "./decode-text.js";

function itemOf(before, after, marks = {}) {
  const change = {
    actions: ["update"],
    before: { v: before },
    after: { v: after },
    before_sensitive: marks,
    after_sensitive: marks,
  };
  const document = { resource_changes: [{ address: "a.b", mode: "managed", type: "a", name: "b", change }] };
  return reviewItems({ document, dialect: "tofu", mode: "normal", schemaOf: () => undefined })[0];
}

const phrases = (item) =>
  changedLeaves(item.shortDiff())
    .map(({ name, change }) => `${name} ${change}`)
    .join("; ");
const [a, b] = [
  { name: "a", size: 1 },
  { name: "b", size: 1 },
];
const long = `b: ${"x".repeat(longestDecoded)}\n`;

it.each([
  ["v.image.tag 1.1 → 1.10", ["image:\n  tag: 1.1\n"], ["image:\n  tag: 1.10\n"]],
  ['v.on no → "no"', "on: no\n", 'on: "no"\n'],
  ["v[1].b 1 → 2", "a: 1\n---\nb: 1\n", "a: 1\n---\nb: 2\n"],
  ["v.b 1 → 3", btoa("a: 1\nb: 1\n"), btoa("a: 1\nb: 3\n")],
  ['v line 2 "run 1" → "run 2"', btoa("#!/bin/sh\nrun 1\n"), btoa("#!/bin/sh\nrun 2\n")],
  ["v (only formatting, comments or key order differ)", "a: 1\nb: [2]\n", "b:\n- 2\na: 1 # one\n"],
  ['v line 1 - "#cloud-config"', "#cloud-config\na: 1\n", "a: 1\n"],
  ['v line 1 "a: !Ref x" → "a: !Sub x"', "a: !Ref x\n", "a: !Sub x\n"],
  ['v line 1 "a: 1" → "a: 2"', `a: 1\n${long}`, `a: 2\n${long}`],
  ['v.a 2 → 4; v["a (duplicate key)"] 1 → 3', "a: 1\na: 2\n", "a: 3\na: 4\n"],
  ['v line 2 "Level debug" → "Level info"', "[A]\n  Level    debug\n", "[A]\n  Level    info\n"],
  ['v line 1 + "[A]\\nb\\nc\\nd" (4 lines)', "[A]\nx\n", "[A]\nb\nc\nd\n[A]\nx\n"],
  ["v (only the order differs)", [a, b], [b, a]],
  ['v["b"].size 1 → 2; v (the order differs)', [a, b], [{ ...b, size: 2 }, a]],
  ['v + {name = "a", size = 1}', JSON.stringify([b]), JSON.stringify([a, b])],
  ["v.allow - {}; v.block + {}", { allow: {} }, { block: {} }],
])("%s", (want, before, after) => {
  expect(phrases(itemOf(before, after))).toBe(want);
});

it.each([
  ["one line", (text) => btoa(text)],
  ["a Kubernetes secret", (text) => `kind: Secret\ndata:\n  file: ${btoa(`a\n${text}`)}\n`],
  ["a copy of a hidden value", (text) => ({ password: text, copy: btoa(`a\n${text}`) })],
])("does not decode %s", (_, make) => {
  const item = itemOf(make("hush1"), make("hush2"), { v: { password: true } });
  expect(phrases(item) + item.shortText(plain)).not.toContain("hush");
});

it("folds what stays in a comment's diff", () => {
  const value = (n) => ({ script: btoa(`a\nb\nc\nd\ne\nrun ${n}`), values: `a: 1\nb: ${n}\n` });
  expect(itemOf(value(1), value(2)).shortText(plain)).toMatchInlineSnapshot(`
    "  # a.b will be updated in-place
      ~ resource "a" "b" {
          ~ v = {
              ~ script = base64encode(
                  ~ <<-EOT
                        # (5 unchanged lines hidden)
                      - run 1
                      + run 2
                    EOT
                )
              ~ values = yamlencode(
                  ~ {
                      ~ b = 1 -> 2
                        # (1 unchanged attribute hidden)
                    }
                )
            }
        }"
  `);
});
