import { bool, listOf, mapOf, objectOf, setOf, string } from "@landform/cty";
import { parseExpression, parseJsonExpression } from "@landform/hcl";
import { describe, expect, it } from "vitest";
import { flowOf } from "./expression-flow.js";
import { converted, record, recordOf, subjectAt, tracesIn, unrelated } from "./flow.js";

/** The values of which a part is the subject. `s` is all of it, and `x` has none of it. */
const subjectPaths = { s: [], o: ["id"], deep: ["a", "id"], l: ["1"] };
const locals = {
  ids: "{ first = s, second = x }",
  list: "[x, s]",
  items: "[{ id = s, name = x }]",
  byKey: "{ (s) = x }",
  filtered: "[for v in x : 1 if s]",
  open: "{ for k, v in ids : k => v }",
  decoded: "jsondecode(jsonencode(ids))",
};

function flowOfText(text, named = {}, parse = parseExpression) {
  const flowOfName = (name) => {
    if (name in subjectPaths) return subjectAt(subjectPaths[name]);
    return name in locals ? flowOfText(locals[name]) : (named[name] ?? unrelated);
  };
  const resolve = ({ root, steps }) =>
    root === "local" ? { flow: flowOfName(steps[0].name), stepsTaken: 1 } : { flow: flowOfName(root), stepsTaken: 0 };
  return flowOf(parse(text, "").value, { resolve });
}

/** "yes" if the value takes the subject, "no" if it cannot, and otherwise the reason for the doubt. */
function verdictOf(text, named) {
  const traces = tracesIn(flowOfText(text, named));
  if (traces.some(({ doubt }) => doubt === undefined)) return "yes";
  return [...new Set(traces.map(({ doubt }) => doubt.reason))].join() || "no";
}

const expressionsIn = (line) => line.split(" | ");

/** `groups` lists expressions under the verdicts that they should get. */
function expectVerdicts(groups, named = {}) {
  const wanted = Object.entries(groups).flatMap(([verdict, lines]) =>
    lines.flatMap(expressionsIn).map((text) => `${text}: ${verdict}`),
  );
  const texts = Object.values(groups).flat().flatMap(expressionsIn);
  expect(texts.map((text) => `${text}: ${verdictOf(text, named)}`)).toEqual(wanted);
}

it("follows the subject through references and operators", () =>
  expectVerdicts({
    yes: [
      's | s.a | s[0] | s[x] | o | o.id | o["id"] | o.id.more | deep.a | deep.a.id | l[1] | l["1"] | ids | list[1]',
      'ids.first | local.ids.first | (ids).first | "${ids}".first | x[s] | list[s] | x[ids] | [ids][0].first',
      "-s | !ids | s + 1 | 1 + ids | ids == 1 | ids == x | s == null | null == s | (s ? ids : x) == null",
      "s ? 1 : 2 | x ? s : 1 | x ? 1 : s | (ids ? x : x).a | (x ? ids : {}).first",
      '"a${s}" | "a${ids}" | "%{for v in list}${v}%{endfor}" | [ids[x], ids.first]',
    ],
    "computed-key": [
      'o[x] | ids[x] | list[x] | deep[x].id | ids[null] | ids["${x}-a"] | "a${ids[x]}" | ids[x] == null',
    ],
    "unknown-function": ['"a${ids}".b'],
    no: [
      "1 | x | o.name | deep.b | deep.a.name | deep[x].name | l[0] | ids.second | ids.third | list[0] | list[2]",
      '(ids).second | "${ids}".second | ids == null | null != o | (x ? ids : {}).second | [ids][0].second',
      '"a${x}" | -x | list["0"]',
    ],
  }));

it("follows the subject through objects", () =>
  expectVerdicts({
    yes: [
      'byKey | { (ids) = 1 } | { (x) = s } | { "a" = s }.a | { 1 = s }[1] | { (x) = 1, a = s }.a | { s = 1, b = s }.b',
      "{ (x) = s, a = 1 }",
    ],
    "computed-key": ["{ (x) = s }.a | { (x) = ids }.a.first | { (x) = s, b = 1 }.a"],
    no: ["{ s = 1 } | { a = s }.b | { 1 = s }[2] | { (x) = ids }.a.second | { a = s, a = 1 }.a | keys({ (x) = s })"],
  }));

