import { quoted } from "@landform/diagnostics";
import { isPrimitiveAttribute, isProbeOfPackage, probed, viewKind } from "../strict-members.js";

/** A string or a number cannot report its use, so the read that gave it is remembered until the next one. */
export class LastRead {
  /** Some attribute that has been read is the string "false". A pattern reads several before any is tested. */
  hasReadFalseText = false;
  readonly #fail: (message: string) => never;
  #object: unknown;
  #name = "";
  #member: unknown;

  constructor(fail: (message: string) => never) {
    this.#fail = fail;
  }

  note(object: unknown, name: string, member: unknown): void {
    if (member === undefined && this.isAttribute(object) && !probed.test(name) && !isProbeOfPackage(name)) {
      const advice = /^\s*[[{]/.test(String(object)) ? " Parse it first, with JSON.parse." : "";
      this.#fail(`${this.#name} is a ${typeof object}, and has no member ${quoted(name)}.${advice}`);
    }
    this.#object = object;
    this.#name = name;
    this.#member = member;
    this.hasReadFalseText ||= member === "false" && this.isAttribute(member);
  }

  /** Whether `value` is the string, number or boolean that was just read from an attribute. */
  isAttribute(value: unknown): boolean {
    return value === this.#member && Object(value) !== value && isPrimitiveAttribute(this.#object, this.#name);
  }

  /** `operand` is compared with a number. */
  checkCount(operand: unknown): void {
    if (operand !== undefined || this.#member !== undefined) return;
    if (this.#name !== "length" && this.#name !== "size") return;
    if (this.#object instanceof Set || this.#object instanceof Map)
      this.#fail("A Set or Map has no length. Write size.");
    if (Array.isArray(this.#object)) this.#fail("A list has no size. Write length.");
    if (viewKind(this.#object) === "data") this.#fail(`A map has no ${this.#name}. Write Object.keys(map).length.`);
  }
}
