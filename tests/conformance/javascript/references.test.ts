// @module-tag release
// JavaScript is the oracle: a program gives for references what it gives for their values, or is refused at its line.

import process from "node:process";
import { isDeepStrictEqual } from "node:util";
import { describe, expect, it } from "vitest";
import { plainResult, resultOfReferences } from "./compare.js";
import { generate } from "./generate.js";

const values = { s: "prod", u: 'a"<b>/', n: 80, b: false, list: ["b", "a"], o: { a: "x", size: null }, maybe: null };

describe.each(["resource", "typed"])("with %s values", (source) => {
  it.each([
    "`${s}:${n}/${b}`",
    '"a-" + s + n',
    '[s, n].join("/")',
    'path.join("a", s, u, "..", "c")',
    "JSON.stringify({ u, n, list, o, text: `${u}!`, [u]: maybe })",
    "JSON.stringify({ m: JSON.stringify({ n, list, u }) })",
    "JSON.stringify({ s, n }, null, 2)",
    "JSON.stringify({ a: [{ list, o }, o], list, maybe, u }, null, 2)",
    "[JSON.stringify(list, null, '\\t'), JSON.stringify({ m: JSON.stringify([o], null, 1) })]",
    "JSON.parse(JSON.stringify({ list, s }, null, 2))",
    "JSON.parse(JSON.stringify({ n, text: `${u}!` }))",
    "({ [s]: 1 })[s]",
    'maybe ?? "fallback"',
    "s ?? o.missing",
    "[s !== undefined, s === s, `app-${s}` === `db-${s}`, `app-${s}`.startsWith('app')]",
    "[s, false, u].filter(Boolean)",
    "[...new Set([s, u])]",
    "`  ${s}\\n`.trim().toUpperCase()",
    '"{a} {b}".replace("{a}", s).replace("{b}", `${u}`)',
    "`a\\n${s}`.split('\\n').map((line) => `  ${line}`)",
    "[list.length, list.join('+'), s.toUpperCase()]",
    "Object.entries({ b: s, a: `${n}` }).sort().map(([k, v]) => `${k}=${v}`)",
    "Array.isArray(s) ? s : [s]",
    "_.merge({ tags: { a: 1 } }, { tags: { b: s }, text: `${u}!` })",
    "_.mapValues({ a: s }, (value) => `<${value}>`)",
    "YAML.stringify({ name: `${u}`, port: `${n}` })",
    "[String(new YAML.Document({ s })), `${new YAML.Document({ u })}`]",
    "`${{ toString: () => s }}`",
    "new (class extends Error { constructor(text) { super(`bad ${text}`); } })(s).message",
    "((A) => [new A([[s, 1]]).get(s), Object.getPrototypeOf(A) === Map, A.name])(class extends Map {})",
    "Reflect.construct(class { constructor(a) { this.a = a; } }, [s]).a",
    "[Buffer.from(`#!/bin/sh ${u}`).toString('base64'), Buffer.from(Buffer.from(s).toString('hex'), 'hex').toString()]",
    "createHash('sha256').update('a').update(Buffer.from(`${n}`)).update(s).digest('hex').slice(0, 8)",
    "((h) => (h.update('a'), h.update(u), h.update('b'), h.digest().toString('base64')))(createHash('md5'))",
    "[createHash('md5').update('a').digest('hex'), Buffer.from([104, 105]).toString(), s]",
    "new WeakMap().has(`${s}`)",
    "((d) => (d.setIn(['a', 'b'], `${s}`), d.set('c', s), `${d}`))(YAML.parseDocument('a:\\n  b: !Sub x # keep'))",
    "((h) => [s ?? h.made, h.n])({ n: 0, get made() { return ++this.n; } })",
    "((h) => maybe ?? h.name)({ a: 'x', get name() { return `${this.a}!`; } })",
    "((r) => ((r.lastIndex = 3), [s.replace(r, 'Z'), r.lastIndex]))(/o/g)",
    "((n) => [s ?? `${{ toString: () => ++n }}`, n])(0)",
  ])("gives the value of %s", async (code) => {
    expect(await resultOfReferences(code, values, source)).toEqual({ value: plainResult(code, values) });
  });

  it.each([
    ["b ? 1 : 0", "condition"],
    ["maybe ? 1 : 0", "condition"],
    ["Buffer.from(`${s}`).length", "read the bytes"],
    ["[...Buffer.from(s)]", "read the bytes"],
    ["createHash('md5').update(s).copy().digest('hex')", "Digest already called"],
    ["((d) => (d.set('b', s), `${d}`))(YAML.parseDocument('b: !Sub x # keep'))", "another result"],
    ["((d) => (d.setIn([`${s}`, 'cpu'], 4), `${d}`))(YAML.parseDocument('prod: { cpu: 1 }'))", "another result"],
    ["((d) => (maybe ?? d) === d)({})", "compare"],
    ["((n) => (maybe?.slice(++n), n))(0)", "is null"],
    ["maybe?.toUpperCase() ?? 'none'", "is null"],
    ["`${maybe ?? 1e21}`", "is null"],
    ['`${s}` === "prod"', "compare"],
    ['["prod"].includes(s)', "compare"],
    ["n + 1", "calculate"],
    ["({ prod: 3 })?.[`${s}`] ?? 1", "look"],
    ["`${s}`.length", "measure"],
    ["(() => { try { return n * 2; } catch { return 0; } })()", "calculate"],
    ["(() => { try { decodeURIComponent(`${s}%`); return 1; } catch { return 0; } })()", "URI malformed"],
    ["maybe?.trim() !== undefined", "is null"],
    ["typeof s.trim === 'function'", "not for a method"],
    ["list.join instanceof Function", "not for a method"],
    ["_.sortBy(list)", "list or spread"],
    ["maybe === null", "is null"],
    ["`${maybe}`", "null"],
    ["(({ size = 20 }) => size)(o)", "does not replace null"],
    ["new Set([s, 'prod']).size", "are equal"],
    ["_.includes(['prod'], s)", "another result"],
    ["typeof list.slice(1)", "list"],
    ["_.partial(_.eq, s)('prod')", "keeps it"],
    ["new (class extends RegExp {})(`^${s}$`).test('prod')", "pass a string that holds it"],
    ["new (class extends Date { constructor(t) { super(t); } })(`${n}`).getTime()", "pass a string that holds it"],
    ["_.isEqual({ [Symbol.for('a')]: 1, s }, { [Symbol.for('a')]: 1, s: 'prod' })", "another result"],
    ["Object.hasOwn(_.groupBy([s]), 'prod')", "are equal"],
    ["[[[[[Number.NaN]]]]]", "found NaN"],
    ["_.result({ s }, 's')", "inside of a template string"],
    ["(_.templateSettings.variable = s)", "store it"],
    ["o.missing ?? 1", "compute"],
    ["maybe?.length", "compute"],
    ["list[5] ?? 1", "compute"],
    ["({ prod: 1, [s]: 2 })", "compute"],
    ["_.merge({}, { prod: n, [s]: undefined })", "compute"],
  ])("refuses %s", async (code, reason) => {
    expect(await resultOfReferences(code, values, source)).toEqual({
      refusal: expect.stringContaining(reason),
      line: 4,
    });
  });
});

