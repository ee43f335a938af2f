import type { ReceivedSecrets } from "@landform/config";
import type { RootLink } from "./roots-plan.js";
import { stateReaders } from "./state-readers.js";

/** An address without its instance keys. */
export function blockOf(address: string): string {
  return address.replace(/\[(?:\d+|"(?:[^"\\]|\\.)*")\]/g, "");
}

/** Stands for secrets that a root is offered, but that no variable takes. One may have taken them before. */
export const offeredSecrets = {
  kind: "variable",
  variable: "",
  root: "",
  output: "",
  secretOutputs: [""],
} as const satisfies RootLink;

/** Stands for the secrets that sources and states outside of the tree could have. It hides nothing. */
export const unseenSecrets: RootLink = { kind: "variable", variable: "", root: "", output: "", isUnseen: true };

/** The link that names the roots whose stored outputs are in doubt, if there are any. */
export function linkToUnrecorded(roots: readonly string[]): readonly RootLink[] {
  if (roots.length === 0) return [];
  return [{ kind: "variable", variable: "", root: "", output: "", unrecordedRoots: [...new Set(roots)].sort() }];
}

export function unrecordedRoots(links: readonly RootLink[]): readonly string[] {
  return [...new Set(links.flatMap((link) => (link.kind === "variable" && link.unrecordedRoots) || []))];
}

/** Undefined if no link carries a secret. */
export function receivedSecrets(links: readonly RootLink[]): ReceivedSecrets | undefined {
  const variables = new Set<string>();
  const reads = new Map<string, { readonly attribute: string; readonly outputs: readonly string[] }>();
  for (const link of links) {
    const { secretOutputs = [] } = link;
    if (link.kind === "variable") {
      if (secretOutputs.includes(link.output)) variables.add(link.variable);
    } else if (secretOutputs.length > 0) {
      const block = blockOf(link.address);
      const attribute = stateReaders.get(block.split(".").at(-2) ?? "")?.attribute ?? "";
      reads.set(block, { attribute, outputs: [...(reads.get(block)?.outputs ?? []), ...secretOutputs] });
    }
  }
  return variables.size + reads.size === 0 ? undefined : { variables, reads };
}
