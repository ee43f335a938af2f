// The findings that do not fail the oracle. They are still counted.

/** @type {{ seed: number, kind: "leak" | "mask", views: string[], reason: string }[]} */
const exceptions = [];

export function isException(seed, { kind, view }) {
  return exceptions.some((each) => each.seed === seed && each.kind === kind && each.views.includes(view));
}
