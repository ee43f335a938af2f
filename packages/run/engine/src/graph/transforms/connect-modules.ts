import type { ModuleNode } from "@landform/config";
import type { GraphDraft } from "@landform/dag";
import { isStack } from "../../stack-components.js";
import type { ConfigGraphInput } from "../config-graph-input.js";
import { type ConfigVertex, isInCalledModule, type ModuleCallVertex, type ModuleEndVertex } from "../vertex.js";

/** Make everything inside a module wait until the calls of the module are expanded, and their end wait for everything. */
export function connectModules(draft: GraphDraft<ConfigVertex>, { config }: Pick<ConfigGraphInput, "config">): void {
  const starts = new Map<ModuleNode, ModuleCallVertex>();
  const ends = new Map<ModuleNode, ModuleEndVertex>();
  for (const vertex of draft.vertices()) {
    if (vertex.kind === "moduleCall") starts.set(vertex.called, vertex);
    else if (vertex.kind === "moduleEnd") ends.set(vertex.called, vertex);
  }
  if (starts.size === 0) return;
  for (const vertex of draft.vertices()) {
    // An object of a removed module is no part of the module around it: targeting one must not select the other.
    // But a component of a Stack is whole only with it.
    if (vertex.kind === "orphan" && !isInCalledModule(vertex) && !isStack(config)) continue;
    const start = starts.get(vertex.module);
    if (start !== undefined) draft.connect({ vertex, waitsFor: start });
    const end = ends.get(vertex.module);
    if (end !== undefined) draft.connect({ vertex: end, waitsFor: vertex });
  }
  for (const [called, vertex] of ends) {
    const start = starts.get(called);
    if (start !== undefined) draft.connect({ vertex, waitsFor: start });
  }
}
