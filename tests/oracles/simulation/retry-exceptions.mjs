// The seeds that break a promise of `simulate.mjs --retry`. A listed seed fails if it passes, or if it has another fault.

const secondCopy = /^exit code 0: the cloud has a second copy of /;

export const retryExceptions = [
  {
    cases: [91010, 91052, 93060, 93103, 93131, 93232, 93271, 93316, 93381, 93475, 93520, 93543],
    fault: /^advice fails: the cloud has ignored the update of /,
    reason: "The cloud also ignores an update that no apply has read back or reported.",
  },
  {
    cases: [92021],
    fault: /^advice fails: The cloud says: The name \d+ already exists/,
    reason: "A block was renamed without `moved`, and its name was taken before the kill too.",
  },
  {
    cases: [93039, 93057, 93178, 93339, 93445, 93450, 93457, 93489, 93587],
    fault: /^advice fails: The cloud says: The (name \S+ already exists|priority \d+ is taken)/,
    reason:
      "After the advice, a change needs a name or a priority that is taken. Release 0.11.0 fails for the same cause.",
  },
  {
    cases: [93025, 93164, 93539],
    fault: secondCopy,
    reason: "A parent is renamed in place, so the provider reports its child as gone although it exists.",
  },
  {
    cases: [93368, 93402],
    fault: secondCopy,
    reason: "By chance an ID consists of the object's arguments, so creating it again seems to overwrite it.",
  },
  {
    cases: [93191],
    fault: secondCopy,
    reason: "A killed replacement has created its new object. The retry creates nothing, so it only warns of that one.",
  },
];
