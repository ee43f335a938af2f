import type { ReceivedSecrets } from "@landform/analysis";
import { rootsFileLabel } from "@landform/project";
import { stateReaders } from "@landform/repository/states";
import type { RootLink } from "../roots-plan.js";

/** An address without its instance keys. */
export function blockOf(address: string): string {
  return address.replace(/\[(?:\d+|"(?:[^"\\]|\\.)*")\]/g, "");
}

/** A `RootLink` that marks a variable as secret without naming the root that supplies it. */
export function linkForSecretVariable(
  variable: string,
  hasPlainKeys = false,
): RootLink & { readonly kind: "variable" } {
  return { kind: "variable", variable, root: "", output: variable, secretOutputs: [variable], hasPlainKeys };
}

/** A phrase that tells the user where a secret value comes from, such as `the output "password" of db`. */
export function describeSecret(link: RootLink, output: string): string {
  if (link.kind === "dependency") return `the output "${output}" of a dependency`;
  if (link.isUnread && link.kind === "remoteState")
    return `the unread state of ${link.root || blockOf(link.address)}, which may have secrets`;
  if (link.root !== "") return `the output "${output}" of ${link.root}`;
  if (link.kind === "variable" && link.isFromRootsFile) return rootsFileLabel(link.variable);
  return link.kind === "variable" ? `the secret in var.${link.variable}` : `the output "${output}" of ${link.address}`;
}

/** Whether any of the linked roots has a secret output, used or not. */
export function hasSecretSource(links: readonly RootLink[]): boolean {
  return links.some(({ secretOutputs = [] }) => secretOutputs.length > 0);
}

/** The variables and data sources through which secrets of other roots enter a root. Undefined if there are none. */
export function receivedSecrets(links: readonly RootLink[]): ReceivedSecrets | undefined {
  const variables = new Set<string>();
  const reads = new Map<string, { readonly attribute: string; readonly outputs: readonly string[] }>();
  const sources = new Map<string, RootLink>();
  for (const link of links) {
    const { secretOutputs = [] } = link;
    if (link.kind === "variable") {
      if (secretOutputs.includes(link.output)) variables.add(link.variable);
      sources.set(link.variable, link);
    } else if (link.kind === "remoteState" && secretOutputs.length > 0) {
      const block = blockOf(link.address);
      const attribute = stateReaders.get(block.split(".").at(-2) ?? "")?.attribute ?? "";
      reads.set(block, { attribute, outputs: [...(reads.get(block)?.outputs ?? []), ...secretOutputs] });
      sources.set(block, link);
    }
  }
  const secretLabel = (source: string, output = ""): string => {
    const link = sources.get(source);
    return link ? describeSecret(link, link.kind === "variable" ? link.output : output) : source;
  };
  return variables.size + reads.size === 0 ? undefined : { variables, reads, secretLabel };
}
