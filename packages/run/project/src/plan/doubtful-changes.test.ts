import { conceal, stringValue } from "@landform/cty";
import { expect, it } from "vitest";
import { placeOf } from "../../../../../tests/support/journal-notation.js";
import { stateWith } from "../../../../../tests/support/marks-notation.js";
import { loadText } from "../../../../language/config/src/testing/load-text.js";
import { doubtfulChanges } from "./doubtful-changes.js";

async function rootWith(child) {
  return (await loadText({ "main.tf": 'module "m" { source = "./m" }', "m/main.tf": child })).value.root;
}

const plainRoot = await rootWith('output "o" { value = 1 }');
const secretRoot = await rootWith('output "o" {\nvalue = 1\nsensitive = true\n}');
const changeOf = (text, before = stringValue("old")) => ({
  previousAddress: placeOf(text).address,
  change: { before },
});
const copy = (text) => changeOf(text, conceal(stringValue("old"), "var.key"));
const using = (...dependencies) => ({ dependencies });

/** Whether a change of `a.b` is doubtful. */
function isDoubtful({ objects, ...given }) {
  const { root, ...plan } = { root: plainRoot, changes: [changeOf("a.b"), changeOf("a.c")], drift: [], ...given };
  return doubtfulChanges({ previousRunState: stateWith({ "a.b": {}, ...objects }), ...plan }, root)(changeOf("a.b"));
}

it.each([
  ["holds a copy of a secret", { changes: [copy("a.b[0]")] }],
  ["depends on an object with a copy", { objects: { "a.b": using("a.c") }, changes: [copy("a.c")] }],
  ["depends on one that has drifted", { objects: { "a.b": using("a.c") }, drift: [copy("a.c")] }],
  ["depends on a remote state", { objects: { "a.b": using("data.terraform_remote_state.r") } }],
  [
    "depends on one through a deposed object",
    { objects: { "a.b": using("a.c"), "a.c/1": using("data.tfe_outputs.r") } },
  ],
  [
    "depends on a data source with a marked instance",
    {
      objects: {
        "a.b": using("module.m.data.a.d"),
        "module.m[0].data.a.d": {},
        "module.m[1].data.a.d[0]": {},
        "module.m[1].data.a.d[1]": { sensitive: ["key"] },
      },
    },
  ],
  ["is beside a module that is gone", { objects: { "module.gone.module.inner.a.c": {} } }],
  ["is beside a module with a sensitive output", { root: secretRoot }],
  ["has no configuration", { root: undefined }],
])("doubts the old values of an object that %s", (_, given) => {
  expect(isDoubtful(given)).toBe(true);
});

it.each([
  ["depends on nothing", { changes: [copy("a.c")] }],
  ["depends on a plain object", { objects: { "a.b": using("module.m.a.c"), "module.m.a.c": {} } }],
  ["depends on an object that is gone", { objects: { "a.b": using("a.c") } }],
  ["depends on a resource whose secret is marked", { objects: { "a.b": using("a.c"), "a.c": { sensitive: ["key"] } } }],
  ["depends on a plain data source", { objects: { "a.b": using("data.a.d"), "data.a.d": {}, "data.a.d[1]/1": {} } }],
])("trusts the old values of an object that %s", (_, given) => {
  expect(isDoubtful(given)).toBe(false);
});
