import {
  type AbsProviderConfig,
  formatAbsProviderConfig,
  formatAbsResourceInstance,
  formatConfigResource,
  isBuiltInProvider,
} from "@landform/addrs";
import { type Graph, type Limiter, reachable, topologicalOrder } from "@landform/dag";
import { DiagnosticList, groupBy, memoize } from "@landform/diagnostics";
import { noFacts } from "../../graph/resource-facts.js";
import type { ConfigVertex, ResourceVertex } from "../../graph/vertex.js";
import type { ConfiguredProvider } from "../../providers/provider-instances.js";
import { EarlyRead } from "../../resource/early-read.js";
import type { ReadAhead } from "../../resource/found-object.js";
import type { ResourceBlock } from "../../resource/resource-block.js";
import { resourceBlockFor } from "../resource-block-for.js";
import type { EarlyReader, PlanRun } from "./plan-run.js";
import { objectsOf, type StateObject } from "./state-objects.js";

/** The objects of a block that have not been read early yet. */
interface PendingBlock {
  readonly vertex: ResourceVertex;
  readonly block: ResourceBlock;
  readonly objects: Iterator<StateObject>;
}

/** The blocks that share a limiter, in dependency order. */
interface Queue {
  readonly blocks: PendingBlock[];
  next: number;
  /** At most one early read waits for the limiter, so the walk's own calls never queue behind many. */
  isWaiting: boolean;
}

/**
 * Refreshes objects ahead of a plan walk. A read needs only the stored object and a configured provider, so it does not
 * wait for the references of its block. Only objects that the walk itself would read are read.
 */
export class EarlyReads implements EarlyReader {
  readonly #graph: Graph<ConfigVertex>;
  readonly #run: PlanRun;
  #byProvider: ReadonlyMap<string, readonly ResourceVertex[]> | undefined;
  readonly #queueOf = memoize((_: Limiter): Queue => ({ blocks: [], next: 0, isWaiting: false }));
  readonly #reached = new Set<ResourceVertex>();
  /** By `formatAbsResourceInstance`. */
  readonly #started = new Map<string, { readonly vertex: ResourceVertex; readonly read: EarlyRead }>();
  readonly #running = new Map<Promise<unknown>, AbsProviderConfig>();
  #isStopped = false;

  /** Undefined if the plan does not read early. Call `finish` after the walk. */
  static for(graph: Graph<ConfigVertex>, run: PlanRun): EarlyReads | undefined {
    const { options, context, state, unexpanded } = run;
    const hasWork = options.refresh && context.parallelism > 1 && state.byConfigResource.size > 0;
    // With deferral, only the walk finds out which objects are read. In a test, it finds out which are mocked.
    return hasWork && unexpanded !== "any" && context.test === undefined ? new EarlyReads(graph, run) : undefined;
  }

  private constructor(graph: Graph<ConfigVertex>, run: PlanRun) {
    this.#graph = graph;
    this.#run = run;
    run.context.signal?.addEventListener("abort", this.stop);
  }

