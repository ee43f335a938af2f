import { quoted } from "@landform/diagnostics";
import { isPrimitiveAttribute, isProbeOfPackage, misspelledName, probed, viewKind } from "../strict-members.js";

/** The members of an output, which may be of any type. */
const anyValue = /^(?:after|before)$/;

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
    if (member === undefined && !probed.test(name) && !isProbeOfPackage(name)) this.#checkMissing(object, name);
    this.#object = object;
    this.#name = name;
    this.#member = member;
    this.hasReadFalseText ||= member === "false" && this.isAttribute(member);
  }

  #checkMissing(object: unknown, name: string): void {
    const hasLength = typeof object === "string" || Array.isArray(object);
    if (hasLength && misspelledName(name, ["length"]) !== undefined)
      this.#fail(`A list or a string has no member ${quoted(name)}. Did you mean "length"?`);
    const isOfItem =
      hasLength && object === this.#member && viewKind(this.#object) === "item" && !anyValue.test(this.#name);
    if (!isOfItem && !this.isAttribute(object)) return;
    const advice = typeof object === "string" && /^\s*[[{]/.test(object) ? " Parse it first, with JSON.parse." : "";
    const kind = Array.isArray(object) ? "list" : typeof object;
    this.#fail(`${this.#name} is a ${kind}, and has no member ${quoted(name)}.${advice}`);
  }

  /** Whether `value` is the string, number or boolean that was just read from an attribute. */
  isAttribute(value: unknown): boolean {
    return value === this.#member && Object(value) !== value && isPrimitiveAttribute(this.#object, this.#name);
  }

  /** If `operand` is the `length` or `size` that a map of the plan lacks, the number of its keys. */
  meantCount(operand: unknown): number | undefined {
    if (operand !== undefined || this.#member !== undefined || !/^(?:length|size)$/.test(this.#name)) return undefined;
    const isMap = viewKind(this.#object) === "data" && !Array.isArray(this.#object);
    return isMap ? Object.keys(Object(this.#object)).length : undefined;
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
