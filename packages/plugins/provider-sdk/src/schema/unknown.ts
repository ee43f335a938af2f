/** The placeholder for a value that is not known until apply. Test for it with `isUnknown`. */
export interface Unknown {
  readonly kind: "unknown";
}

/** JSON omits it, as it omits `undefined`, so a hook can send `planned` to a service. */
export const unknown: Unknown = Object.freeze(
  Object.defineProperty<Unknown>({ kind: "unknown" }, "toJSON", { value: () => undefined }),
);

export function isUnknown(value: unknown): value is Unknown {
  return value === unknown;
}
