// The name waits may take too many or too few arguments, which costs an apply only a wait. A refusal needs
// exactly those of which the ID is made.
import type { BlockSchema } from "@landform/schema";
import { type Fields, metadataNameFields } from "../common/fields.js";
import { delimited } from "../common/object-names.js";
import { globalIdNames } from "../shared-objects/proof.js";

/** The arguments that decide which object a creation reaches. */
export interface Naming {
  readonly name: string;
  readonly scope: readonly string[];
}

interface Argument {
  readonly name: string;
  readonly text: string;
}

const arnPrefix = /^arn:(?:[^:]*:){4}/;
/** Stands for an argument in an ID. */
const slot = "\n";
/** Secrets Manager appends six characters to a name that is unique already. */
const endsWithSlot = /\n(?:-\w{6})?\W*$/;
/** A serial number can equal a size or a port by chance. */
const smallNumber = /^\d{1,5}$/;
const parentArgument = /(?:_name|_id|_arn|_identifier|^parent|^bucket)$/;
/** An ID often omits these, or has them only if they are set. */
const qualifiers = ["namespace", "event_bus_name", "set_identifier", "qualifier"];
const providerDefaults = ["region", "project"];
/** A cluster gives each object a `uid`, so two that differ in it are in two clusters. */
const placeAttributes = ["bucket", "cluster", "database", "host", "location", "repository", "server", "uid", "zone"];

/** Undefined if the service has generated the ID. `handles` are the IDs and names of the objects in the same state. */
export function namingOf(object: Fields, schema: BlockSchema, handles: ReadonlySet<string>): Naming | undefined {
  const isRequired = (name: string): boolean => schema.attributes.get(name)?.required === true;
  const all = argumentsOf(object, schema);
  const idNames = globalIdNames.filter((name) => object.get(name) && (name === "id" || !isRequired(name)));
  const ids = (idNames.length > 0 ? idNames : ["name"]).map((name) => splitId(object.get(name) ?? "", all));
  const parts = ids.flatMap((id) => id.parts);
  const own = parts.find(({ name }) => name === "name");
  const hasNameInside = own !== undefined && delimited(object.get("id") ?? "").includes(delimited(own.text));
  const last = ids.find(({ rest }) => endsWithSlot.test(rest))?.parts.findLast(({ text }) => !smallNumber.test(text));
  if (last === undefined && !hasNameInside) return namingOfLink(all, parts, schema);

  // If two arguments have one text, either may be the one in the ID.
  const isInId = (each: Argument): boolean =>
    parts.some((part) => part === each || (part !== own && part.text === each.text));
  // An ID that is only a name omits the parent, as that of a function's permission does.
  const isBareName = parts.length === 1 && idNames.every((name) => name === "id");
  const isParent = ({ name, text }: Argument): boolean =>
    isBareName && isRequired(name) && (parentArgument.test(name) || (own !== undefined && handles.has(text)));
  const scope = all.filter((each) => isInId(each) || isParent(each) || providerDefaults.includes(each.name));
  return {
    name: own?.name ?? last?.name ?? "name",
    scope: [...scope.map(({ name }) => name), ...qualifiers.filter((name) => object.has(name))],
  };
}

/**
 * The attributes that say where an object is. Another with its ID is the same object if it agrees in these. The other
 * arguments do not count, because a branch may have edited them.
 */
export function placeOf(object: Fields, required: readonly string[], handles: ReadonlySet<string>): readonly string[] {
  const isParent = (name: string): boolean => parentArgument.test(name) || handles.has(object.get(name) ?? "");
  // Each server or project has its own serial numbers, so one of those proves little.
  const telling = smallNumber.test(object.get("id") ?? "") ? required : required.filter(isParent);
  return [...telling, ...globalIdNames, ...qualifiers, ...providerDefaults, ...placeAttributes];
}

/** An attachment consists only of the objects that it links, whatever its provider appends to the ID. */
function namingOfLink(all: readonly Argument[], [first]: readonly Argument[], schema: BlockSchema): Naming | undefined {
  const isLink = all.length > 1 && [...schema.attributes].every(([name, { required }]) => required || name === "id");
  return isLink && first ? { name: first.name, scope: all.map(({ name }) => name) } : undefined;
}

/** The arguments that are set, longest first. `name` comes before others of its length. */
function argumentsOf(object: Fields, { attributes }: BlockSchema): readonly Argument[] {
  const isArgument = (name: string): boolean => {
    const { required, optional } = attributes.get(name) ?? {};
    return required || (optional && !globalIdNames.includes(name)) || metadataNameFields.includes(name);
  };
  return [...object]
    .flatMap(([name, text]) => (text && text !== "/" && isArgument(name) ? [{ name, text }] : []))
    .toSorted((a, b) => b.text.length - a.text.length || Number(b.name === "name") - Number(a.name === "name"));
}

/** The arguments in `id`, in its order, and the ID with slots in their places. */
function splitId(id: string, all: readonly Argument[]): { readonly parts: readonly Argument[]; readonly rest: string } {
  let rest = id.replace(arnPrefix, "");
  const positions = new Map<Argument, number>();
  const take = (argument: Argument, text: string): void => {
    if (text === "" || positions.has(argument) || !rest.includes(text)) return;
    rest = rest.replace(new RegExp(`(?<![a-zA-Z0-9])${RegExp.escape(text)}(?![a-zA-Z0-9])`), (_, position: number) => {
      positions.set(argument, position);
      return slot.repeat(text.length);
    });
  };
  for (const each of all) take(each, id.startsWith(each.text) ? each.text.replace(arnPrefix, "") : each.text);
  // An argument can have the full path of a parent, of which the ID has only the name.
  for (const each of all) take(each, each.text.slice(each.text.lastIndexOf("/") + 1));
  return { parts: [...positions].toSorted(([, a], [, b]) => a - b).map(([argument]) => argument), rest };
}
