import type { SearchRequest } from "@landform/project/search";
import { type FlagValues, flag } from "@landform/system";
import type { OptionHelp } from "./help.js";

/** The first two are lists, so that a second one is refused, and does not silently replace the first. */
export const searchFlags = {
  contains: flag.list(),
  where: flag.list(),
  show: flag.list(),
  id: flag.optionalString(),
  json: flag.bool(),
};

export const searchOptions: readonly OptionHelp[] = [
  { flag: "-contains=TEXT", text: "Only objects with a string that contains this text. Prints where it is." },
  { flag: "-where=CONDITION", text: "Only objects for which this HCL is true. The object is self." },
  { flag: "-show=EXPRESSION", text: "Print this value of each object, such as self.arn. Can be repeated." },
  { flag: "-json", text: "Print one JSON document." },
];

export const searchHelp =
  'With -contains, -where or -show, it searches only managed objects, unless an address names "data.". It exits with 1 if the answer is not complete.';

/** A text if the flags are used wrongly. */
export function searchRequest(
  { contains, where, show, id }: FlagValues<typeof searchFlags>,
  addresses: readonly string[],
  showSensitive: boolean,
): SearchRequest | string {
  if (contains.length > 1 || where.length > 1)
    return "Give -contains and -where only once. Join conditions with && or ||.";
  return {
    addresses: addresses.length > 0 ? addresses : undefined,
    id,
    contains: contains[0],
    where: where[0],
    show,
    showSensitive,
  };
}
