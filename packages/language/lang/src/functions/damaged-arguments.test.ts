import { stringFromBytes, stringValue, withStrayBytesReplaced } from "@landform/cty";
import { expect, it } from "vitest";
import { sharedFunctions, tofuFunctions, upcomingFunctions, upcomingTofuFunctions } from "./function-list.js";
import { functionTable } from "./function-table.js";
import { evaluated, filesOf } from "./testing.js";

const files = filesOf({ "a.tftpl": "<${text}>" });
const options = { dialect: "tofu", isConsole: true, files };
const latin1 = (text) => stringFromBytes(Buffer.from(text, "latin1"));
const variables = { s: latin1("a\xfcb"), template: stringValue("<${text}>") };
/** The result, with `~` for the stray byte and `?` for one that is replaced but still damaged. */
const resultOf = (expression, given = variables) =>
  evaluated(expression, options, given).replaceAll("\\udcfc", "~").replaceAll("\\udc00", "?");

/** A call of each function that accepts a damaged string. Its result has no U+FFFD, which would pass for a whole string. */
const accepted = {
  "base64sha256(s)": '"bKaFZY4emUX5ZAZttUCF0hPe2c/FiYtvKZi8YYLM1sU="',
  "base64sha512(s)": '"BsY0FHVuRt5gqqLXYdDgJsWRmZulIIhLF0R0UWx7vYEhXNa920COPneIgUXFOXtbVaS8gkmFAUIOSBJkATPT+Q=="',
  "md5(s)": '"356ceda360264d92142cf14fe0aa2ca0"',
  "sha1(s)": '"8ada7ea338f49fcab8dc2ce75f4218dd0706c223"',
  "sha256(s)": '"6ca685658e1e9945f964066db54085d213ded9cfc5898b6f2998bc6182ccd6c5"',
  "sha512(s)":
    '"06c63414756e46de60aaa2d761d0e026c591999ba520884b174474516c7bbd81215cd6bddb408e3e77888145c5397b5b55a4bc82498501420e4812640133d3f9"',
  'uuidv5("dns", s)': '"ff9de432-f9ec-52ec-b5c8-0e42e0770bb9"',
  "chomp(s)": '"a~b"',
  'csvdecode("k\\n${s}")': 'tolist([{k = "a~b"}])',
  'endswith(s, "b")': "true",
  'format("%s %4v ${s}", s, s)': '"a~b  a~b a~b"',
  'formatlist("%s", [s])': 'tolist(["a~b"])',
  "indent(2, s)": '"a~b"',
  "join(s, [s, s])": '"a~ba~ba~b"',
  'jsondecode("{\\"${s}\\": \\"\\\\n${s}\\"}")': '{a\udc00b = "\\na?b"}',
  "lower(s)": '"a?b"',
  'regex("a.", s)': '"a~"',
  'regexall("[^a]", s)': 'tolist(["~", "b"])',
  'replace(s, "a", s)': '"a~b~b"',
  'replace(s, "/a(.)/", "$1-${s}")': '"~-a~bb"',
  "sort([s])": 'tolist(["a~b"])',
  'split("", s)': 'tolist(["a", "~", "b"])',
  'startswith(s, "a")': "true",
  'strcontains(s, "ü")': "false",
  "strrev(s)": '"b~a"',
  "substr(s, 1, 1)": '"~"',
  'templatefile("a.tftpl", { text = s })': '"<a~b>"',
  "templatestring(template, { text = s })": '"<a~b>"',
  "title(s)": '"A?b"',
  'trim(s, "a")': '"~b"',
  'trimprefix(s, "a")': '"~b"',
  "trimspace(s)": '"a~b"',
  'trimsuffix(s, "b")': '"a~"',
  "upper(s)": '"A?B"',
  "chunklist([s], 1)": 'tolist([tolist(["a~b"])])',
  "coalesce(s)": '"a~b"',
  "coalescelist([s])": '["a~b"]',
  "compact([s])": 'tolist(["a~b"])',
  "concat([s])": '["a~b"]',
  "contains([s], s)": "true",
  "distinct([s, s])": 'tolist(["a~b"])',
  "element([s], 0)": '"a~b"',
  "flatten([[s]])": '["a~b"]',
  "index([s], s)": "0",
  "keys({ (s) = 1 })": '["a~b"]',
  "length(s)": "3",
  'lookup({ k = s }, "k")': '"a~b"',
  "matchkeys([s], [s], [s])": 'tolist(["a~b"])',
  "merge({ k = s })": '{k = "a~b"}',
  "one([s])": '"a~b"',
  "reverse([s])": '["a~b"]',
  "setintersection([s])": 'toset(["a~b"])',
  "setproduct([s], [s])": 'tolist([["a~b", "a~b"]])',
  'setsubtract([s], ["a"])': 'toset(["a~b"])',
  "setunion([s])": 'toset(["a~b"])',
  "slice([s], 0, 1)": '["a~b"]',
  "transpose({ k = [s] })": 'tomap({a\udcfcb = tolist(["k"])})',
  "values({ k = s })": '["a~b"]',
  'zipmap(["k"], [s])': '{k = "a~b"}',
  "assumeequal(s, s)": '"a~b"',
  "assumelistlength([s], 1, 1)": 'tolist(["a~b"])',
  "assumelistlengthmax([s], 1)": 'tolist(["a~b"])',
  "assumelistlengthmin([s], 1)": 'tolist(["a~b"])',
  "assumemaplength({ k = s }, 1, 1)": 'tomap({k = "a~b"})',
  "assumemaplengthmax({ k = s }, 1)": 'tomap({k = "a~b"})',
  "assumemaplengthmin({ k = s }, 1)": 'tomap({k = "a~b"})',
  "assumenotnull(s)": '"a~b"',
  "assumesetlength([s], 1, 1)": 'toset(["a~b"])',
  "assumesetlengthmax([s], 1)": 'toset(["a~b"])',
  "assumesetlengthmin([s], 1)": 'toset(["a~b"])',
  'assumestringprefix(s, "a")': '"a~b"',
  "can(s)": "true",
  "convert(s, string)": '"a~b"',
  "ephemeralasnull(s)": '"a~b"',
  "issensitive(s)": "false",
  "nonsensitive(sensitive(s))": '"a~b"',
  "sensitive(s)": 'sensitive("a~b")',
  "tobool(s)": expect.stringMatching(/^! .*bool/),
  "tolist([s])": 'tolist(["a~b"])',
  "tomap({ k = s })": 'tomap({k = "a~b"})',
  "tonumber(s)": expect.stringMatching(/^! .*number/),
  "toset([s])": 'toset(["a~b"])',
  "tostring(s)": '"a~b"',
  "try(s, 1)": '"a~b"',
  "type(s)": "type(capsule)",
};