it("follows the subject through splats", () =>
  expectVerdicts({
    yes: [
      "s[*].a | items[*].id | items.*.id | ids[*].first | o[*].id | (items[*].id)[0] | (ids[*].first)[0] | l[*]",
      "(items[*])[*].id | [items][*][*].id | [list][*][1] | [x][*][s] | length(filtered[*].a) | (s ? [] : [])[*].a | s[*] == null",
    ],
    "computed-key": ["[list][*][x] | (list[*])[x]"],
    no: [
      "items[*].name | items.*.name | ids[*].second | o[*].name | (list[*])[0] | (l[*])[0] | (ids[*])[1]",
      "[items][*][*].name | [list][*][0] | length(items[*].id) | (x ? items : [])[*].name | ((items[*])[*])[0].name",
    ],
  }));

it("follows the subject through for expressions", () =>
  expectVerdicts({
    yes: [
      "[for v in list : v] | [for v in list : upper(v)][1] | [for v in x : s] | [for v in s : 1] | [for v in s : 1][0]",
      "[for v in f(s) : 1][0] | [for k, v in byKey : 1] | [for v in items : 1 if v.id] | filtered[0] | length(filtered)",
      "open.first | { for v in items : v.id => 1 } | { for v in x : s => 1 }.a | { for k, v in ids : k => v... }.first[*]",
      "[for v in [for w in list : w] : v][1] | [for v in ids : [for w in x : v]] | [for v in items : v][*].id",
      "{ for k, v in ids : k => v }[*].first | [for k, v in o : k]",
    ],
    "computed-key": [
      "[for v in ids : v][0] | [for v in list : v if x][0] | { for v in items : v.name => v.id }.a",
      "{ for k, v in ids : x => v }.second | { for k, v in ids : k.a => v }.second | { for k, v in ids : upper(k) => v }.second",
      "{ for v in list : x => v }[0] | { for k, v in ids : k => v... }.first[0]",
    ],
    no: [
      "[for v in list : 1] | [for v in list : v][0] | [for v in items : v.name] | [for k, v in ids : k] | open.second",
      "[for s in x : s] | [for v in x : s] == null | [for v in list : v] == null | [for v in items : v][*].name",
      "[for v in [for w in x : 1 if s] : v] == null | { for k, v in ids : k => v }[*].second | [for k, v in deep : k]",
      "[for v in { for w in x : s => 1 } : 1] == null | { for k, v in ids : k => v... }.second",
    ],
  }));

it("follows the subject through functions that select or pass on", () => {
  const passing = [
    "sensitive",
    "nonsensitive",
    "ephemeralasnull",
    "tolist",
    "tomap",
    "try",
    "coalesce",
    "coalescelist",
  ];
  expectVerdicts({
    yes: [
      ...passing.map((name) => `${name}(ids).first`),
      'lookup(ids, "first") | lookup(ids, "third", s) | lookup(ids, "first", 1) | lookup(x, s) | core::lookup(ids, "first")',
      "element(list, 1) | element(x, s) | element([s], 0) | element(concat(x, [ids]), s) | element([for v in x : s], 0)",
      "try(x, ids).first | one(items).id | can(s) | can(ids.first) | can(upper(ids)) | try(list...) | lookup(ids)",
      "element(list) | length(s) | length(byKey) | length(o) | keys(byKey) | keys(s)[0] | lookup(x, list...) | element(x, list...)",
    ],
    "computed-key": ["lookup(ids, x) | element(list, 2) | element(list, x) | element(l, 1) | keys(byKey)[0]"],
    no: [
      ...passing.map((name) => `${name}(ids).second`),
      'lookup(ids, "second") | lookup(ids, "second", 1) | core::lookup(ids, "second") | element(list, 0) | element(x, 1) | can() | element(l, 0)',
      "try(x, ids).second | one(items).name | can(ids) | can(x) | length(ids) | length(deep) | keys(ids) | timestamp()",
      "try([ids]...).second | try(x, [ids]...).second",
    ],
  });
});

