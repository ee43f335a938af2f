import { createLoader } from "@landform/typescript";
import { expect, it } from "vitest";
import * as config from "../api/index.js";
import { operandChecks } from "./operand-checks.js";

async function run(code: string) {
  const loader = await createLoader({ modules: { "landform/config": async () => config }, operandChecks });
  const source = Buffer.from(`import { ref } from "landform/config"; const a = ref("var.a");\n${code}`);
  return loader.load("main.tf.ts", { what: "It", timeoutMs: 60_000, source });
}

it.each([
  ["if (a) {}", "use it as a condition"],
  ["a.on ? 1 : 0;", "use it as a condition"],
  ["!a;", "use it as a condition"],
  ["a || 'default';", "use it as a condition"],
  ["if (true && a) {}", "use it as a condition"],
  ["while (a) break;", "use it as a condition"],
  ["a === 'prod';", "compare it"],
  ["1 != a;", "compare it"],
  ["switch (a) { case 'prod': }", "compare it"],
  ["a + 1;", "calculate with it"],
  ["a + a;", "calculate with it"],
  ["let total = 0; total += a;", "calculate with it"],
  ["const sizes = { prod: 3 }; sizes[a] ?? 1;", "look it up"],
  ["const size = { value: ({ prod: 3 } as any)[`${a}`]! };", "look it up"],
  ["`v${Promise.resolve(1)}`;", "Await it first"],
  ["'v' + Promise.resolve(1);", "Await it first"],
])("rejects %s", async (code, message) => {
  expect((await run(code)).diagnostics).toMatchObject([
    { detail: expect.stringContaining(message), subject: { start: { line: 2 } } },
  ]);
});

it.each([
  ["export default [a !== undefined, a == null, a === a, (a ?? 1) === a];", [true, false, true, true]],
  ["export default [ref('aws_vpc.main') ? 1 : 0, !ref('module.m')];", [1, false]],
  ["export default ['x' + a === `x${a}`, { [a]: 1 }[a], typeof a[a]];", [true, 1, "function"]],
  ["enum E { A = 1 + 1, B } type T = `a${string}`; export default [E.B, E[2]];", [3, "A"]],
  [
    `const o: any = { n: 1, get() { return this.n; } }, n = "n";
     o[n]++; o[n]! += 1; (o[n] as number)++; [o["a"], o["b"] = 2] = [1]; ({ c: o["c"] } = { c: 3 }); delete o["a"];
     for (o["d"] of [4]);
     export default [o["get"](), o["get"]!(), o["get"]?.(), o.none?.[n][n], o.a, o.b, o.c, o.d];`,
    [4, 4, 4, undefined, undefined, 2, 3, 4],
  ],
  ["export let n = 1; n += (await 2) + 3; for (;;) break; export default [n, String.raw`${n}\\n`];", [6, "6\\n"]],
])("keeps the meaning of %s", async (code, want) => {
  expect(await run(code)).toMatchObject({ value: { default: want }, diagnostics: [] });
});
