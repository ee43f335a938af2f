// Another hash would redeploy every function after an upgrade. These are the ones that release 0.11.0 computes.
import path from "node:path";
import { expect, it } from "vitest";
import { head, link } from "../../support/bundles.js";
import { sandbox } from "../../support/sandbox.js";

/** A newer target would keep `using` in the output. */
const handler = `
import { word } from "./word.cjs";
enum Kind { Plain = "plain" }
class Lease { kind = Kind.Plain; [Symbol.dispose]() {} }
export async function handler() {
  using lease = new Lease();
  return word + lease.kind;
}
`;

it.each([
  { minify: false, want: "d4240c80da9cabe5d30beca7b4a87ab2519a735f98acecdb48c3c43ee730f007" },
  // This one also depends on the project's own esbuild. If ours changes it, compute it again with 0.11.0.
  { minify: true, want: "a027663318dbac824b20dc884d19436604b9826041c53850cb0564f61d701ee9" },
])("keeps the hash of a function, with minify: $minify", async ({ minify, want }) => {
  const box = sandbox({
    "handler.ts": handler,
    "word.cjs": 'exports.word = "ok";\n',
    "main.tf.ts": `${head}output("hash", (await bundle("handler.ts", { minify: ${minify} })).sha256);`,
  });
  link(box, { "node_modules/esbuild": path.resolve(import.meta.dirname, "../../../node_modules/esbuild") });
  expect((await box.run(["plan", "-no-color"])).stdout).toContain(`hash = "${want}"`);
});
