// Seeded JavaScript expressions over a few values, which a program has either as they are or as references.

/** `#S`, `#N`, `#B`, `#L`, `#O` and `#X` stand for a string, number, boolean, list, object and anything. */
const forms = {
  S: [
    ...[
      "`${#S}-${#X}`",
      "`${#X}`",
      "`pre ${#S} post`",
      "(#S + #S)",
      "(#S + #N)",
      '("" + #X)',
      "String(#X)",
      "#N.toString()",
    ],
    ...[
      "toUpperCase()",
      "toLowerCase()",
      "trim()",
      "trimEnd()",
      "slice(1)",
      "slice(0, #N)",
      "substring(1, 3)",
      "charAt(0)",
      "at(-1)",
      "padStart(8, #S)",
      "padEnd(#N)",
      "repeat(2)",
      "concat(#S, #X)",
      "normalize()",
    ].map((call) => `#S.${call}`),
    ...[
      '#S.replace("a", #S)',
      "#S.replaceAll(#S, #S)",
      "#S.replace(/[a-z]/g, (c) => c + c)",
      '"<x>".replace(/x/, () => #S)',
      "#S[0]",
      "#N.toFixed(1)",
      "#N.toString(16)",
    ],
    ...[
      "#L.join()",
      "#L.join(#S)",
      "#L[0]",
      "#L.toString()",
      "#L.reduce((all, x) => all + x, '')",
      "typeof #X",
      "(#B ? #S : #S)",
      "(#X ?? #S)",
      "(#S || #S)",
      "(#S && #S)",
    ],
    ...[
      "JSON.stringify(#X)",
      "JSON.stringify({ k: #X })",
      "JSON.stringify([#X, #S], null, 2)",
      "JSON.stringify({ [#S]: 1 })",
      "JSON.stringify(#O, (k, v) => (typeof v === 'number' ? v * 2 : v))",
    ],
    ...[
      "path.join(#S, #S)",
      "path.posix.join('/srv', #S, 'x')",
      "path.basename(#S)",
      "path.extname(#S)",
      "path.normalize(#S)",
      "path.parse(#S).name",
    ],
    ...[
      "Buffer.from(#S).toString('base64')",
      "createHash('md5').update(#S).digest('hex')",
      "encodeURIComponent(#S)",
      "new URLSearchParams({ q: #S }).toString()",
      "String.raw`a${#S}`",
      "new Error(#S).message",
    ],
    ...[
      "_.camelCase(#S)",
      "_.trim(#S)",
      "_.join(#L, '+')",
      "_.toString(#X)",
      "_.template('a<%= x %>')({ x: #S })",
      "YAML.stringify(#O)",
      "YAML.stringify({ a: `x-${#S}` })",
    ],
    ...[
      "(() => { let s = ''; for (const x of #L) s += x; return s; })()",
      "(() => { let s = ''; for (const k in #O) s += k; return s; })()",
      "(() => { const o = { s: #S }; o.s += #X; return o.s; })()",
    ],
    ...[
      "(() => { switch (#S) { case 'prod': return 'p'; case #S: return 'same'; default: return 'd'; } })()",
      "(() => { try { return #S.toUpperCase() + #N * 2; } catch { return 'caught'; } })()",
    ],
    ...[
      "`${new (class { #v; constructor(v) { this.#v = v; } toString() { return `(${this.#v})`; } })(#S)}`",
      "btoa({ toString: () => `${#S}` })",
    ],
  ],
  N: [
    ...[
      "(#N + #N)",
      "(#N * 2)",
      "(#N - #S)",
      "(#N % 2)",
      "-#N",
      "+#S",
      "(#N | 0)",
      "Number(#X)",
      "parseInt(#S)",
      "Math.max(#N, #N)",
      "Math.abs(#N)",
    ],
    ...[
      "#S.length",
      "#L.length",
      "#S.indexOf(#S)",
      "#L.indexOf(#S)",
      "#S.charCodeAt(0)",
      "#S.localeCompare(#S)",
      "Object.keys(#O).length",
      "new Set(#L).size",
      "Buffer.byteLength(#S)",
    ],
    ...[
      "(({ length }) => length)(#S)",
      "(() => { let n = #N; n++; return n; })()",
      "(() => { const o = { n: #N }; o.n *= 2; return o.n; })()",
      "_.size(#X)",
      "_.sum([#N, #N])",
      "#L.findIndex((x) => x === #S)",
    ],
  ],
  B: [
    ...[
      "(#X === #X)",
      "(#S !== #S)",
      "(#X == #X)",
      "(#X != null)",
      "(#X === null)",
      "(#X !== undefined)",
      "(#S < #S)",
      "(#N >= #N)",
      "!#X",
      "!!#X",
      "Boolean(#X)",
      "Object.is(#X, #X)",
    ],
    ...[
      "#S.startsWith(#S)",
      "#S.endsWith(#S)",
      "#S.includes(#S)",
      "/^pr/.test(#S)",
      "new RegExp(#S).test('prod')",
      "#L.includes(#S)",
      "#L.some((x) => x)",
      "#L.every((x) => x !== #S)",
    ],
    ...[
      "Array.isArray(#X)",
      "(#X instanceof Object)",
      "(typeof #X === 'string')",
      "(typeof #X === 'object')",
      "(typeof #X !== 'function')",
      "Number.isInteger(#X)",
      "isNaN(#X)",
    ],
    ...[
      "(#S in #O)",
      "Object.hasOwn(#O, #S)",
      "new Set(#L).has(#S)",
      "new Map([[#S, 1]]).has(#S)",
      "path.isAbsolute(#S)",
      "_.isEmpty(#X)",
      "_.isEqual(#X, #X)",
      "_.includes(#L, #S)",
      "_.isString(#X)",
      "_.has(#O, #S)",
    ],
  ],
  L: [
    ...[
      "[#S, #S]",
      "[#S, #S, #S]",
      "[...#L, #S]",
      "[...#S]",
      "#S.split('-')",
      "#S.split('')",
      "`a\\n${#S}\\nb`.split('\\n')",
      "#S.match(/\\w/g)",
      "Array.from(#L)",
      "Array.from({ length: #N }, () => #S)",
    ],
    ...[
      "map((x) => `<${x}>`)",
      "map(String)",
      "map(encodeURIComponent)",
      "filter(Boolean)",
      "filter((x) => x !== #S)",
      "slice(1)",
      "concat(#X)",
      "toSorted()",
      "toSorted((a, b) => (a < b ? -1 : 1))",
      "toReversed()",
      "flatMap((x) => [x, #S])",
      "flatMap(() => #X)",
      "with(0, #S)",
    ].map((call) => `#L.${call}`),
    ...[
      "[#X, #L].flat()",
      "[...new Set(#L)]",
      "Object.keys(#O)",
      "Object.values(#O)",
      "Object.entries(#O).map(([k, v]) => `${k}=${v}`)",
      "[...new Map([[#S, #S], [#S, #S]]).values()]",
      "[...(function* () { yield* #L; })()]",
    ],
    ...[
      "_.uniq(#L)",
      "_.compact([#X, #X])",
      "_.sortBy(#L)",
      "_.map(#L, (x) => `${x}!`)",
      "_.filter(#L, () => #X)",
      "_.flatten([#X, #L])",
      "_.castArray(#X)",
      "_.difference(#L, #L)",
      "_(#L).uniq().value()",
      "_.keys(#O)",
    ],
  ],
  O: [
    ...[
      "({ a: #X, b: #X })",
      "({ prod: #X, [#S]: #X })",
      "({ [#S]: 1, [#S]: 2 })",
      "({ ...#O, a: #X })",
      "Object.assign({}, #O, #O)",
      "Object.fromEntries([[#S, #X]])",
      "Object.freeze({ a: #X })",
    ],
    ...[
      "JSON.parse(JSON.stringify({ a: #X }))",
      'JSON.parse(`{"a":"${#S}"}`)',
      "structuredClone({ a: #X })",
      "(({ a, ...rest }) => rest)(#O)",
      "(() => { const o = {}; o[#S] ??= #X; o[#S] ||= 1; return o; })()",
      "(() => { const o = { prod: 1, dev: 2 }; delete o[#S]; return o; })()",
    ],
    ...[
      "_.merge({}, #O, #O)",
      "_.mapValues(#O, (v) => [v, #S])",
      "_.pick(#O, [#S])",
      "_.omitBy(#O, _.isNil)",
      "_.cloneDeep(#O)",
      "_.groupBy(#L)",
      "_.defaults({ a: #X }, { a: 1 })",
      "_.set({}, #S, #X)",
      "YAML.parse(`a: ${#S}`)",
    ],
  ],
  X: [
    "#O.a",
    "#O[#S]",
    "#O?.size",
    "#X?.[0]",
    "#L.find((x) => x === #S)",
    "#L.at(#N)",
    "(([first]) => first)(#X)",
    "(({ size = 20 }) => size)(#O)",
    "((x = 5) => x)(#X)",
    "new Map([['prod', 3]]).get(#S)",
    "_.get(#O, #S, 'none')",
    "(#X ?? #X)",
    "(#X || #X)",
    "JSON.parse(#S)",
  ],
};

