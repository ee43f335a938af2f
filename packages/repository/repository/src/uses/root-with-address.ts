import { abridge, type Diagnostic } from "@landform/diagnostics";
import { shellWord } from "@landform/dialect";
import { didYouMean } from "@landform/hcl";
import { pathOf } from "../find/path-patterns.js";
import type { RootNaming } from "../find/working-directory.js";
import type { Picture } from "../picture/picture.js";
import { type LinkedRoot, linkedRoots } from "./linked-root.js";
import { findSubjects, invalidAddressError, symbolsOf } from "./subject.js";

/** The path of the only root whose root module has `address`. The environments of a directory count as one root. */
export async function findRootWithAddress(
  picture: Picture,
  address: string,
  naming: RootNaming,
): Promise<string | Diagnostic> {
  const invalid = invalidAddressError(address);
  if (invalid !== undefined) return invalid;
  const roots = await linkedRoots(picture);
  const having = roots.filter((root) => !("severity" in findSubjects(address, root)));
  const paths = [...new Set(having.map(({ source }) => pathOf(source)))].sort();
  const [first] = paths;
  if (first === undefined) return notFoundError(address, roots, naming);
  if (paths.length === 1) return first;
  const forms = paths.map((each) => `  ${shellWord(`${naming.shown(each)}:${address}`)}`);
  const detail = [`${paths.length} roots have ${address}. Write one of these instead:`, ...forms].join("\n");
  return { severity: "error", summary: "Ambiguous address", detail };
}

function notFoundError(address: string, roots: readonly LinkedRoot[], naming: RootNaming): Diagnostic {
  const declared = roots.flatMap(({ loaded }) => (loaded ? [...symbolsOf(loaded.project.root.module).keys()] : []));
  const advice =
    didYouMean(address, [...new Set(declared)]) || " For a value of a called module, write DIRECTORY:ADDRESS.";
  const partial = roots.filter(({ hasWholeModule }) => !hasWholeModule).map(({ source }) => naming.shown(source.name));
  const doubt =
    partial.length === 0
      ? ""
      : ` It may be in a root that is not read completely: ${abridge(partial, 10).join(", ")}. Write ROOT:ADDRESS to see why.`;
  return { severity: "error", summary: "Address not found", detail: `No root has ${address}.${advice}${doubt}` };
}
