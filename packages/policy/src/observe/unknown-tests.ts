import type { UserFiles } from "@landform/typescript";
import { isUnknown } from "../policy-value.js";
import { currentSite, type Site } from "./sites.js";

const equalUnknowns =
  "It compares two unknown values, which are always equal. During the apply, one may be known before the other, and a denial then stops it halfway. Test both with isUnknown first.";

/** The unknown values that one call of a check has tested as if they were known, as in `"owner" in tags`. */
export class UnknownTests {
  #last: { readonly owner: string; readonly name: string } | undefined;
  /** By the address of an item, the name of such a value in it. */
  readonly #tested = new Map<string, string>();

  /** By their messages. */
  readonly doubts = new Map<string, Site>();
  readonly #files: UserFiles;

  constructor(files: UserFiles) {
    this.#files = files;
  }

  noteComparison(left: unknown, right: unknown): void {
    if (this.doubts.size === 0 && isUnknown(left) && isUnknown(right))
      this.doubts.set(equalUnknowns, currentSite(this.#files));
  }

  /** A sentence to append to the message of an operation that has failed for `operand`, or nothing. */
  adviceFor(operand: unknown): string {
    if (this.#last === undefined || !isUnknown(operand)) return "";
    return `. The policy has last read ${this.#last.name}, which is not known until apply. Skip or deny the value if isUnknown(value): a policy that skips it runs again with the real one.`;
  }

  noteRead(owner: string, name: string): void {
    this.#last = { owner, name };
  }

  /** All unknown values are one object, so an operand is taken for the one that was read last. */
  note(...operands: readonly unknown[]): void {
    if (this.#last !== undefined && operands.some(isUnknown)) this.#tested.set(this.#last.owner, this.#last.name);
  }

  /** The check has asked `isUnknown`, so it means what it reports about the last value. */
  noteRecognized(): void {
    if (this.#last !== undefined && this.#tested.get(this.#last.owner) === this.#last.name)
      this.#tested.delete(this.#last.owner);
  }

  /** A paragraph to append to a denial of the item at `address`, or nothing. */
  remark(address = this.#last?.owner): string {
    const name = address === undefined ? undefined : this.#tested.get(address);
    if (name === undefined) return "";
    return `\n\nThe policy has tested a value that is not known until apply, after reading ${name}. If the denial rests on that, skip the value if isUnknown(value): the policy then runs again with the real one.`;
  }
}
