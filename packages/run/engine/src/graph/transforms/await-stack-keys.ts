import type { GraphDraft } from "@landform/dag";
import { isStack } from "../../stack-components.js";
import type { ConfigGraphInput } from "../config-graph-input.js";
import { referencesOf } from "../references-of.js";
import type { ConfigVertex } from "../vertex.js";
import { VertexIndex } from "../vertex-index.js";
import { isOfResource } from "./keep-selected.js";

/**
 * A destroy plan of a Stack has to know which instances its blocks name. Make each resource wait for the call of its
 * component, and the call only for the values of those keys. The rest of the upstream components may be half gone.
 */
export function awaitStackKeys(draft: GraphDraft<ConfigVertex>, input: ConfigGraphInput): void {
  const { config } = input;
  if (!isStack(config)) return;
  const index = new VertexIndex(draft.vertices(), config);
  const calls = new Map<string | undefined, ConfigVertex>();
  for (const vertex of draft.vertices()) {
    if (vertex.kind !== "moduleCall" || vertex.module !== config) continue;
    calls.set(vertex.call.name, vertex);
    const values = referencesOf(vertex, input)
      .flatMap(({ references }) => references)
      .filter((reference) => !vertex.call.dependsOn.includes(reference))
      .flatMap((reference) => index.referredTo(config, reference));
    draft.disconnect(vertex, (waitsFor) => !values.includes(waitsFor));
  }
  for (const vertex of [...draft.vertices()].filter(isOfResource)) {
    const waitsFor = calls.get(vertex.address.module[0]);
    if (waitsFor !== undefined) draft.connect({ vertex, waitsFor });
  }
}
