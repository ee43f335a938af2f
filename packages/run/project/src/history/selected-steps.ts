import {
  type Difference,
  noContents,
  type StateContents,
  type StateEntry,
  VersionExcerpts,
} from "@landform/plan/state-view";
import { type HistoryResult, historyProblem } from "@landform/state";
import { knownSecrets } from "./known-secrets.js";
import { ObjectTrail } from "./object-trail.js";
import type { ReadVersion, VersionReader } from "./version-reader.js";
import type { Step } from "./walk-history.js";

interface Excerpt {
  readonly version: ReadVersion;
  readonly revision: number;
}

/** A difference that holds nothing of its versions. */
type BareDifference = Omit<Difference, "entry" | "from" | "to"> & { readonly address: string };

/**
 * Collects the steps that change some entries. They are shown together, so that what one of their versions marks is hidden
 * in all. Only excerpts of those versions stay in memory.
 */
export class SelectedSteps {
  readonly #reader: VersionReader;
  readonly #trail: ObjectTrail;
  readonly #steps: (Omit<Step, "differences"> & { readonly differences: readonly BareDifference[] | undefined })[] = [];
  /** By the ID of the version. */
  readonly #excerpts = new Map<string, Excerpt>();
  #maker: VersionExcerpts | undefined;

  constructor(reader: VersionReader, isSelected: (entry: StateEntry) => boolean) {
    this.#reader = reader;
    this.#trail = new ObjectTrail(({ entry, from, previousAddress }) => {
      const earlier = previousAddress === undefined ? undefined : from.entries.get(previousAddress);
      return isSelected(entry) || (earlier !== undefined && isSelected(earlier));
    });
  }

  /** Call with each step, newest first. */
  async add(step: Step): Promise<void> {
    const { version, previous } = step;
    const selected = step.differences && this.#trail.select(step.differences);
    if (selected?.length === 0) return;
    const differences = selected?.map(({ entry, from: _, to: __, ...rest }) => ({ ...rest, address: entry.address }));
    this.#steps.push(
      structuredClone({ ...step, version: bare(version), previous: previous && bare(previous), differences }),
    );
    if (selected === undefined) return;
    this.#maker ??= new VersionExcerpts(this.#reader.current.contents, await knownSecrets(this.#reader, []));
    for (const { entry, previousAddress } of selected) {
      this.#maker.show(entry.address);
      this.#maker.show(previousAddress ?? entry.address);
    }
    for (const each of [version, previous])
      if (each !== undefined && this.#excerpts.get(each.id)?.revision !== this.#maker.revision) this.#keep(each);
  }

  /** The steps, with the selected differences. It reads those versions again of which too little was kept. */
  async finish(): Promise<HistoryResult<readonly Step[]>> {
    for (let outdated = this.#outdated(); outdated !== undefined; outdated = this.#outdated()) {
      const read = await this.#reader.read(outdated.version);
      if (read.kind !== "done") return read;
      const { value: version } = read;
      if (version?.contents === undefined || version.serial !== outdated.version.serial)
        return historyProblem("failed", "A version has changed while the history was read. Run the command again.");
      this.#keep(version);
    }
    const contentsOf = (version: ReadVersion | undefined): StateContents =>
      (version && this.#excerpts.get(version.id)?.version.contents) ?? noContents;
    const value = this.#steps.map((step) => {
      const [from, to] = [contentsOf(step.previous), contentsOf(step.version)];
      const differences = step.differences?.flatMap(({ address, ...rest }) => {
        const entry = to.entries.get(address) ?? from.entries.get(address);
        return entry === undefined ? [] : { ...rest, entry, from, to };
      });
      return { ...step, differences };
    });
    return { kind: "done", value };
  }

  #keep(version: ReadVersion): void {
    const contents = version.contents && this.#maker?.excerptOf(version.contents);
    this.#excerpts.set(version.id, { version: { ...bare(version), contents }, revision: this.#maker?.revision ?? 0 });
  }

  #outdated(): Excerpt | undefined {
    return this.#excerpts.values().find(({ revision }) => revision !== this.#maker?.revision);
  }
}

function bare({ file: _, ...version }: ReadVersion): ReadVersion {
  return { ...version, contents: undefined };
}