it("follows the subject through functions that move the elements", () => {
  const moving = ["values", "reverse", "slice", "sort", "concat", "flatten"];
  const toSets = ["toset", "setunion", "compact", "distinct"];
  expectVerdicts({
    yes: [
      ...[...moving, ...toSets].map((name) => `${name}(items)[*].id | ${name}(s)[0] | ${name}(s) == null`),
      // The elements of a set are its keys.
      ...toSets.map((name) => `length(${name}(list)) | ${name}(items)[*].name`),
      "length(flatten(list))",
      "concat(x, list) | setunion(x, list) | slice(x, s, 1) | slice(x, 0, ids)[0] | length(concat(filtered, []))",
      "flatten([[items], []])[*].id | length(flatten([filtered])) | length(flatten(filtered)) | flatten([x ? items : []])[*].id",
      "zipmap(x, list) | zipmap(list, x) | keys(zipmap(list, x)) | zipmap(s, x).a | zipmap(x, s) == null | zipmap(list)",
      "zipmap(x, items)[*] | concat(decoded, []) | values(decoded) | toset(decoded)",
    ],
    "computed-key": [
      ...[...moving, ...toSets].map((name) => `${name}(list)[0]`),
      "zipmap(x, list).a | zipmap(x, items).a.id | flatten([[items]])[3].id",
    ],
    no: [
      ...[...moving, ...toSets].map((name) => `${name}(items)[0].name | ${name}(x)`),
      ...moving.map((name) => `${name}(items)[*].name | length(${name}(items)) | ${name}(list) == null`),
      "flatten([[items], []])[*].name | keys(zipmap(x, list)) | zipmap(x, items).a.name | zipmap(list, x).a",
    ],
  });
});

it("follows the subject through merge", () =>
  expectVerdicts({
    yes: [
      "merge(ids, x) | merge(ids, x).first | merge({ first = 1 }, ids).first | merge(ids, { second = 1 }) | merge(s, {})",
      "merge([ids, {}]...).first | merge(open, { second = 1 }) | merge(open, { second = 1 }).first | merge(s, { a = 1 })",
      "merge(s, { a = 1 }).b | keys(merge(byKey, {})) | keys(merge(s, { a = 1 })) | merge(ids, merge(x, { first = 1 })).first",
      "merge(ids, x ? { first = 1 } : {}).first | merge(ids, {})[*].first | merge(ids, [{ first = 1 }]...).first",
    ],
    "computed-key": ["merge(ids, {})[x] | merge(open, { second = 1 })[x]"],
    "unknown-function": [
      "merge(open, { first = 1 }) | merge(open, { first = 1, second = 1 }) | keys(merge(o, { id = 1 }))",
      "merge(s, { a = 1 })[x]",
    ],
    no: [
      "merge(ids, { first = 1 }) | merge(ids, x, { first = 1 }).first | merge(open, { first = 1 }).first | merge(ids, x).second",
      "merge(s, { a = 1 }).a | keys(merge(ids, {})) | merge(ids, merge({ a = 1 }, { first = 1 })) | merge(ids, {})[*].second",
    ],
  }));

it("follows the subject through any other function", () => {
  expectVerdicts({
    yes: [
      'upper(s) | split(",", s)[0] | format(x, s) | jsonencode(ids) | decoded | f(s, ids).a | f(s) == null | upper(decoded)',
      "[for v in decoded : v] | f(ids[x], s).a",
    ],
    "computed-key": ["upper(ids[x]) | f(ids[x]).a"],
    "unknown-function": [
      "decoded.second | decoded[x] | decoded == null | length(decoded) | f(x, ids).a | f(decoded).a | concat(decoded, [])[0]",
      "[for v in decoded : v.a]",
    ],
    no: ["upper(x) | f(ids.second).a | concat(decoded, []) == null | toset(decoded) == null"],
  });
});

it("says which function hides the parts", () => {
  expect(tracesIn(flowOfText("f(ids).a")).map(({ doubt }) => doubt.detail)).toEqual([
    "It takes a part of what f gives. Selecting the part first would settle it.",
  ]);
});

it("follows the subject through a conversion to a type", () => {
  const named = objectOf(new Map([["name", string]]));
  const identified = objectOf(new Map([["id", string]]));
  const conversions = {
    whole: ["s", named],
    kept: ["items[0]", identified],
    dropped: ["items[0]", named],
    inner: ["{ a = items[0] }", objectOf(new Map([["a", named]]))],
    inList: ["items", listOf(named)],
    inMap: ["{ a = items[0] }", mapOf(named)],
    inSet: ["items", setOf(named)],
    ordered: ["list", listOf(string)],
    keyed: ["ids", mapOf(string)],
    unordered: ["list", setOf(string)],
    sized: ["filtered", listOf(string)],
    plain: ["s", bool],
  };
  const flows = Object.fromEntries(
    Object.entries(conversions).map(([name, [text, type]]) => [name, converted(flowOfText(text), type)]),
  );
  expectVerdicts(
    {
      yes: [
        "whole.name | whole == null | kept.id | ordered[1] | keyed.first | keyed[*].first | length(unordered) | length(sized) | plain",
      ],
      "computed-key": ["unordered[0]"],
      no: ["dropped | inner | inList | inMap | inSet | ordered[0] | (ordered[*])[0] | keyed.second | length(ordered)"],
    },
    flows,
  );
});