it.each([
  "s ? 1 : 0",
  "s || 'default'",
  "({ ...(s && { key: s }) })",
  "(() => { if (!s) throw new Error('required'); return list ? 1 : 0; })()",
  "(maybe ?? s) ? 1 : 0",
])("takes a resource's attribute for true in %s, and refuses a variable", async (code) => {
  expect(await resultOfReferences(code, values, "resource")).toEqual({ value: plainResult(code, values) });
  expect(await resultOfReferences(code, values, "typed")).toMatchObject({ line: 4 });
});

it("leaves the meaning of other code alone", async () => {
  const code = `(() => {
    const o = { n: 1, get() { return this.n; } }, k = "n", log = [];
    o[k]++; o[k] += 1; o.m ??= 2; o.m &&= 3; [o.a, o.b = 2] = [1]; ({ c: o.c } = { c: 3 }); delete o.a; delete o.no?.x;
    for (o.d of [4]);
    for (const [a, { b = a } = {}] of [[1], [2, { b: 5 }]]) log.push(b);
    class A { #p = 1; #m() { return this.#p++; } m() { this.#p += 2; return this.#m(); } }
    class B extends A { m() { return super.m?.() + super.m(); } static has(x) { return typeof x === "object"; } }
    out: switch (k) { case "x": log.push(0); default: log.push(1); case "y": log.push(2); break out; }
    try { null.x; } catch ({ name }) { log.push(name); }
    const f = ([a, ...r], { z = a, ...rest } = {}, last = z) => [a, r, z, rest, last];
    return [{ ...o, get: 0 }, o.get(), o.get?.(), o.no?.(), o.no?.[k][k], log, new B().m(), B.has(o), f([1, 2], { y: 1 }), f.length,
      typeof undeclared, String.raw\`\${k}\\n\`, [3, 10, 2].sort(), [1, [2]].flat().map(String), Math.max.apply(null, [1, 2]), [1] == 1];
  })()`;
  expect(await resultOfReferences(code, values, "typed")).toEqual({ value: plainResult(code, values) });
});

const first = Number(process.env.LANDFORM_SEED ?? 0);
const count = Number(process.env.LANDFORM_CASES ?? 20);

it(`gives no other value in ${count} generated programs`, { timeout: 3_600_000 }, async () => {
  const wrong = [];
  let equal = 0;
  for (let seed = first, done = 0; done < count; seed++) {
    const { code, values: given, source } = generate(seed);
    const want = plainResult(code, given);
    if (want === undefined || !/\b(?:s|u|n|b|list|o|maybe)\b/.test(code)) continue;
    done++;
    const got = await resultOfReferences(code, given, source);
    if (isDeepStrictEqual(got, { value: want })) equal++;
    else if (got.line !== 4) wrong.push({ seed, code, given, source, want, got });
  }
  console.info(`${equal} equal, ${count - equal - wrong.length} refused`);
  expect(wrong).toEqual([]);
  // Refusing everything would pass too.
  expect(equal).toBeGreaterThan(count / 4);
});
