import { formatConfigResource, isDestroyEvent, type Reference } from "@landform/addrs";
import { type GraphDraft, reachable } from "@landform/dag";
import type { DiagnosticSink } from "@landform/diagnostics";
import { referencesIn } from "@landform/lang";
import { isStack } from "../../stack-components.js";
import type { ConfigGraphInput } from "../config-graph-input.js";
import { completeChecks, withChecksNeeded } from "../program-checks.js";
import { type ConfigVertex, isEphemeral } from "../vertex.js";
import { VertexIndex } from "../vertex-index.js";
import { isOfResource } from "./keep-selected.js";

/**
 * Drop what destroying does not need: what resources refer to no longer counts, only what their providers refer to, what
 * it takes to open ephemeral resources for those, and what `prevent_destroy` and destroy triggers refer to. Not even how
 * many instances a module has matters then: the state knows. A Stack still checks those of its components. Needs all edges.
 */
export function keepForDestroy(draft: GraphDraft<ConfigVertex>, input: ConfigGraphInput): void {
  draft.retain(
    new Set([...draft.vertices()].filter((vertex) => vertex.kind !== "expansion" || isEphemeral(vertex.resource))),
  );
  const index = new VertexIndex(draft.vertices(), input.config);
  const objects = [...draft.vertices()].filter((vertex) => isToDestroy(vertex, input));
  const needed = objects.flatMap((object) => {
    const references = inPreventDestroy(object);
    for (const waitsFor of references.flatMap((reference) => index.referredTo(object.module, reference)))
      draft.connect({ vertex: object, waitsFor });
    const isLiteral = references.length === 0;
    return [...draft.dependenciesOf(object)].filter(
      ({ kind, module }) => kind !== "moduleCall" || !isLiteral || isStack(module),
    );
  });
  const triggers = [...draft.vertices()].filter(
    (vertex) =>
      vertex.kind === "trigger" && vertex.config.events.some(isDestroyEvent) && isToDestroy(vertex.resource, input),
  );
  const graph = draft.finish();
  const kept = reachable(graph, [...needed, ...triggers], "dependencies");
  // A program may have chosen a provider's settings by a resource that those do not refer to, which only the checks show.
  const providers = [...kept].filter((vertex) => vertex.kind === "provider" && vertex.config !== undefined);
  const deciding = reachable(withChecksNeeded(graph), providers, "dependencies");
  const checks = completeChecks(graph, new Set([...objects, ...kept])).filter((check) => deciding.has(check));
  draft.retain(new Set([...objects, ...kept, ...reachable(graph, checks, "dependencies")]));
}

function isToDestroy(vertex: ConfigVertex, { state, destroying }: ConfigGraphInput): boolean {
  if (!isOfResource(vertex) || (destroying !== undefined && !destroying.concerns(vertex.address))) return false;
  return vertex.kind === "orphan" || state.byConfigResource.has(formatConfigResource(vertex.address));
}

function inPreventDestroy(vertex: ConfigVertex): readonly Reference[] {
  const prevents = vertex.kind === "resource" && vertex.config.lifecycle.preventDestroy;
  return typeof prevents === "boolean" ? [] : referencesIn(prevents, reportedLater);
}

/** What can't be a reference is reported when the expression is evaluated. */
const reportedLater: DiagnosticSink = { add: () => {} };
