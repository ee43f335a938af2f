import path from "node:path";
import { asString, type Path, stringValue, transformValue, type Value } from "@landform/cty";
import { type Project, withProviderOverrides } from "@landform/project";
import type { Provider } from "@landform/provider-protocol";
import { ancestorsOf, isWithin, realPath, withSlashes } from "@landform/system";
import type { CheckoutCopy } from "../run/checkout-copy.js";
import type { SavedPlan } from "./read-saved-plan.js";

/** The data sources that write files during a plan. */
const writers = ["archive_file", "external"];

/** Whether the code of a plan names a data source that writes. A needless match only costs time. */
export function mayWriteFiles({ config }: SavedPlan): boolean {
  const writer = new RegExp(`(?:"|data\\s+)(?:${writers.join("|")})\\b`);
  const files = [...config.values()].flatMap((module) => [...module.files.values()]);
  return files.some((content) => writer.test(new TextDecoder().decode(content)));
}

/**
 * Make the copy's path count as the checkout's. Expressions see the checkout's paths, as the saved plan did. The data
 * sources that write get the copy's, so that the files which the saved plan needs stay as they are.
 * `entered` is the root's directory as the other tool has seen it, which may be through a symbolic link.
 */
export function withCheckoutPaths(
  project: Project,
  { top, scratch }: CheckoutCopy,
  entered: string,
  saved: SavedPlan,
): Project {
  const directory = scratch.realPathOf(project.directory);
  const asEntered = (real: string): string => path.resolve(entered, path.relative(directory, real));
  const linked =
    ancestorsOf(directory).findLast((each) => isWithin(each, top) && realPath(asEntered(each)) === each) ?? top;
  const copyOf = (real: string): string => withSlashes(scratch.scratchPathOf(real));
  const toCopy = replacing([
    [withSlashes(asEntered(linked)), copyOf(linked)],
    [withSlashes(top), copyOf(top)],
  ]);
  const toReal = (text: string): string => text.replaceAll(copyOf(top), () => withSlashes(top));
  const toEntered = replacing([[copyOf(linked), withSlashes(asEntered(linked))]]);
  // A program may resolve the link, as `pwd -P` does. The copy has no link, so only the saved plan shows whether it did.
  const savedTexts = textsOfWriters(saved);
  const toCheckout = (text: string, at: Path): string =>
    savedTexts.has(JSON.stringify([nameAt(at), toReal(text)])) ? toReal(text) : toReal(toEntered(text));
  const readInCopy = (provider: Provider): Partial<Provider> => ({
    async readDataSource(request) {
      if (!writers.includes(request.typeName)) return provider.readDataSource(request);
      const response = await provider.readDataSource({ ...request, config: mapStrings(request.config, toCopy) });
      return { ...response, state: mapStrings(response.state, toCheckout) };
    },
  });
  const originalPath = (file: string): string =>
    scratch.has(file) ? withSlashes(asEntered(scratch.realPathOf(file))) : file;
  const { functionAccess } = project;
  return {
    ...withProviderOverrides(project, readInCopy),
    functionAccess: { ...functionAccess, files: { ...functionAccess.files, originalPath } },
  };
}

/** Each text that the saved plan has from a data source that writes, as the JSON of its attribute or key and itself. */
function textsOfWriters({ priorState }: SavedPlan): ReadonlySet<string> {
  const texts = new Set<string>();
  for (const { resource, instances } of priorState.state.resources.values()) {
    if (!writers.includes(resource.type)) continue;
    for (const { current } of instances.values())
      JSON.parse(current?.attributesJson ?? "{}", (name, value: unknown) => {
        if (typeof value === "string") texts.add(JSON.stringify([name, value]));
        return value;
      });
  }
  return texts;
}

/** The attribute or map key in which a path ends. */
function nameAt(at: Path): string | undefined {
  const step = at.at(-1);
  if (step?.kind !== "index") return step?.name;
  return step.key.type.kind === "string" ? asString(step.key) : undefined;
}

/** Returns a function that replaces these directories where a path in a text starts with one. */
function replacing(directories: readonly (readonly [from: string, to: string])[]): (text: string) => string {
  const targets = new Map(directories);
  const pattern = new RegExp(`(?<![\\w./-])(?:${[...targets.keys()].map(RegExp.escape).join("|")})(?![\\w.-])`, "g");
  return (text) => text.replace(pattern, (found) => targets.get(found) ?? found);
}

function mapStrings(value: Value, change: (text: string, at: Path) => string): Value {
  return transformValue(value, (at, each) =>
    each.kind === "known" && each.type.kind === "string" ? stringValue(change(asString(each), at)) : each,
  );
}
