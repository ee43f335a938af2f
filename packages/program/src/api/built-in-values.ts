// The built-in objects that are data, can be changed, and show their content in no member of their own.
import { createHash } from "node:crypto";

/** A copy of `value`, if it is one of them. */
export function copyOfBuiltIn(value: object): object | undefined {
  if (value instanceof Date && value.constructor === Date) return new Date(value);
  if (value instanceof URL && value.constructor === URL) return new URL(value);
  if (value instanceof URLSearchParams && value.constructor === URLSearchParams) return new URLSearchParams(value);
  if (Buffer.isBuffer(value)) return Buffer.from(value);
  return ArrayBuffer.isView(value) ? structuredClone(value) : undefined;
}

/** A primitive that changes whenever `value` does, if it is one of them. */
export function stateOfBuiltIn(value: unknown): string | number | undefined {
  if (value instanceof Date) return value.getTime();
  if (value instanceof URL || value instanceof URLSearchParams) return value.toString();
  if (value instanceof RegExp) return value.lastIndex;
  if (value instanceof ArrayBuffer) return stateOfBuiltIn(new Uint8Array(value));
  if (!ArrayBuffer.isView(value)) return undefined;
  return createHash("sha256")
    .update(new Uint8Array(value.buffer, value.byteOffset, value.byteLength))
    .digest("base64");
}