it.each(Object.entries(accepted))("%s keeps the damage", (expression, want) => {
  expect(resultOf(expression)).toEqual(want);
});

const names = Object.keys({ ...sharedFunctions, ...tofuFunctions, ...upcomingFunctions, ...upcomingTofuFunctions });
const table = functionTable({ ...options, baseDirectory: "." });
const hasCase = (name) => Object.keys(accepted).some((call) => call.startsWith(`${name}(`));
const parametersOf = ({ parameters, variadic }) => [...parameters, ...(variadic ? [variadic] : [])];
const damagedArguments = { string: "s", dynamic: "s", list: "[s]" };

it.each(names.filter((name) => !hasCase(name)))("%s has no case above, so it refuses a damaged string", (name) => {
  const fn = table.get(name);
  expect(fn.allowDamaged).toBeUndefined();
  const args = parametersOf(fn).map(({ type }) => damagedArguments[type.kind] ?? "1");
  // The others take no string, which the conversion of their arguments reports.
  const takesText = args.some((each) => each !== "1") && !["alltrue", "anytrue"].includes(name);
  expect(resultOf(`try(${name}(${args.join(", ")}), "")`).includes("not UTF-8")).toBe(takesText);
});

it.each(['format("%q", s)', 'format("%#v", s)', 'format("%v", [s])', 'formatlist("%q", [s])', "templatestring(s, {})"])(
  "%s would replace the bytes, so it is refused",
  (call) => {
    for (const dialect of ["terraform", "tofu"])
      expect(evaluated(`try(${call}, "")`, { dialect }, variables)).toMatch(/^! .*is not valid UTF-8/);
  },
);

const binary = stringFromBytes(Buffer.from("504b0304fffe8041e2825af09f9865cc81eda080c0af656e64e2", "hex"));

// The first digest is that of the real Terraform 1.15.5, and the second that of OpenTofu 1.11.5.
it.each([
  ["s", "9d5f9e62ed4a20b0a506b0399ed99dcf", "b9c0eea547c8c2e93ae3fa90db841621"],
  ['format("%s", s)', "9d5f9e62ed4a20b0a506b0399ed99dcf", "b9c0eea547c8c2e93ae3fa90db841621"],
  ["title(s)", "b9c0eea547c8c2e93ae3fa90db841621", "b9c0eea547c8c2e93ae3fa90db841621"],
  ["upper(s)", "22f2d23bd5331599ed11ac2c1dc08a42", "22f2d23bd5331599ed11ac2c1dc08a42"],
  ['replace(s, "/A/", "b")', "11c0a1dcc35c0954820c96d42d949b01", "1f198bec81caa0bd57903de923db713c"],
  ['join("-", split("", s))', "b609768d59f710a7090e7f6ad57bcc81", "2df260592f6f310768f68ad973ccedf8"],
  [
    String.raw`jsondecode(format("\"%s\"", replace(s, "\u0003\u0004", "")))`,
    "836a0dc455edf78181a91da786e09bfd",
    "836a0dc455edf78181a91da786e09bfd",
  ],
])("the digest of %s is that of the references", (text, ...digests) => {
  const results = [binary, withStrayBytesReplaced(binary)].map((s) => resultOf(`md5(${text})`, { s }));
  expect(results).toEqual(digests.map((digest) => `"${digest}"`));
});
