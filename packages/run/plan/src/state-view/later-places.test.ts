import { expect, it } from "vitest";
import { marksWith, stateWith } from "../../../../../tests/support/marks-notation.js";
import { noRecord, withVersion } from "../marks/marks-record.js";
import { codeEntry } from "../marks/version-marks.js";
import { HidingRules } from "./hiding-rules.js";
import { contentsOf } from "./read-state.js";
import { formatSteps } from "./value-parts.js";

const object = { key: "s3cr3t-1", copy: "x=s3cr3t-1", size: 1, login: [{ env: [{ key: "a", name: "b" }] }] };
const coded = (...names) => ({ code: [codeEntry("a.b", names)] });
const at = (serial) => ({ lineage: serial === 0 ? "" : "l", serial });

// The marks of serials 1 to 4. Only 2 is shown, and 4 is the current one.
it.each([
  { title: "the code of a later apply", marks: { 3: coded("key") }, want: "copy key" },
  { title: "a later concealed place", marks: { 3: { objects: { "a.b[0]": ["key"] } } }, want: "copy key" },
  { title: "nested blocks", marks: { 3: coded("login", "env", "key") }, want: "login[0].env[0].key" },
  { title: "any member", marks: { 3: coded("login", "*", "*", "key") }, want: "login[0].env[0].key" },
  { title: "a place that it lacks", marks: { 3: coded("login", "token") }, want: "" },
  { title: "another block", marks: { 3: { code: [codeEntry("a.c", ["key"])] } }, want: "" },
  { title: "a mark that had ended", marks: { 1: { ...coded("key"), objects: { "a.b[0]": ["key"] } } }, want: "" },
  { title: "code that its own apply knew", marks: { 2: coded("key"), 3: coded("key") }, want: "" },
  { title: "that code without a record", marks: { 2: { isComplete: false }, 3: coded("key") }, want: "copy key" },
  { title: "the current code, once it is gone", marks: { 4: coded("key") }, want: "copy key" },
  { title: "the current code, while it is there", marks: { 4: coded("key") }, today: { "a.b[0]": {} }, want: "" },
  {
    title: "a sensitive output",
    address: "output.o",
    marks: { 3: { code: [codeEntry("output.o", [])] } },
    want: "all",
  },
  { title: "a concealed output", address: "output.o", marks: { 3: { outputs: { o: [] } } }, want: "all" },
])("the secret places of an old version, with $title", ({ address = "a.b[0]", marks, today = {}, want }) => {
  const record = [1, 2, 3, 4].reduce(
    (each, serial) => withVersion(each, at(serial - 1), at(serial), marksWith(marks[serial])),
    noRecord,
  );
  const read = (serial, entries) =>
    contentsOf({ ...at(serial), terraformVersion: "1.11.4", state: stateWith(entries) }, record);
  const shown = read(2, { "a.b[0]": object, "output.o": { value: "v" } });
  const paths = new HidingRules([shown], read(4, today), { values: [] }).secretPaths(address);
  expect([...new Set(paths.map((steps) => formatSteps(steps) || "all"))].sort().join(" ")).toBe(want);
});
