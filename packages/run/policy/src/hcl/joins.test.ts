import { asMap, type KnownValue } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { createJudge } from "./judge.js";
import { loadPolicySet } from "./load-policy-set.js";
import type { ResourceSubject } from "./subjects.js";
import { created, policyWith, verdictsOf } from "./testing.js";

const lids = 'core::getresources("lid", {})';
const conditions = [
  "lid.box == attrs.id",
  "core::try(attrs.id == lid.box, false) && lid.size > 1",
  "core::contains([attrs.id, attrs.id], lid.box)",
  "core::contains([lid.box], attrs.id)",
];

it("reads the other objects only for a policy that searches them", () => {
  const readsFor = (condition: string) => {
    let reads = 0;
    const resources = {
      *[Symbol.iterator]() {
        reads++;
        yield created("lid", "{}");
      },
    };
    const { set } = loadPolicySet([{ filename: "a.policy.hcl", text: policyWith(condition) }]);
    if (set) [created("box", "{}"), created("box", "{}")].flatMap(createJudge(set, resources));
    return reads;
  };
  expect([readsFor("true"), readsFor(`core::length(${lids}) == 1`)]).toEqual([0, 1]);
});

describe("a join", () => {
  it.each([
    ['"b1"', '"b1"', "pass"],
    ['"b1"', '"b2"', "fail"],
    ['"b1"', "late", "unknown"],
    ["late", '"b1"', "unknown"],
    ["secret", "secret", "pass"],
  ])("of %s with %s is %s", (id, box, outcome) => {
    const text = policyWith('core::length(core::getresources("lid", { box = attrs.id })) == 1');
    const gone = { ...created("lid", `{ box = ${id} }`), operation: "delete" as const };
    const subjects = [created("box", `{ id = ${id} }`), created("lid", `{ box = ${box} }`), gone];
    expect(verdictsOf(text, subjects)).toMatchObject([{ outcome }]);
  });

  // A loop that names its key is never narrowed, so it is the oracle.
  it.each(conditions)("by %s gives what the plain loop gives", (condition) => {
    const ids = ['"b1"', '"other"', "late", "anything", "null", "secret", "1", '["b1"]'];
    const boxes = ids.map((id) => created("box", `{ id = ${id} }`));
    const plain = Array.from({ length: 12 }, (_, size) => created("lid", `{ box = "b${size % 3}", size = ${size} }`));
    for (const odd of ids.map((id) => `size = 2, box = ${id}`)) {
      const results = (names: string) => {
        const locals = `locals { sizes = [for ${names} in ${lids} : lid.size if ${condition}] }`;
        const text = policyWith("core::length(local.sizes) == 0", locals, "local.sizes");
        const verdicts = verdictsOf(text, [...boxes, ...plain, created("lid", `{ ${odd} }`)]);
        return verdicts.map(({ outcome, messages }) => [outcome, messages.map((message) => message.text)]);
      };
      expect(results("lid"), odd).toEqual(results("position, lid"));
    }
  });

  it("reports a faulty element of a long loop once the ID is known", () => {
    const text = policyWith(`core::length([for lid in ${lids} : lid if lid.box == attrs.id]) == 0`);
    const plain = Array.from({ length: 12 }, () => created("lid", '{ box = "b1" }'));
    const boxes = [created("box", "{ id = late }"), created("box", '{ id = "b2" }')];
    expect(verdictsOf(text, [...boxes, ...plain, created("lid", "{}")])).toMatchObject([
      { outcome: "unknown" },
      { outcome: "error" },
    ]);
  });

  const joins = [
    'core::length(core::getresources("lid", { box = attrs.id })) > 0',
    "core::contains(local.boxes, attrs.id)",
    ...conditions.map((condition) => `core::length([for lid in ${lids} : lid if ${condition}]) > 0`),
  ];

  it.each(joins)("by %s reads ten times the objects at most twelve times as often", (join) => {
    const readsFor = (count: number, idOf: (index: number) => string) => {
      let reads = 0;
      const counted = (value: object) =>
        new Proxy(value as KnownValue, {
          get(target, name) {
            reads++;
            return Reflect.get(target, name);
          },
        });
      const watched = (subject: ResourceSubject): ResourceSubject => {
        const attrs = subject.attrs as KnownValue;
        const raw = new Map([...asMap(attrs)].map(([name, value]) => [name, counted(value)]));
        return { ...subject, attrs: counted({ ...attrs, raw }) };
      };
      const subjects = Array.from({ length: count }, (_, index) => [
        watched(created("box", `{ id = ${idOf(index)} }`)),
        watched(created("lid", `{ box = ${idOf(index)}, size = 2 }`)),
      ]);
      verdictsOf(`locals { boxes = [for lid in ${lids} : lid.box] }\n${policyWith(join)}`, subjects.flat());
      return reads;
    };
    for (const idOf of [(index: number) => `"b${index}"`, () => "late"]) {
      expect(readsFor(200, idOf)).toBeLessThanOrEqual(12 * readsFor(20, idOf));
    }
  });
});
