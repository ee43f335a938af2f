import type { ModuleNode } from "@landform/config";
import type { KeyTest, SecretSources } from "@landform/project/marks";
import type { RootLink } from "../roots-plan.js";
import { describeSecret, hasSecretSource, receivedSecrets } from "./received-secrets.js";
import { secretLinks, secretLinksOfPlan } from "./saved-links.js";
import { hasSecretForEach, secretKeyTest } from "./secret-keys.js";

/** The secrets that `links` bring in. The links can grow during the run. */
export function linkedSources(links: RootLink[], variables: readonly string[] | undefined): SecretSources {
  let cached: { readonly links: readonly RootLink[]; readonly test: KeyTest } | undefined;
  let unplanned: readonly string[] = [];
  const keyTest = (root: ModuleNode): KeyTest => {
    const isCurrent = cached?.links.length === links.length && cached.links.every((link, at) => link === links[at]);
    if (cached === undefined || !isCurrent) cached = { links: [...links], test: secretKeyTest(root, links) };
    return cached.test;
  };
  return {
    variables,
    keyTest,
    hasSecret: () => hasSecretSource(links),
    hasSecretInput: () => hasSecretSource(links.filter(({ kind }) => kind !== "remoteState")),
    received: () => receivedSecrets(links),
    readOutputs: () =>
      new Map(links.flatMap((link) => (link.kind === "remoteState" ? [[link.address, secretOutputsOf(link)]] : []))),
    hasSecretForEach: (root) => hasSecretForEach(root, links),
    unplannedVariables: () => unplanned,
    save: () => secretLinks(links).filter((link) => link.kind !== "variable" || !unplanned.includes(link.variable)),
    restore(plan, saved, markedOutputs) {
      const known = new Set(secretLinks(links).map((link) => JSON.stringify(link)));
      const restored = secretLinksOfPlan(plan, saved, markedOutputs);
      unplanned = [...secretVariablesOf(links).difference(secretVariablesOf(restored))];
      // The last link of a data source counts for its next read, so these go first.
      links.unshift(...restored.filter((link) => !known.has(JSON.stringify(link))));
    },
  };
}

function secretVariablesOf(links: readonly RootLink[]): ReadonlySet<string> {
  return receivedSecrets(links)?.variables ?? new Set();
}

function secretOutputsOf(link: RootLink): ReadonlyMap<string, string> {
  return new Map(link.secretOutputs?.map((name) => [name, describeSecret(link, name)]));
}
