// @module-tag long
// The engine has no undefined, Map or Set. A program that asks about those in a result of compute gets JavaScript's answer, or is refused.
import { open } from "landform";
import { expect, it } from "vitest";

const head = `import { compute, map, output, resource, variable, when } from "landform/config";
const late = resource("terraform_data", "late", { input: "x" }).output, list = variable("list", { default: ["a"] });
const of = (value) => compute(late, () => value);`;

async function valueOfProgram(expression: string) {
  const project = await open({ files: { "main.tf.ts": `${head}\noutput("o", ${expression});` } });
  return (await project.apply().finally(() => project.close())).outputs.o;
}

it.each([
  ['of("a") !== undefined', true],
  ["of(null) === undefined", false],
  ["of({ a: [1] }).a[0] === undefined", false],
  ["of({ a: new Set([1]) }).a", [1]],
  ["of([1]) instanceof Set", false],
  ["of({ x: { a: 1 } })[late].a", 1],
  ["map(list, (item) => compute(item, (real) => ({ real })).real)", ["a"]],
])("gives the value of %s", async (expression, want) => {
  expect(await valueOfProgram(expression)).toEqual(want);
});

it.each([
  ["of(undefined) === undefined", "is undefined"],
  ['typeof compute(late, async () => {}) === "undefined"', "is undefined"],
  ["[of([undefined])[0]].includes(undefined)", "is undefined"],
  ["(({ a = 1 }) => a)(of({ a: undefined }))", /./],
  ["map(list, (item) => compute(item, () => {}) === undefined)", "is undefined"],
  ["((r) => when(true, r === undefined, r))(of(undefined))", "is undefined"],
  ["of(new Set([1])) instanceof Set", "Map or a Set"],
  ["of(new Set([1])).length", "Map or a Set"],
  ['of({ a: new Map([["size", 7]]) }).a.size', "Map or a Set"],
])("refuses %s", async (expression, reason) => {
  await expect(valueOfProgram(expression)).rejects.toThrow(reason);
});

it.each([
  ["compute", "true", "false"],
  ["compute", "1", "2"],
  ["known", '["a"]', '["a","b"]'],
  ["known", '{ a: "b" }', '{x="y"}'],
])("refuses text for %s of a variable without a type whose default is %s", async (name, usual, text) => {
  const code = `import { compute, known, output, variable } from "landform/config";
    output("o", ${name}(variable("a", { default: ${usual} })${name === "compute" ? ", (real) => real" : ""}));`;
  const planned = open({ files: { "main.tf.ts": code }, env: { TF_VAR_a: text } }).then((project) =>
    project.plan().finally(() => project.close()),
  );
  await expect(planned).rejects.toThrow("has no type");
});
