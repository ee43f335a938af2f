// Blocks with more instances than an apply has places. Their objects are members, which have no name and overwrite each other.
//
// A graph's `crowds` are `{ label, type, module, size, prefix, createsFirst, takes }`. An instance's principal is the `prefix` and
// its index. A crowd depends on nothing, and nothing depends on it. So its deletions are ready as soon as an apply starts.

/** Both types manage the same members. */
export const memberTypes = ["cloud_member", "cloud_membership"];

/** The module that a crowd can move to. */
const crowdModule = "crowds";

export const isOfCrowd = ({ owner }) => owner?.includes("crowd") === true;
export const addressOfCrowd = ({ module, type, label }) => `${module && `module.${module}.`}${type}.${label}`;

/** Each returns the crowds that take the place of one. No edit comes with a `moved` block. `number` is the commit's. */
export const crowdEdits = {
  "rename to an earlier address": (crowd, number) => [{ ...crowd, label: `a${9 - number}crowd` }],
  "rename to a later address": (crowd, number) => [{ ...crowd, label: `z${number}crowd` }],
  "change the type": (crowd) => [{ ...crowd, type: memberTypes.find((type) => type !== crowd.type) }],
  "move between modules": (crowd) => [{ ...crowd, module: crowd.module === "" ? crowdModule : "" }],
  "pass the principals to a new block": (crowd, number) => [
    { ...crowd, label: `a${9 - number}crowd` },
    { ...crowd, prefix: `${crowd.prefix}${number}-`, takes: undefined },
  ],
};

/** Give the first commit a crowd, and edit it in most others. */
export function addCrowds(commits, random) {
  const size = random.pick([11, 12, 15]);
  const type = random.pick(memberTypes);
  let crowds = [{ label: "mcrowd", type, module: "", size, prefix: "user", createsFirst: random.chance(0.3) }];
  for (const [number, commit] of commits.entries()) {
    if (number > 0 && random.chance(0.7)) {
      const [crowd, ...others] = crowds;
      const edited = random.pick(editsFor(crowd))({ ...crowd, takes: random.pick([undefined, "10m"]) }, number);
      crowds = [...edited, ...others];
      // If a deletion fails, its repetition removes the new member, in Terraform too.
      commit.trouble = undefined;
    }
    commit.graph.crowds = crowds;
    commit.graph.modules[crowdModule] = {};
  }
}

/** With `create_before_destroy`, a replacement frees its principals too late for any tool. */
function editsFor({ createsFirst }) {
  const { "pass the principals to a new block": passing, ...others } = crowdEdits;
  return [...Object.values(others), ...(createsFirst ? [] : [passing])];
}
