import { asList, asMap, isSecret, isWhollyKnown, type Type, type Value, walkValue } from "@landform/cty";
import { textsIn } from "@landform/plan";
import { type BlockSchema, impliedType, markSensitive } from "@landform/schema";
import type { PolicyValue } from "./policy-value.js";
import type { Reader } from "./strict-members.js";
import { isUnsettled, type ViewOptions, valueView } from "./value-view.js";

export interface SlotOptions extends Partial<Pick<ViewOptions, "owner" | "isExpected">> {
  readonly key: string;
  /** The address of the item that has the value. */
  readonly address: string;
  /** Called on first use: most policies read few values. */
  readonly planned: () => Value;
  /** For a value that the apply evaluates anew: the planned one, with the parts that may differ by then unknown. */
  readonly lasting?: () => Value;
  readonly schema?: BlockSchema | undefined;
  /** Whether an attribute of this name, or with `undefined` the whole value, is a secret without being marked as one. */
  readonly isSecret?: (name: string | undefined) => boolean;
}

/** One value that policies can read. It starts as planned, and is replaced as the apply learns more. */
export class Slot {
  readonly key: string;
  readonly address: string;
  readonly #options: SlotOptions;
  readonly #reader: () => Reader;
  #planned: Value | undefined;
  #lasting: Value | undefined;
  #current: Value | undefined;
  /** Under the slot itself, or for a trial under its `unset`. */
  readonly #views = new WeakMap<object, WeakMap<Value, PolicyValue>>();
  /** A policy has read an unknown part. */
  #wasAwaited = false;
  /** A policy may remember any value that it was shown. */
  readonly #shown = new Set<Value>();

  constructor(options: SlotOptions, reader: () => Reader) {
    this.key = options.key;
    this.address = options.address;
    this.#options = options;
    this.#reader = reader;
  }

  get planned(): Value {
    this.#planned ??= this.#options.planned();
    return this.#planned;
  }

  get current(): Value {
    return this.#current ?? this.planned;
  }

  /** The plan does not store its value. */
  get isEarly(): boolean {
    return this.#options.lasting !== undefined;
  }

  /** `undefined` restores the planned value. */
  set(value: Value | undefined): void {
    this.#current = value;
  }

  read(): PolicyValue {
    const reader = this.#reader();
    reader.read(this.key, "");
    const value = (reader.isAsPlanned ? undefined : this.#current) ?? this.planned;
    const owner = reader.unset ?? this;
    const views = this.#views.get(owner) ?? new WeakMap<Value, PolicyValue>();
    const view = views.get(value) ?? this.#show(value, reader.unset);
    this.#views.set(owner, views.set(value, view));
    if (isUnsettled(view)) this.#readUnknown("");
    return view;
  }

  /** Whether the planned value is unknown at a `location` that a `Reader` has received. */
  isUnknownAt(location: string): boolean {
    return isUnknownAt(this.planned, location);
  }

  /** Whether the apply may have another value there, although the planned one may be known. */
  mayChangeAt(location: string): boolean {
    this.#lasting ??= this.#options.lasting?.();
    return this.#lasting !== undefined && isUnknownAt(this.#lasting, location);
  }

  #show(value: Value, unset: Reader["unset"]): PolicyValue {
    const { schema, owner = this.address, isExpected = () => false } = this.#options;
    const view = valueView(value, schema && impliedType(schema), {
      owner,
      isExpected,
      unset,
      onUnset: (...attribute) => this.#reader().sawUnset(...attribute),
      onUnknown: (location) => this.#readUnknown(location),
      onKnown: this.#wasAwaited || this.isEarly ? (location) => this.#reader().read(this.key, location) : undefined,
      onList: (...listing) => this.#reader().listed(...listing),
      onNoBlocks: (location, name) => this.#reader().readNoBlocks(this.key, location, name),
      onSought: (path) => this.#reader().soughtAttribute(owner, path),
      doubt: (message) => this.#reader().doubt(message),
      fail: (message) => this.#reader().fail(message),
    });
    this.#shown.add(value);
    return view;
  }

  #readUnknown(location: string): void {
    this.#wasAwaited = true;
    this.#reader().readUnknown(this.key, location);
  }

  /** The secrets in the values that have been read. */
  get secrets(): readonly string[] {
    const { schema, isSecret: isUnmarkedSecret } = this.#options;
    const secrets: Value[] = [];
    for (const value of this.#shown) {
      walkValue(schema === undefined ? value : markSensitive(value, schema), (path, part) => {
        const step = path.at(-1);
        const isUnmarked = step?.kind !== "index" && isUnmarkedSecret?.(step?.name) === true;
        const isHidden = isSecret(part.marks) || part.marks.has("ephemeral") || isUnmarked;
        if (isHidden) secrets.push(part);
        return !isHidden;
      });
    }
    return secrets.flatMap(textsIn);
  }
}

function isUnknownAt(value: Value, location: string): boolean {
  let part: Value | undefined = value;
  for (const step of location.split("/").slice(1).map(decodeURIComponent)) {
    if (part?.kind !== "known") return false;
    const { kind }: Type = part.type;
    if (kind === "map" || kind === "object") part = asMap(part).get(step);
    else part = kind === "list" || kind === "set" || kind === "tuple" ? asList(part)[Number(step)] : undefined;
  }
  return part?.kind === "unknown" || (part?.type.kind === "set" && !isWhollyKnown(part));
}
