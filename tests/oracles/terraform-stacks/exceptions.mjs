const reasons = [
  {
    seeds: [67, 68, 123, 132],
    reason:
      "A destroy has a removed block for one key of a component with dependents. The runtime stops with an internal error, and landform destroys everything.",
  },
  {
    seeds: [170],
    reason:
      "The runtime fails to plan a step in which one component is forgotten and another destroyed, with an error about a null value. landform applies it.",
  },
  { seeds: [182], reason: "The runtime finds a cycle among the changes of one component, which landform orders." },
  { seeds: [117], reason: "After the destroy of a Stack without objects, the runtime keeps an unknown output." },
  {
    seeds: [54, 73, 77],
    reason:
      "A component fails halfway through a create_before_destroy replacement. The runtime loses track of the old object, and landform destroys it in the next apply.",
  },
  {
    seeds: [54, 105],
    reason:
      "A component that fails also has unknown keys. landform leaves more of it to the next round, so it fails later and has applied other parts of it by then.",
  },
];

/** The seeds whose stories end otherwise than with the runtime. */
export const exceptions = new Set(reasons.flatMap(({ seeds }) => seeds));
