// The findings that do not fail the oracle. They are still counted.

/** @type {{ seeds: number[], kind: "leak" | "mask", views: string[], reason: string }[]} */
const exceptions = [
  {
    seeds: [1002, 1008, 1010, 1011, 1014, 1016, 1021, 1025, 1034, 1036, 1038, 1040, 1047, 1049, 1056],
    kind: "mask",
    views: ["show -markdown", "comment"],
    reason: "A summary omits the old elements of a collection that becomes unknown, with or without a secret.",
  },
  {
    seeds: [1003, 1021],
    kind: "mask",
    views: ["show", "state pages"],
    reason:
      "The edit passes a plain value to a module's sensitive variable. Terraform shows the provider's copy of it.",
  },
];

export function isException(seed, { kind, view }) {
  return exceptions.some((each) => each.seeds.includes(seed) && each.kind === kind && each.views.includes(view));
}
