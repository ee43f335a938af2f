import path from "node:path";
import { decodeLandformFile, type LandformFile, landformFileName } from "@landform/config";
import type { BranchHistory } from "../apply/branch-history.js";
import { pathAndParents } from "../file-index.js";
import type { Checkout } from "../git/checkout.js";
import { blockAddressOf, type Difference } from "./compare-changes.js";
import { ignoredAttributeTest } from "./ignored-attributes.js";

/**
 * Returns a test for the attributes that `review` blocks in and above `directory` ignore. With `history`, the blocks
 * are read from before the latest merge, unless that merge changed only `landform.hcl` files.
 */
export async function ignoredAttributes(checkout: Checkout, directory: string, history?: BranchHistory) {
  const merge = history?.commits.slice(0, await history.countCommitsOfMerge(0)) ?? [];
  const isOnlyRules = merge.every(({ files }) => files.every((file) => path.basename(file) === landformFileName));
  const commit = history?.idAt(isOnlyRules ? 0 : merge.length) ?? checkout.head;
  return ignoredAttributeTest(await readSettingsFiles(checkout, directory, commit));
}

/** Whether self-approval is allowed: false if any of `directories` has `self_approval = false` in any of `commits`. */
export async function allowsSelfApproval(
  checkout: Checkout,
  directories: readonly string[],
  commits: readonly string[],
) {
  for (const commit of commits)
    for (const directory of directories) {
      const nearest = (await readSettingsFiles(checkout, directory, commit)).find(
        (each) => each.selfApproval !== undefined,
      );
      if (nearest?.selfApproval === false) return false;
    }
  return true;
}

/** The `landform.hcl` files of `commit` in and above `directory`, the nearest first. None if `commit` is empty. */
async function readSettingsFiles(
  checkout: Checkout,
  directory: string,
  commit: string,
): Promise<readonly LandformFile[]> {
  const files: LandformFile[] = [];
  for (const each of commit === ""
    ? []
    : pathAndParents(path.relative(checkout.top, directory).replaceAll(path.sep, "/"))) {
    const file = path.posix.join(each, landformFileName);
    const text = await checkout.read(commit, file);
    if (text !== undefined) files.push(decodeLandformFile(Buffer.from(text), file).value);
  }
  return files;
}

/** The lines of `review` blocks that would ignore the attributes in `differences`. */
export function suggestReviewBlocks(differences: readonly Difference[]): readonly string[] {
  const values = differences.filter(({ attribute = "(" }) => !attribute.startsWith("("));
  return [...Map.groupBy(values, ({ address }) => blockAddressOf(address))].flatMap(([block, found]) => {
    const attributes = new Set(found.map(({ attribute = "" }) => attribute.replace(/\[\*\].*/s, "")));
    return [`review ${JSON.stringify(block)} {`, `  ignore = [${[...attributes].join(", ")}]`, "}"];
  });
}
