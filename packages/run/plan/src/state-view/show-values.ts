import { isDeepStrictEqual } from "node:util";
import { formatInstanceKey } from "@landform/addrs";
import type { Difference } from "./compare-states.js";
import { HidingRules, type KnownSecrets } from "./hiding-rules.js";
import { type StateContents, type StateEntry, storedValue } from "./read-state.js";
import { childrenOf, formatSteps, isEmpty, type Steps, textOf } from "./value-parts.js";

type HidingReason = "sensitive" | "oldRelease" | "derived" | "unmarked" | "lostRecord";

const notes: Readonly<Record<Exclude<HidingReason, "sensitive">, string>> = {
  oldRelease:
    "Attributes are hidden, because a state from a release before 1.8 does not record all of the values that are sensitive.",
  derived: "Some values are hidden, because they may come from a remote state's secret or from a copy of a secret.",
  lostRecord:
    "Values are hidden, because the record of which ones come from secrets cannot be read, or no longer goes back so far.",
  unmarked:
    "Values are hidden, because the state does not record which of them come from the workspace's sensitive variables.",
};

/** A part of a value that is not divided further. */
export interface ShownValue {
  /** As in `tags.Name` or `ingress[0].port`. */
  readonly path: string;
  /** Undefined if it is hidden. */
  readonly text: string | undefined;
  readonly hiddenAs: HidingReason | undefined;
}

export interface ValueChange {
  readonly path: string;
  readonly before: ShownValue | undefined;
  readonly after: ShownValue | undefined;
}

export interface EntryChange extends Pick<Difference, "action" | "taint" | "provider"> {
  /** Without the keys that come from secrets. */
  readonly address: string;
  readonly previousAddress?: string | undefined;
  /** Computed on demand, because the search for secrets is costly. */
  readonly values: () => readonly ValueChange[];
}

/** The sentences that say why values are hidden although they are not sensitive. */
export function hidingNotes(reasons: readonly ShownValue["hiddenAs"][]): readonly string[] {
  return [...new Set(reasons)].flatMap((reason) =>
    reason === undefined || reason === "sensitive" ? [] : notes[reason],
  );
}

/** Why the part of a value at these steps is hidden. Undefined if it is not. */
type Hiding = (steps: Steps) => HidingReason | undefined;

/** The reasons to hide all of an entry's values, although none is known to be secret. */
interface Doubts {
  /** Whether an attribute may lack the mark of its schema. The name is undefined for an output. */
  readonly isOld: (name: string | number | undefined) => boolean;
  readonly isDerived: boolean;
  readonly isLost: boolean;
  readonly isUnmarked: boolean;
}

/** The only way from the values of stored versions to a page or a terminal. */
export class StateViewer {
  readonly #rules: HidingRules;
  readonly #current: StateContents;
  readonly #hasUnmarkedSecrets: boolean;
  readonly #showsAll: boolean;
  readonly #isInSchema: KnownSecrets["isInSchema"];

  /** What one of the `shown` versions or the `current` one marks is hidden in all of them. */
  constructor(shown: readonly StateContents[], current: StateContents, known: KnownSecrets) {
    this.#rules = new HidingRules(shown, current, known);
    this.#current = current;
    this.#hasUnmarkedSecrets = known.hasUnmarkedSecrets === true;
    this.#showsAll = known.showsAll === true;
    this.#isInSchema = known.isInSchema;
  }

