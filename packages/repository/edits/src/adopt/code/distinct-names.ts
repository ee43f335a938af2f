import { identifierNames, stringsIn } from "../../plain/data.js";
import type { FoundObject } from "../objects/found-object.js";
import { tagsOf } from "../objects/object-names.js";
import { nameInArn } from "../objects/value-paths.js";
import type { Secrets } from "../secrets.js";
import { looksGenerated } from "./argument-names.js";
import { blockName, givenNameInSnakeCase, snakeCase } from "./block-names.js";
import type { Parents } from "./overlaps.js";

/** The most suffixes to add to a block's name. More would be harder to read than a counter. */
const mostAdditions = 3;
const longestAddition = 40;

/**
 * The arguments by which people usually distinguish objects, in order of preference. A parent's name is preferred to
 * these, and they to other arguments and tags.
 */
const distinguishingArguments = [/zone$|^region$|^location$/, /^type$/, /port$/, /protocol$/, /cidr/];

/**
 * Choose a name for each object's resource block. If two objects of one type would get the same name, suffixes from
 * their arguments tell them apart.
 */
export function blockNames(
  objects: readonly FoundObject[],
  parents: Parents<FoundObject>,
  secrets: Secrets,
): ReadonlyMap<FoundObject, string> {
  const names = new Map(objects.map((object) => [object, blockName(object, parents, secrets)]));
  for (let round = 0; round < mostAdditions; round++) {
    const groups = [...Map.groupBy(objects, (object) => `${object.type}.${names.get(object)}`).values()];
    for (const group of groups.filter(({ length }) => length > 1)) {
      const traits = group.map((object) => distinguishingWords(object, parents, secrets));
      const best = mostDistinguishingArgument(traits);
      for (const [index, object] of group.entries()) {
        const name = names.get(object) ?? "";
        const addition = best === undefined ? undefined : traits[index]?.get(best);
        if (addition !== undefined) names.set(object, appendNameSuffix(name, addition));
      }
    }
  }
  return names;
}

/** Append a suffix to a block name, without repeating the words that both start with. */
function appendNameSuffix(name: string, addition: string): string {
  if (`_${name}_`.includes(`_${addition}_`)) return name;
  const own = name.split("_");
  const added = addition.split("_");
  return [...own, ...added.slice(added.findIndex((word, index) => word !== own[index]))].join("_");
}

/** The argument with the most distinct values among objects that share a name. On a tie, the first. */
function mostDistinguishingArgument(traits: readonly ReadonlyMap<string, string>[]): string | undefined {
  const partsBy = (argument: string): number => new Set(traits.map((each) => each.get(argument))).size;
  const all = [...new Set(traits.flatMap((each) => [...each.keys()]))].map((name) => ({ name, parts: partsBy(name) }));
  return all.filter(({ parts }) => parts > 1).sort((a, b) => b.parts - a.parts)[0]?.name;
}

/** For each argument of an object, the words that could be added to its block's name to make the name unique. */
function distinguishingWords(
  object: FoundObject,
  parents: Parents<FoundObject>,
  secrets: Secrets,
): ReadonlyMap<string, string> {
  const traits = new Map<string, string>();
  for (const { parent, argument } of parents.of(object)) {
    const name = givenNameInSnakeCase(parent, secrets);
    if (name !== undefined && !traits.has(argument)) traits.set(argument, name);
  }
  const settable = [...object.schema.attributes]
    .filter(
      ([name, { required, optional, sensitive }]) =>
        (required || optional) && !sensitive && !identifierNames.includes(name),
    )
    .map(([name]) => name);
  const preferred = distinguishingArguments.flatMap((pattern) => settable.filter((name) => pattern.test(name)));
  for (const argument of new Set([...preferred, ...settable])) {
    const words = traits.has(argument) ? undefined : nameSuffixForArgument(argument, object.data[argument], secrets);
    if (words && words.length <= longestAddition) traits.set(argument, words);
  }
  for (const [key, text] of tagsOf(object.data)) {
    const words = nameSuffixForArgument(key, text, secrets);
    if (words && words.length <= longestAddition) traits.set(`tags.${key}`, words);
  }
  return traits;
}

const madeUpId = /[\da-f]{8}/i;

/**
 * The name suffix for an argument's value. A number gets the argument's last word, as in `port_443`, so that it is not
 * mistaken for a counter.
 */
function nameSuffixForArgument(argument: string, data: unknown, secrets: Secrets): string | undefined {
  const noun = argument.split("_").at(-1);
  if (typeof data === "number") return data > 0 ? snakeCase(`${noun} ${data}`) : undefined;
  const [text, ...others] = Array.isArray(data) || typeof data === "string" ? stringsIn(data) : [];
  if (text === undefined || others.length > 0 || madeUpId.test(nameInArn(text))) return undefined;
  if (/_ids?$/.test(argument) && looksGenerated(text)) return undefined;
  if (secrets.isSecret(text, argument) || secrets.isSensitiveValue(text)) return undefined;
  if (text === "0.0.0.0/0") return "anywhere";
  if (text === "::/0") return "anywhere_ipv6";
  return snakeCase(/^-?\d+$/.test(text) ? `${noun} ${text}` : nameInArn(text));
}
