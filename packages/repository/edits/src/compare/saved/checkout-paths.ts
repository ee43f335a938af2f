import path from "node:path";
import { asString, stringValue, transformValue, type Value } from "@landform/cty";
import { escapeRegExp } from "@landform/diagnostics";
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
export function withCheckoutPaths(project: Project, { top, scratch }: CheckoutCopy, entered: string): Project {
  const directory = scratch.realPathOf(project.directory);
  const asEntered = (real: string): string => path.resolve(entered, path.relative(directory, real));
  const linked =
    ancestorsOf(directory).findLast((each) => isWithin(each, top) && realPath(asEntered(each)) === each) ?? top;
  const copyOf = (real: string): string => withSlashes(scratch.scratchPathOf(real));
  const toCopy = replacing([
    [withSlashes(asEntered(linked)), copyOf(linked)],
    [withSlashes(top), copyOf(top)],
  ]);
  const toCheckout = (text: string): string =>
    replacing([[copyOf(linked), withSlashes(asEntered(linked))]])(text).replaceAll(copyOf(top), () => withSlashes(top));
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

/** Returns a function that replaces these directories where a path in a text starts with one. */
function replacing(directories: readonly (readonly [from: string, to: string])[]): (text: string) => string {
  const targets = new Map(directories);
  const pattern = new RegExp(`(?<![\\w./-])(?:${[...targets.keys()].map(escapeRegExp).join("|")})(?![\\w.-])`, "g");
  return (text) => text.replace(pattern, (found) => targets.get(found) ?? found);
}

function mapStrings(value: Value, change: (text: string) => string): Value {
  return transformValue(value, (_, each) =>
    each.kind === "known" && each.type.kind === "string" ? stringValue(change(asString(each))) : each,
  );
}