const texts = ["prod", "dev", "", "a-b", "a/../b/", " pad ", "10", "true", 'q"\\<&>', "l1\nl2", "$&", "é.TXT", "a"];
const literals = {
  S: texts,
  N: [0, 1, 2, -3, 2.5],
  B: [true, false],
  L: [[], ["prod"], ["b", "a", "b"]],
  O: [{ a: "x" }, { prod: 1, size: 2 }],
};

export const parameters = {
  s: "string",
  u: "string",
  n: "number",
  b: "bool",
  list: "list(string)",
  o: "any",
  maybe: "string",
};
const namesByKind = { S: ["s", "s", "u"], N: ["n"], B: ["b"], L: ["list"], O: ["o"] };

export function randomSource(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    const mixed = Math.imul(state ^ (state >>> 15), state | 1);
    const next = mixed ^ (mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61));
    return ((next ^ (next >>> 14)) >>> 0) / 2 ** 32;
  };
}

export function generate(seed: number) {
  const random = randomSource(seed);
  const pick = (items) => items[Math.floor(random() * items.length)];
  const expression = (wanted, depth) => {
    if (wanted === "X" && random() < 0.1) return pick(["maybe", "maybe", "null", "undefined"]);
    const kind = wanted === "X" ? pick(depth > 0 ? "SSNBLOX" : "SSNBLO") : wanted;
    if (depth > 0 || (depth === 0 && "LO".includes(kind) && random() < 0.6)) {
      const form = pick(depth > 0 ? forms[kind] : forms[kind].slice(0, 2));
      return `(${form.replaceAll(/#([SNBLOX])\b/g, (_, inner) => expression(inner, depth > 0 ? Math.floor(random() * depth) : -1))})`;
    }
    if (kind === "S" && random() < 0.3) return pick(["`${s}`", "`app-${s}`", "`${u}.txt`"]);
    return random() < 0.55 ? pick(namesByKind[kind]) : `(${JSON.stringify(pick(literals[kind]))})`;
  };
  const values = {
    s: random() < 0.4 ? "prod" : pick(texts),
    u: random() < 0.3 ? "prod" : pick(texts),
    n: pick([...literals.N, 1e-7]),
    b: random() < 0.5,
    list: pick(literals.L),
    o: pick(literals.O),
    maybe: pick([null, "set"]),
  };
  return {
    code: expression("X", 1 + Math.floor(random() * 3)),
    values,
    source: pick(["typed", "untyped", "resource"]),
  };
}
