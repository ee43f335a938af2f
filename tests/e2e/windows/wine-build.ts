// Node 26 crashes under wine 8, so the tests there run an older Node on a changed copy of the build. None of this ships.
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { buildSync, transformSync } from "esbuild";

const target = "node22";

/** Copy the package from `repository` to `copy`. Its bundles get older syntax, and core-js replaces the check of Node's version. */
export function writeWineBuild(repository: string, copy: string): void {
  const inCopy = (...names: string[]) => path.join(copy, ...names);
  const bundles = readdirSync(path.join(repository, "dist")).filter((name) => name.endsWith(".cjs"));
  for (const name of ["package.json", "bin", "dist/lib", ...bundles.map((bundle) => `dist/${bundle}`)])
    cpSync(path.join(repository, name), inCopy(name), { recursive: true });

  // The library already has old syntax.
  for (const bundle of bundles) {
    const code = readFileSync(inCopy("dist", bundle), "utf8");
    if (hasNewSyntax(code)) writeFileSync(inCopy("dist", bundle), transformSync(code, { target }).code);
  }

  buildSync({
    stdin: { contents: 'require("core-js/es");', resolveDir: repository },
    outfile: inCopy("bin", "check-node.js"),
    bundle: true,
    platform: "node",
  });
  writeFileSync(inCopy("dist", "lib", "check-node.js"), 'import "../../bin/check-node.js";\n');
}

/** Finds `using` and the modifiers of regular expressions. Compiling every bundle would take much longer. */
function hasNewSyntax(code: string): boolean {
  return /\busing [\w$]+ ?(?:=|of )|\(\?[ims-]+:/.test(code);
}
