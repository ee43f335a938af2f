// Some runtimes cannot `require` an ES module. TypeScript that is loaded so becomes CommonJS, with all that it imports.
import { installedIn, isTypeScript, resolve } from "./resolve.js";
import { ancestorsOf } from "./syntax.js";
import type { Trace } from "./trace.js";

/** The files to compile to CommonJS. One that cannot be stays an ES module. */
export async function requiredModules(trace: Trace): Promise<ReadonlySet<string>> {
  const required = [...trace.modules.values()]
    .flatMap(({ links }) => links.filter(({ way, onlyResolves }) => way === "require" && !onlyResolves))
    .flatMap(({ targets }) => Array.from(targets.values(), ({ file }) => file));
  const all = new Set<string>();
  for (const file of new Set(required)) {
    const needed = new Set<string>();
    if (await collect(file, needed, trace)) for (const each of needed) all.add(each);
  }
  return all;
}

/** Whether `file` can be CommonJS, if those that this adds to `needed` are. */
async function collect(file: string, needed: Set<string>, trace: Trace): Promise<boolean> {
  if (needed.has(file) || (await trace.sources.formatOf(file)) !== "module") return true;
  const module = trace.modules.get(file);
  if (module === undefined || !isTypeScript(file)) return false;
  const { source, links } = module;
  for (const node of source.parents.keys()) {
    const awaits = node.type === "AwaitExpression" || (node.type === "ForOfStatement" && node.await);
    if (awaits && !ancestorsOf(node, source).some((each) => "params" in each)) return false;
    if (node.type === "MetaProperty" && node.meta.name === "import") return false;
  }
  needed.add(file);
  for (const { specifier, targets } of links.filter(({ node }) => node.type.endsWith("Declaration"))) {
    const imported = targets.get(specifier)?.file;
    if (imported === undefined) continue;
    const target =
      installedIn(imported) === undefined ? imported : resolve(specifier, file, "require", trace.disk)?.file;
    if (target === undefined || !(await collect(target, needed, trace))) return false;
  }
  return true;
}
