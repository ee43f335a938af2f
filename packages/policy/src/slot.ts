import { isSecret, type Value, walkValue } from "@landform/cty";
import { textsIn } from "@landform/plan";
import { type BlockSchema, impliedType, markSensitive } from "@landform/schema";
import { isUnknown, type PolicyValue } from "./policy-value.js";
import type { Reader } from "./strict-members.js";
import { type ViewOptions, valueView } from "./value-view.js";

export interface SlotOptions extends Partial<Pick<ViewOptions, "owner" | "isExpected">> {
  readonly key: string;
  /** The address of the item that has the value. */
  readonly address: string;
  /** Called on first use: most policies read few values. */
  readonly planned: () => Value;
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
  #current: Value | undefined;
  #view: PolicyValue | undefined;
  /** A policy may remember any value that it was shown. */
  readonly #shown: Value[] = [];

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

  /** `undefined` restores the planned value. */
  set(value: Value | undefined): void {
    this.#current = value;
    this.#view = undefined;
  }

  read(): PolicyValue {
    this.#reader().read(this.key);
    const onUnknown = (): void => this.#reader().readUnknown(this.key);
    if (this.#view === undefined) {
      const { schema, owner = this.address, isExpected = () => false } = this.#options;
      const value = this.#current ?? this.planned;
      const fail = (message: string): never => this.#reader().fail(message);
      const onList: Reader["listed"] = (...listing) => this.#reader().listed(...listing);
      this.#shown.push(value);
      this.#view = valueView(value, schema && impliedType(schema), { owner, isExpected, onUnknown, onList, fail });
    }
    if (isUnknown(this.#view)) onUnknown();
    return this.#view;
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
