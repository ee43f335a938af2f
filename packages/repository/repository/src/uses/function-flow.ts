import {
  afterMove,
  asSet,
  type Doubt,
  type Entry,
  either,
  entryOf,
  everyKey,
  type Flow,
  forCollections,
  type Key,
  madeFrom,
  memberOf,
  mixed,
  noted,
  ownTraces,
  record,
  reshaped,
  soleCollection,
  tracesIn,
  tuple,
  unrelated,
  whole,
} from "./flow.js";

/** The result of a function, other than one that selects by a key. */
export function functionFlow(name: string, args: readonly Flow[]): Flow {
  const [first = unrelated, ...others] = args;
  switch (name) {
    case "sensitive":
    case "nonsensitive":
    case "ephemeralasnull":
    case "tolist":
    case "tomap":
      return first;
    case "try":
    case "coalesce":
    case "coalescelist":
      return either([unrelated, ...args]);
    case "merge":
      return merged(args);
    case "length":
      return sizeOf(first);
    case "keys":
      return listFrom(first, (entry) => entry.key);
    case "one":
      return anyElementOf(first);
    case "toset":
    case "setunion":
    case "compact":
    case "distinct":
      return asSet(either(args));
    case "concat":
      return listFrom(either(args));
    case "flatten":
      return listFrom(leavesOf(first));
    case "values":
    case "reverse":
    case "slice":
    case "sort":
      return either([listFrom(first), madeFrom(...others)]);
    case "zipmap":
      return zipped(first, others[0] ?? unrelated);
    default:
      return unknownResult(name, args);
  }
}

/** The result of a function that may put the parts of its arguments anywhere. */
export function unknownResult(name: string, args: readonly Flow[]): Flow {
  const detail = `It takes a part of what ${name} gives. Selecting the part first would settle it.`;
  const direct = args.flatMap(ownTraces).filter(({ doubt }) => doubt === undefined);
  const inside = args.flatMap(tracesIn);
  const isDirect = new Set(direct.map(({ range }) => range));
  const parts = mixed(
    inside.filter(({ range }) => !isDirect.has(range)),
    { reason: "unknown-function", detail },
  );
  return direct.length === 0 ? parts : either([whole(direct), parts]);
}

/** What decides which members a collection has. */
export function sizeOf(flow: Flow): Flow {
  return madeFrom(entryOf(flow, everyKey).key);
}

/** An element that is taken out of a list also depends on what decides the list's members, such as a loop's condition. */
export function anyElementOf(list: Flow): Flow {
  const [element, size] = [memberOf(list, everyKey), sizeOf(list)];
  return size === unrelated ? element : either([element, size]);
}

/** A later object hides the members of earlier ones that it is known to have. */
export function merged(objects: readonly Flow[]): Flow {
  const namesOf = (flow: Flow) => soleCollection(flow)?.names;
  const visible = objects.map((object, index) => {
    const hidden = objects.slice(index + 1).flatMap((later) => [...(namesOf(later) ?? [])]);
    return entriesWithout(object, new Set(hidden));
  });
  const entry = (key: Key): Entry => {
    const entries = visible.map((entryAt) => entryAt(key));
    return { key: either(entries.map((each) => each.key)), value: either(entries.map((each) => each.value)) };
  };
  const names = objects.every(namesOf) ? new Set(objects.flatMap((each) => [...(namesOf(each) ?? [])])) : undefined;
  return { kind: "collection", isList: false, entry, names };
}

const hiddenDoubt: Doubt = {
  reason: "unknown-function",
  detail: "A later argument of merge may replace the member that has it. A literal key would settle it.",
};

/** No object has a member of this name, so it selects only what all members have in common. */
const anyOtherName = "\0";

/** The entries of an object, other than those with the `hidden` names. */
function entriesWithout(object: Flow, hidden: ReadonlySet<string>): (key: Key) => Entry {
  const names = soleCollection(object)?.names;
  if (names !== undefined) {
    const kept = [...names.difference(hidden)];
    const rest = record(kept, (name) => memberOf(object, name));
    return (key) => entryOf(rest, key);
  }
  return (key) => {
    if (typeof key === "string") return entryOf(hidden.has(key) ? unrelated : object, key);
    const entry = entryOf(object, key);
    if ([...hidden].every((name) => tracesIn(memberOf(object, name)).length === 0)) return entry;
    const common = entryOf(key === everyKey ? object : unrelated, anyOtherName);
    const doubted = (part: keyof Entry): Flow => either([common[part], noted(entry[part], { doubt: hiddenDoubt })]);
    return { key: doubted("key"), value: doubted("value") };
  };
}

/** A list with one element for each entry of `source`, at any position. */
function listFrom(source: Flow, element = (entry: Entry): Flow => entry.value): Flow {
  const entry = (key: Key): Entry => {
    const found = entryOf(source, afterMove(key));
    return { key: key === everyKey ? madeFrom(found.key) : unrelated, value: element(found) };
  };
  return reshaped(source, { kind: "collection", isList: true, entry });
}

/** A list of what is left when all nested lists are unpacked. */
const leavesOf: (flow: Flow) => Flow = forCollections((flow) => {
  if (!flow.isList) return tuple([flow]);
  const { key, value } = entryOf(flow, everyKey);
  const entry = (wanted: Key): Entry => ({
    key: either([key, entryOf(leavesOf(value), wanted).key]),
    value: memberOf(leavesOf(memberOf(flow, wanted)), wanted),
  });
  return { kind: "collection", isList: true, entry };
});

function zipped(keys: Flow, values: Flow): Flow {
  const entry = (key: Key): Entry => ({
    key: memberOf(keys, afterMove(key)),
    value: either([memberOf(values, afterMove(key)), whole(ownTraces(keys))]),
  });
  return reshaped(either([keys, values]), { kind: "collection", isList: false, entry });
}
