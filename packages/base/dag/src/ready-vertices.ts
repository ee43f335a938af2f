import type { Graph } from "./graph.js";
import { type Ranked, RankedQueue } from "./ranked-queue.js";

/**
 * The place of a vertex among those that become ready together: `first` is visited before `last`. A `preparation` is
 * visited before any other ready vertex, and all that become ready until it has ended count as ready together. So its visit
 * must not wait for another vertex.
 */
export type Precedence = "preparation" | "first" | "last";

/** By default, vertices are visited in the order in which they become ready. Set at most one of these. */
export interface ReadyOrder<V> {
  /** Of the vertices that are ready, the highest rank is visited first, and among equals the earliest. Not negative. */
  readonly rankOf?: ((vertex: V) => number) | undefined;
  /** By the index of each vertex. */
  readonly precedences?: readonly Precedence[] | undefined;
}

/** The numbers of the vertices whose dependencies have finished, in the order of their visits. */
export class ReadyVertices<V> {
  readonly #vertices: readonly V[];
  readonly #order: ReadyOrder<V>;
  readonly #ranked = new RankedQueue<Ranked & { readonly index: number }>();
  readonly #line: number[] = [];
  /** These join the line once no preparation is ready or under way. */
  readonly #last: number[] = [];
  #openPreparations = 0;
  #arrivals = 0;
  #next = 0;

  constructor({ vertices }: Graph<V>, order: ReadyOrder<V>) {
    this.#vertices = vertices;
    this.#order = order;
  }

  add(index: number): void {
    const precedence = this.#order.precedences?.[index];
    if (precedence === "preparation") this.#openPreparations++;
    const rank = precedence === "preparation" ? 1 : this.#rankAt(index);
    if (rank > 0) this.#ranked.add({ rank, arrival: this.#arrivals++, index });
    else if (precedence === "last") this.#last.push(index);
    else this.#line.push(index);
  }

  /** Call when a vertex is done, has failed or is skipped. */
  settle(index: number): void {
    if (this.#order.precedences?.[index] === "preparation") this.#openPreparations--;
  }

  take(): number | undefined {
    const ranked = this.#ranked.take();
    if (ranked !== undefined) return ranked.index;
    if (this.#openPreparations === 0 && this.#last.length > 0)
      for (const index of this.#last.splice(0)) this.#line.push(index);
    return this.#next < this.#line.length ? this.#line[this.#next++] : undefined;
  }

  #rankAt(index: number): number {
    const vertex = this.#vertices[index];
    return vertex === undefined ? 0 : (this.#order.rankOf?.(vertex) ?? 0);
  }
}
