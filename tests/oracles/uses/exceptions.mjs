// Where `uses` falls short. The oracle fails if a listed case passes, or has another fault.

const needlessDoubt = /^needlessly doubts output\.decoy$/;

/** The forms of expression through which `uses` cannot follow a part. In a generated repository, only these excuse a doubt. */
export const doubtedForms = [
  {
    cases: ["values"],
    example: "values(local.ids)[1]",
    fault: needlessDoubt,
    reason: "`uses` does not know which key of a map has which index.",
  },
  {
    cases: ["for over a map"],
    example: "[for each in terraform_data.keyed : each.id][1]",
    fault: needlessDoubt,
    reason: "`uses` does not know which key of a map has which index.",
  },
  {
    cases: ["merge"],
    example: 'merge({ for key, id in local.ids : key => id }, { p = "new" })',
    fault: needlessDoubt,
    reason: "`uses` knows only the keys of a literal object, so it doubts a member that a later argument replaces.",
  },
  {
    cases: ["jsondecode"],
    example: "jsondecode(jsonencode(local.ids)).q",
    fault: needlessDoubt,
    reason: "`uses` does not follow the parts of a value through a text.",
  },
];

export const failingSeeds = [
  {
    cases: [27],
    fault: /^root1:module\.child1_a\.var\.in1: is wrongly certain of root2:module\.child3_b\./,
    reason: "Two calls of `merge` replace both members of a map whose keys `uses` does not know, so it expects others.",
  },
];