  /** Without the keys that come from secrets. */
  address(entry: StateEntry, version = this.#current): string {
    if (entry.kind === "output" || this.#showsAll) return entry.address;
    const { module, resource, key } = entry.instance;
    const calls = module.map((call) => [call.key, `module.${call.name}`] as const);
    return [...calls, [key, `${resource.type}.${resource.name}`] as const]
      .filter(([each, block]) => typeof each === "string" && this.#rules.isSecretKey(each, block, entry, version))
      .reduce((address, [each]) => address.replaceAll(formatInstanceKey(each), "[(sensitive)]"), entry.address);
  }

  /** Of an entry of the current version, in the order of their paths, without the attributes that are null or empty. */
  values(entry: StateEntry): readonly ShownValue[] {
    const isOutput = entry.kind === "output";
    const sides = sideOf(this.#current, entry.address);
    const hiding = isOutput ? this.#outputHiding(entry) : this.#hiding(entry, this.#doubts(sides));
    return partsOf(storedValue(entry), [], hiding)
      .filter(({ value }) => isOutput || !isEmpty(value))
      .map(({ shown }) => shown);
  }

  change(difference: Difference): EntryChange {
    const { entry, from, to, action, taint, provider } = difference;
    const address = this.address(entry, action === "removed" ? from : to);
    const moved = difference.previousAddress === undefined ? undefined : from.entries.get(difference.previousAddress);
    const previousAddress = moved && this.address(moved, from);
    return { address, previousAddress, action, taint, provider, values: () => this.#compare(difference) };
  }

  #compare({ entry, from, to, previousAddress = entry.address }: Difference): readonly ValueChange[] {
    const [before, after] = [sideOf(from, previousAddress), sideOf(to, entry.address)];
    const doubts = this.#doubts([...before, ...after]);
    const [here, there] = [this.#hiding(entry, doubts), this.#hiding({ ...entry, address: previousAddress }, doubts)];
    const hiding: Hiding = (steps) => here(steps) ?? there(steps);
    const index = (side: StateEntry | undefined): ReadonlyMap<string, Part> => {
      const isPrinted = side !== undefined && !doubts.isUnmarked && this.#rules.isPrintedOutput(side);
      const parts = side === undefined ? [] : partsOf(storedValue(side), [], isPrinted ? () => undefined : hiding);
      return new Map(parts.filter(({ value }) => !isEmpty(value)).map((part) => [part.shown.path, part]));
    };
    const [old, next] = [index(before[0]?.entry), index(after[0]?.entry)];
    return [...new Set([...next.keys(), ...old.keys()])]
      .filter((path) => !isDeepStrictEqual(old.get(path)?.value, next.get(path)?.value))
      .sort(new Intl.Collator("en", { numeric: true }).compare)
      .map((path) => ({ path, before: old.get(path)?.shown, after: next.get(path)?.shown }));
  }

  /** The API gives out today's outputs, so only a known secret hides one, whichever release has written it. */
  #outputHiding(output: StateEntry): Hiding {
    const doubts = { isLost: this.#current.marks.isLost, isUnmarked: this.#isUnmarked(this.#current) };
    const hiding = this.#hiding(output, { ...doubts, isOld: () => false, isDerived: false });
    const fromCopies = new Set(this.#rules.pathsFromCopies(output).map(formatSteps));
    return (steps) => (fromCopies.has(formatSteps(steps)) ? "sensitive" : hiding(steps));
  }

  #doubts(sides: readonly Side[]): Doubts {
    const isKnown = (entry: StateEntry, name: unknown): boolean =>
      entry.kind === "output" || this.#isInSchema?.(entry, String(name)) === true;
    return {
      isOld: (name) =>
        sides.some(
          ({ entry, version }) => !version.hasSchemaMarks && !(version.marks.isComplete && isKnown(entry, name)),
        ),
      isDerived: sides.some(({ entry, version }) => this.#rules.isDerived(entry, version)),
      isLost: sides.some(({ version }) => version.marks.isLost),
      isUnmarked: sides.some(({ version }) => this.#isUnmarked(version)),
    };
  }

  #isUnmarked({ marks }: StateContents): boolean {
    return this.#hasUnmarkedSecrets && !marks.isComplete;
  }

  #hiding({ address, kind }: StateEntry, { isOld, isDerived, isLost, isUnmarked }: Doubts): Hiding {
    const depthOfNames = kind === "output" ? 0 : 1;
    if (this.#showsAll) return () => undefined;
    if (isUnmarked) return (steps) => (steps.length === depthOfNames ? "unmarked" : undefined);
    const secret = new Set(this.#rules.secretPaths(address).map(formatSteps));
    return (steps) => {
      if (secret.has(formatSteps(steps))) return "sensitive";
      if (steps.length !== depthOfNames) return undefined;
      if (isLost) return "lostRecord";
      if (steps[0] !== "id" && isOld(steps[0])) return "oldRelease";
      return isDerived ? "derived" : undefined;
    };
  }
}

interface Side {
  readonly entry: StateEntry;
  readonly version: StateContents;
}

/** Empty if the version lacks the address. */
function sideOf(version: StateContents, address: string): readonly Side[] {
  const entry = version.entries.get(address);
  return entry === undefined ? [] : [{ entry, version }];
}

interface Part {
  readonly value: unknown;
  readonly shown: ShownValue;
}

/** A hidden part is not divided, so its keys and its length stay hidden too. */
function partsOf(value: unknown, steps: Steps, hiding: Hiding): readonly Part[] {
  const [hiddenAs, children] = [hiding(steps), childrenOf(value)];
  if (hiddenAs === undefined && children.length > 0)
    return children.flatMap(([step, child]) => partsOf(child, [...steps, step], hiding));
  return [{ value, shown: { path: formatSteps(steps), text: hiddenAs ? undefined : textOf(value), hiddenAs } }];
}
