// Finds exactly the arguments that an object's ID is made of, so that a stage can be refused for reusing a name. The
// rule in `name-waits` is looser, because a wrong guess there only affects the order of an apply.
import type { BlockSchema } from "@landform/schema";
import { type Fields, metadataNameFields } from "../common/fields.js";
import { delimited } from "../common/object-names.js";
import { globalIdNames } from "../shared-objects/proof.js";

/**
 * The arguments that determine which remote object a creation makes or takes over: the `name`, and the `scope` in which
 * that name is unique, such as a region or a parent.
 */
export interface Naming {
  readonly name: string;
  readonly scope: readonly string[];
}

interface Argument {
  readonly name: string;
  readonly text: string;
}

const arnPrefix = /^arn:(?:[^:]*:){4}/;
/** The placeholder that `splitId` puts into an ID where it has found an argument's value. */
const slot = "\n";
/**
 * Matches an ID that ends with an argument's value. It allows a suffix of six characters, which AWS Secrets Manager
 * appends to a name that is already unique.
 */
const endsWithSlot = /\n(?:-\w{6})?\W*$/;
/**
 * Matches a number that is too short to identify anything: a serial number in an ID can equal a size or a port by
 * chance.
 */
const smallNumber = /^\d{1,5}$/;
const parentArgument = /(?:_name|_id|_arn|_identifier|^parent|^bucket)$/;
/**
 * Arguments that always belong to a name's scope. They are listed because an ID often omits them, or includes them only
 * if they are set.
 */
const qualifiers = ["namespace", "event_bus_name", "set_identifier", "qualifier"];
const providerDefaults = ["region", "project"];
/**
 * Attributes that say where an object is. `uid` is one because Kubernetes generates it for each object, so equal names
 * with different `uid`s are in different clusters.
 */
const placeAttributes = ["bucket", "cluster", "database", "host", "location", "repository", "server", "uid", "zone"];

/**
 * Find the arguments that the object's ID is made of. Returns undefined if the service has generated the ID. `handles`
 * are the IDs and names of all objects in the same state, which reveal the arguments that refer to a parent.
 */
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

  // If two arguments have the same value, either may be the one in the ID, so both count.
  const isInId = (each: Argument): boolean =>
    parts.some((part) => part === each || (part !== own && part.text === each.text));
  // An ID that is only a name omits the parent, as the ID of a Lambda permission omits its function. The parent must
  // then be found among the required arguments.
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
 * The attributes that say where an object is, such as its parent or region. Another object with the same ID is the same
 * object if it also agrees in these. Other arguments are not compared, because the stage's branch may have edited them.
 */
export function placeOf(object: Fields, required: readonly string[], handles: ReadonlySet<string>): readonly string[] {
  const isParent = (name: string): boolean => parentArgument.test(name) || handles.has(object.get(name) ?? "");
  // An ID that is a small serial number proves little, because each server or project has its own series. All required
  // arguments must then agree.
  const telling = smallNumber.test(object.get("id") ?? "") ? required : required.filter(isParent);
  return [...telling, ...globalIdNames, ...qualifiers, ...providerDefaults, ...placeAttributes];
}

/**
 * The naming of a resource that only links other objects, such as an attachment, which is recognized by having only
 * required arguments. All of them together identify it, whatever its provider appends to the ID.
 */
function namingOfLink(all: readonly Argument[], [first]: readonly Argument[], schema: BlockSchema): Naming | undefined {
  const isLink = all.length > 1 && [...schema.attributes].every(([name, { required }]) => required || name === "id");
  return isLink && first ? { name: first.name, scope: all.map(({ name }) => name) } : undefined;
}

/**
 * The arguments that `object` sets, with the longest values first. Among values of equal length, `name` comes first.
 */
function argumentsOf(object: Fields, { attributes }: BlockSchema): readonly Argument[] {
  const isArgument = (name: string): boolean => {
    const { required, optional } = attributes.get(name) ?? {};
    return required || (optional && !globalIdNames.includes(name)) || metadataNameFields.includes(name);
  };
  return [...object]
    .flatMap(([name, text]) => (text && text !== "/" && isArgument(name) ? [{ name, text }] : []))
    .toSorted((a, b) => b.text.length - a.text.length || Number(b.name === "name") - Number(a.name === "name"));
}

/**
 * Find the arguments whose values occur in `id`. Returns them in the order in which they occur, and the ID with those
 * values replaced by placeholders.
 */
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
  // Try again with the last path segment, because an argument may have a parent's full path while the ID has only the
  // parent's name.
  for (const each of all) take(each, each.text.slice(each.text.lastIndexOf("/") + 1));
  return { parts: [...positions].toSorted(([, a], [, b]) => a - b).map(([argument]) => argument), rest };
}