  start({ address, instances }: ConfiguredProvider): void {
    // The built-in provider has no latency. With `for_each`, an expression selects the instance that reads an object.
    if (isBuiltInProvider(address.provider) || instances !== undefined) return;
    // The objects of this provider are files, which a data source before them may write.
    if (address.provider.type === "local") return;
    this.#byProvider ??= groupBy(readableBlocks(this.#graph), ({ provider }) => formatAbsProviderConfig(provider));
    const limiters = new Set<Limiter>();
    for (const vertex of this.#byProvider.get(formatAbsProviderConfig(address)) ?? []) {
      const block = resourceBlockFor(vertex.address.resource, address, this.#run, noFacts, new DiagnosticList());
      if (block === undefined) continue;
      this.#queueOf(block.limiter).blocks.push({ vertex, block, objects: selectedObjects(vertex, this.#run) });
      limiters.add(block.limiter);
    }
    for (const limiter of limiters) this.#advance(limiter);
  }

  reach(vertex: ResourceVertex): void {
    this.#reached.add(vertex);
  }

  take(name: string): ReadAhead | undefined {
    const started = this.#started.get(name);
    if (started === undefined) return undefined;
    this.#started.delete(name);
    return async (diags) => {
      const found = new DiagnosticList();
      const present = await started.read.take(found);
      if (present === undefined && this.#mayHaveBeenTooEarly(started.vertex)) return "again";
      found.addTo(diags);
      return present;
    };
  }

  /** Start no more reads, because the walk may skip their blocks. Providers stay open for those that are running. */
  readonly stop = (): void => {
    if (this.#isStopped) return;
    this.#isStopped = true;
    for (const provider of this.#running.values()) this.#run.providers.retain(provider);
  };

  /** Wait for the reads that the walk did not ask for. */
  async finish(): Promise<void> {
    this.stop();
    this.#run.context.signal?.removeEventListener("abort", this.stop);
    await Promise.allSettled(this.#running.keys());
  }

  #advance(limiter: Limiter): void {
    const queue = this.#queueOf(limiter);
    if (queue.isWaiting) return;
    queue.isWaiting = true;
    void limiter.run(async () => {
      queue.isWaiting = false;
      const next = this.#nextObject(queue);
      if (next === undefined) return;
      const reading = this.#read(next.pending, next.object);
      this.#advance(limiter);
      await reading;
    });
  }

  #nextObject(queue: Queue): { readonly pending: PendingBlock; readonly object: StateObject } | undefined {
    for (; !this.#isStopped; queue.next++) {
      const pending = queue.blocks[queue.next];
      if (pending === undefined) break;
      const found = this.#reached.has(pending.vertex) ? undefined : pending.objects.next();
      if (found?.done === false) return { pending, object: found.value };
    }
    return undefined;
  }

  /** Never rejects: the task that takes the read gets its exception. */
  async #read({ vertex, block }: PendingBlock, { state, key, stored }: StateObject): Promise<void> {
    const address = { module: state.module, resource: state.resource, key };
    const name = formatAbsResourceInstance(address);
    const move = this.#run.moveTo(address);
    const found = { stored, move, previousAddress: move?.from ?? address };
    const read = new EarlyRead({ block, address, name, config: vertex.config }, found, this.#run.context.log?.tracer);
    this.#started.set(name, { vertex, read });
    this.#running.set(read.result, vertex.provider);
    const present = await read.result.catch(() => undefined);
    this.#running.delete(read.result);
    // Whatever made this read fail, such as expired credentials, is likely to make the next ones fail too.
    if (present === undefined) this.stop();
  }

  /** Data sources and ephemeral resources can act during a plan, such as by opening a tunnel that a read needs. */
  #mayHaveBeenTooEarly(vertex: ResourceVertex): boolean {
    return [...reachable(this.#graph, [vertex], "dependencies")].some(
      (other) => other.kind === "resource" && other.config.mode !== "managed",
    );
  }
}

/** In dependency order. With `destroy = false`, an object that is no longer declared may be forgotten without a read. */
function readableBlocks(graph: Graph<ConfigVertex>): readonly ResourceVertex[] {
  return topologicalOrder(graph).flatMap((index) => {
    const vertex = graph.vertices[index];
    if (vertex?.kind !== "resource") return [];
    return vertex.config.mode === "managed" && vertex.config.lifecycle.destroy !== false ? [vertex] : [];
  });
}

/** Deposed objects are rare, and are left to the walk. */
function* selectedObjects({ address: block }: ResourceVertex, run: PlanRun): Generator<StateObject> {
  for (const state of run.state.byConfigResource.get(formatConfigResource(block)) ?? []) {
    for (const object of objectsOf(state)) {
      const address = { module: state.module, resource: state.resource, key: object.key };
      if (object.deposedKey === undefined && run.isSelected(block, address)) yield object;
    }
  }
}