it.each([
  { text: "[s, s]", want: [2, 5] },
  { text: "upper(ids)", want: [7] },
  { text: "[for v in [s, s] : v]", want: [20] },
  { text: "[for v in [s, s, s] : v]", want: [23] },
  { text: "[for v in list : v]", want: [18] },
  { text: "f(s, ids).a", want: [3, 6] },
])("has one trace for the last reference on each way: $text", ({ text, want }) => {
  expect(tracesIn(flowOfText(text)).map(({ range }) => range.start.column)).toEqual(want);
});

describe("a member that a value is known to lack", () => {
  function missingIn(text) {
    const missing = [];
    const outputs = { ...record(["known"], () => unrelated), onMissing: (name) => missing.push(name) };
    tracesIn(flowOfText(text, { outputs }));
    return [...new Set(missing)];
  }

  it("is reported", () => {
    const texts = [
      'outputs.gone | outputs["gone"] | (outputs).gone | [outputs][*].gone | lookup(outputs, "gone") | upper(outputs.gone)',
      "one([outputs]).gone",
      "x ? outputs.gone : 1 | f(x) ? outputs.gone : 1 | outputs.gone && can(x) | format(x, x, outputs.gone)",
      'scan(x) && outputs.gone | cancel(x) && outputs.gone | lookup(x, "a", outputs.gone) | [for v in x : outputs.gone if x]',
    ].flatMap(expressionsIn);
    expect(texts.filter((text) => missingIn(text).join() !== "gone")).toEqual([]);
  });

  it("is not reported if the code allows for that", () => {
    const texts = [
      'outputs.known | outputs[x] | try(outputs.gone, 1) | can(outputs.gone) | lookup(outputs, "gone", 1) | { a = 1 }.gone',
      "can(x) ? outputs.gone : 1 | f(keys(x)) ? 1 : outputs.gone | contains(x, 1) && outputs.gone | (x ? outputs : x).gone",
      "[for v in x : outputs.gone if can(v)] | try([outputs]...).gone | coalesce(outputs).gone | try(outputs).gone",
    ].flatMap(expressionsIn);
    expect(texts.filter((text) => missingIn(text).length > 0)).toEqual([]);
  });
});

it("follows the subject through JSON syntax, where each string is a template", () => {
  const fromJson = (value) => flowOfText(JSON.stringify(value), {}, parseJsonExpression);
  const named = { json: fromJson({ a: [1, "${s}"], b: null }), keyed: fromJson({ "${s}": 1 }) };
  expectVerdicts({ yes: ["json | json.a[1] | keys(keyed)"], no: ["json.a[0] | json.b | keys(json)"] }, named);
});

it("knows whether a result is a list, which a splat does not wrap", () => {
  const named = {
    each: recordOf({ key: unrelated, value: subjectAt([]) }),
    twelfth: subjectAt(["12", "id"]),
    v2: subjectAt(["v2"]),
    second: subjectAt(["2nd"]),
    map: converted(flowOfText("ids"), mapOf(string)),
  };
  expectVerdicts(
    {
      yes: [
        'each[*].value | twelfth[*].id | v2[*].v2 | second[*]["2nd"] | map[*].first | flatten(flatten([items]))[*].id',
      ],
      "computed-key": ["zipmap(x, list)[*].a"],
      no: ["each[*].key | map[*].second"],
    },
    named,
  );
});

it("lets what filters a list decide the element that is taken from it", () =>
  expectVerdicts({
    yes: [
      "one(filtered) | one([for v in x : v if v.id == s]).name | max(filtered...) | merge([for v in x : v if s]...).a",
    ],
    no: [
      "one([for v in items : v if x]).name | merge([for v in items : v if x]...).name | one(items[*].name)",
      "concat([for v in items : [v.name]]...) | merge(values({ a = ids })...).second | one(keys(ids))",
    ],
  }));

it("ends at a value that contains itself", () => {
  const cycle = record(["self", "id"], (name) => (name === "self" ? cycle : subjectAt([])));
  expectVerdicts({ yes: ["cycle | cycle.self.id"] }, { cycle });
});

it("follows a value only once, however often it is used", () => {
  let calls = 0;
  const counted = record(["id"], () => {
    calls++;
    return subjectAt([]);
  });
  expectVerdicts({ yes: ["[counted.id, counted.id, counted.id]"] }, { counted });
  expect(calls).toBe(1);
});
