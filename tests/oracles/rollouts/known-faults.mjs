// The fleets that break a promise, by the number of retries. The oracle fails if one of them holds, or has another fault.

const beforeSick = /^a sound member goes down before a sick one is repaired$/;
const besideDead = /^a sound member goes down beside a dead one$/;

const sharedCheck = {
  fault: beforeSick,
  reason:
    "Each member's check sees the whole cluster, so it also fails for the sound member of a wave of two. The repair changes both together, which the rule allows.",
};

const missingPeers = {
  fault: /^an error of landform's own \(.*Value of a later member is not available\)$/,
  reason:
    "A sibling lists all its peers, and its damaged member is repaired before new members join, so some peers do not exist yet. The graph orders whole blocks, so the plan cannot tell that sibling from one that needs only its own node.",
};

const sharedCheckAfterLoss = {
  cases: [9031, 9124, 9214, 9257],
  reason:
    "All nodes are rebuilt, one is sick, and each member's check sees the whole cluster. All checks fail alike, so the repair starts with a sound member.",
};

export const knownFaults = {
  0: [
    { cases: [42], ...sharedCheck },
    { cases: [173], ...missingPeers },
    {
      cases: [6],
      fault: /^an error of landform's own \(Objects have old values of other members\)$/,
      reason:
        "The members have the ID of a seed that is itself a member. Damaged and new members go before the sound seed, and the rest go by address, so they get its old ID and need a second apply.",
    },
  ],
  2: [
    { cases: [42, 9065, 9155, 9234, 9251, 9288, 9312, 9365, 9396, 9408, 9433, 9470], ...sharedCheck },
    { cases: [9065], ...missingPeers },
    { ...sharedCheckAfterLoss, fault: besideDead },
    { ...sharedCheckAfterLoss, fault: beforeSick },
    {
      cases: [9149],
      fault: /^the apply succeeds with a fault that an earlier one has reported$/,
      reason:
        "The apply repairs the member, which then dies unseen. The oracle takes that death for the reported fault.",
    },
    {
      cases: [9220],
      fault: /^a needless refusal \(Cannot roll out fleet_node\.\*\)$/,
      reason:
        "The advised `-target` also selects the sound seed, on which the sick member depends. That makes two waves without a check, so the plan is refused. Accepting it would take the seed down beside sick members.",
    },
    {
      cases: [9293],
      fault: beforeSick,
      reason:
        "The only check is the cluster's. It fails after a wave of two, before their old nodes are deleted, so both are unfinished. The revert changes both together, which the rule allows.",
    },
    {
      cases: [9309],
      fault: besideDead,
      reason:
        "The only check is the cluster's. Another member dies during a wave, so the check fails and the wave's member stays unfinished. Nothing shows which is down, and the revert starts with that member.",
    },
    {
      cases: [9487],
      fault: besideDead,
      reason:
        "The only check is the cluster's. A wave of two fails with one member down and one still up, and a third dies. The check would fail for the first anyway, so the retry finishes the wave without it.",
    },
  ],
};
