import { formatAbsResourceInstance } from "@landform/addrs";
import { attributeOf, withoutMarksDeep } from "@landform/cty";
import { keysOf, type Plan } from "@landform/plan";
import type { OtherStates, Project, StateReads } from "@landform/project";
import type { RootLink } from "./roots-plan.js";
import { stateReaders } from "./state-readers.js";
import type { StoredRead } from "./stored-reads.js";

// A foreign state belongs to no root of the run, so only reading it tells which outputs are sensitive. Its link has no root.

/** `others` adds a link to `links` for each foreign state with sensitive outputs, before it completes the result. `named` are secrets in any state. */
export function followingReads(
  others: OtherStates,
  reads: StateReads,
  links: RootLink[],
  named: readonly string[] = [],
): OtherStates {
  return {
    ...others,
    completeRead(instance, result) {
      const reader = stateReaders.get(instance.resource.type);
      if (reader === undefined) return result;
      const address = formatAbsResourceInstance(instance);
      const outputs = attributeOf(withoutMarksDeep(result).value, reader.attribute);
      const secretOutputs = (outputs ? keysOf(outputs) : []).filter(
        (name) => named.includes(name) || reads.get(address)?.get(name)?.sensitive,
      );
      if (secretOutputs.length > 0) addForeignLink(links, address, secretOutputs);
      return others.completeRead(instance, result);
    },
  };
}

/** A project from `withOtherStates` that conceals the secrets of foreign states too. */
export function withForeignReads(project: Project, links: RootLink[]): Project {
  const { otherStates, stateReads } = project;
  return otherStates ? { ...project, otherStates: followingReads(otherStates, stateReads, links) } : project;
}

/** For a state without current marks: a stored output that has not been read again may have been sensitive. */
export function withLostReads(
  links: readonly RootLink[],
  stored: readonly StoredRead[],
  reads: StateReads,
  plan: Plan | undefined,
): readonly RootLink[] {
  const all = [...links];
  const postponed = new Set(plan && unreadStates(plan));
  // The schema of the other readers marks their results.
  for (const read of stored.filter(({ reader }) => reader.attribute === "outputs")) {
    const { address } = read;
    const lost = outputsRead(read).filter((name) => reads.get(address)?.has(name) !== true);
    if (lost.length > 0) addForeignLink(all, address, lost, !reads.has(address) && !postponed.has(address));
  }
  return all;
}

/** Whether only the apply has found secrets in a foreign state, so that its plan does not say where they have gone. */
export function hasLateSecrets(plan: Plan, links: readonly RootLink[]): boolean {
  const unread = new Set(unreadStates(plan));
  return links.some((link) => link.kind === "remoteState" && link.root === "" && unread.has(link.address));
}

/** The names of the outputs that came from the other state, and not from the data source's `defaults`. */
export function outputsRead({ outputs, attribute }: StoredRead): readonly string[] {
  const given = attribute("defaults");
  const defaults = given ? keysOf(given) : [];
  return [...outputs()].flatMap(([name, { kind }]) => (kind === "null" || defaults.includes(name) ? [] : name));
}

function unreadStates({ changes }: Plan): readonly string[] {
  return changes.flatMap(({ address, change: { action, after } }) => {
    const reader = action === "read" ? stateReaders.get(address.resource.type) : undefined;
    const outputs = reader && attributeOf(withoutMarksDeep(after).value, reader.attribute);
    return outputs?.kind === "unknown" ? formatAbsResourceInstance(address) : [];
  });
}

export function addForeignLink(links: RootLink[], address: string, names: readonly string[], isFormer = false): void {
  const index = links.findIndex((link) => link.kind === "remoteState" && link.address === address);
  const { root = "", secretOutputs: known = [] } = links[index] ?? {};
  if (root !== "") return;
  const secretOutputs = [...new Set([...known, ...names])];
  const link = { kind: "remoteState", root, address, secretOutputs, ...(isFormer && { isFormer }) } as const;
  links[index < 0 ? links.length : index] = link;
}
