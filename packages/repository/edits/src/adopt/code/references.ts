import { addToGroup, isRecord } from "@landform/diagnostics";
import type { BlockSchema } from "@landform/schema";
import { type Data, identifierNames, textAt } from "../../plain/data.js";
import { looksGenerated, nameMatchScore, nounInArgumentName, singularForm } from "./argument-names.js";

/** An object that new code can refer to. */
export interface ReferenceTarget {
  readonly type: string;
  readonly data: Data;
  readonly schema: BlockSchema;
  /**
   * Returns the expression for one of the object's attributes, which has the value `text`. Undefined if the root module
   * cannot reach it.
   */
  readonly expressionFor: (attribute: string, text: string) => string | undefined;
}

export interface Reference {
  readonly target: ReferenceTarget;
  readonly expression: string;
}

/** Where a string appears in a new block. */
export interface StringUse {
  readonly from: ReferenceTarget;
  /** The path to the string: the names of blocks, the argument, and keys within the argument. */
  readonly names: readonly string[];
  /** Whether the string is an argument's value or list element, rather than part of a map or document. */
  readonly isArgument: boolean;
}

interface IndexedAttribute {
  readonly target: ReferenceTarget;
  readonly attribute: string;
  /**
   * `identifier`: the object's ID or ARN. `derived`: a text that contains its ID or name, such as a URL. `assigned`:
   * another ID that the provider has given it. `name`: a name that a person has chosen.
   */
  readonly kind: "identifier" | "derived" | "assigned" | "name";
}

/**
 * Finds the object that a string refers to. A generated identifier matches anywhere. A name could be any word, so it
 * matches only in an argument named after the object's type. An ambiguous string gets no reference.
 */
export class References {
  readonly #attributes = new Map<string, IndexedAttribute[]>();

  constructor(targets: readonly ReferenceTarget[]) {
    for (const target of targets) {
      for (const [text, indexed] of referableAttributes(target)) {
        const isAlike = (other: IndexedAttribute): boolean =>
          other.target.type === target.type && other.attribute === indexed.attribute && other.kind === indexed.kind;
        // Two attributes of the same kind already make the text ambiguous. Storing thousands would make each lookup
        // slow.
        if ((this.#attributes.get(text) ?? []).filter(isAlike).length < 2) addToGroup(this.#attributes, text, indexed);
      }
    }
  }

  /** Whether `text` is the ID or name of one of the objects, or derived from that. */
  has(text: string): boolean {
    return this.#attributes.get(text)?.some(({ kind }) => kind !== "assigned") ?? false;
  }

  /** The reference that can replace a whole string. */
  find(text: string, use: StringUse): Reference | undefined {
    const all = this.#attributes.get(text) ?? [];
    const argument = use.names.at(-1) ?? "";
    const ofKind = (kind: IndexedAttribute["kind"]) => all.filter((each) => each.kind === kind);
    // The object whose own ID this is comes first, since other objects may repeat that ID in their attributes.
    const choices = [
      ofKind("identifier"),
      use.isArgument ? attributesOfTypeNamedByArgument(ofKind("name"), use) : [],
      ofKind("derived"),
      ofKind("assigned").filter(({ attribute }) => isVariantOf(attribute, argument)),
    ];
    const target = soleReferencedObject(choices.find(({ length }) => length > 0) ?? []);
    if (target === undefined || target === use.from) return undefined;
    return referenceTo(target, text, all, argument);
  }

  /** The reference that can replace an ID or ARN inside a longer string. */
  findIdentifier(text: string, from: ReferenceTarget): Reference | undefined {
    const attributes = this.#attributes.get(text)?.filter(({ kind }) => kind === "identifier") ?? [];
    const target = soleReferencedObject(attributes);
    return target === undefined || target === from ? undefined : referenceTo(target, text, attributes, "");
  }
}

function soleReferencedObject(attributes: readonly IndexedAttribute[]): ReferenceTarget | undefined {
  const [first] = attributes;
  return attributes.every(({ target }) => target === first?.target) ? first?.target : undefined;
}

/**
 * The reference to `target`. If several attributes have the value, it uses the one that the argument is named after, or
 * else prefers an ARN, and then the ID.
 */
function referenceTo(
  target: ReferenceTarget,
  text: string,
  attributes: readonly IndexedAttribute[],
  argument: string,
): Reference | undefined {
  const rank = ({ attribute, kind }: IndexedAttribute): number => {
    if (`_${singularForm(argument)}`.endsWith(`_${attribute}`)) return attribute.length + 10;
    if (attribute === "id") return kind === "name" ? 0 : 2;
    return kind === "identifier" ? 3 : 1;
  };
  const [best] = attributes.filter((each) => each.target === target).sort((a, b) => rank(b) - rank(a));
  const expression = best && target.expressionFor(best.attribute, text);
  return expression === undefined ? undefined : { target, expression };
}

function* referableAttributes(target: ReferenceTarget): Iterable<readonly [string, IndexedAttribute]> {
  const { data, schema } = target;
  const texts = [...schema.attributes].flatMap(
    ([attribute, { sensitive, required, optional, computed, deprecated }]) => {
      const text = typeof data[attribute] === "string" ? textAt(data, attribute) : undefined;
      const isAssigned = computed === true && (!(required || optional) || identifierNames.includes(attribute));
      return text === undefined || sensitive || deprecated ? [] : { attribute, text, isAssigned };
    },
  );
  const [metadata] = [data.metadata].flat();
  const innerName = isRecord(metadata) ? textAt(metadata, "name") : undefined;
  if (innerName !== undefined)
    texts.push({
      attribute: `metadata${Array.isArray(data.metadata) ? "[0]" : ""}.name`,
      text: innerName,
      isAssigned: false,
    });
  const chosen = new Set(texts.flatMap(({ text, isAssigned }) => (isAssigned ? [] : text)));
  const id = textAt(data, "id");
  const ownNames = [id, textAt(data, "name")].flatMap((each) => each ?? []);
  for (const { attribute, text, isAssigned } of texts) {
    if (!isAssigned || chosen.has(text) || !looksGenerated(text)) {
      if (text === id || /(?:^|\.)name$/.test(attribute)) yield [text, { target, attribute, kind: "name" }];
    } else if (identifierNames.includes(attribute)) yield [text, { target, attribute, kind: "identifier" }];
    else
      yield [text, { target, attribute, kind: ownNames.some((name) => text.includes(name)) ? "derived" : "assigned" }];
  }
}

/**
 * Whether an attribute is a special case of what the argument asks for, as `main_route_table_id` is of
 * `route_table_id`. An attribute of the very same name is not, since it only refers to a third object.
 */
function isVariantOf(attribute: string, argument: string): boolean {
  const own = nounInArgumentName(attribute);
  const wanted = nounInArgumentName(argument);
  if (own.startsWith("default_") && wanted.endsWith(own.slice("default".length))) return true;
  return own.endsWith(`_${wanted}`) || (wanted.endsWith(`_${own}`) && own === attribute);
}

/**
 * The attributes of the types that the argument is named after, preferring those of the same service as the referring
 * block.
 */
function attributesOfTypeNamedByArgument(
  attributes: readonly IndexedAttribute[],
  { from, names }: StringUse,
): readonly IndexedAttribute[] {
  // Fall back to the enclosing block's name if the argument is only called `name` or `id`.
  const stem = nounInArgumentName(names.at(-1) ?? "") || nounInArgumentName(names.at(-2) ?? "");
  const scored = attributes.map((indexed) => {
    const { target, attribute } = indexed;
    const identifiesParent = attribute.endsWith("_identifier") && from.type.startsWith(`${target.type}_`);
    const isOwnArgument =
      (attribute.endsWith("_name") || identifiesParent) && attribute === names.at(-1) && target.type !== from.type;
    const isSibling = target.type === from.type && attribute === names.join(".");
    return { indexed, score: isSibling ? 0 : nameMatchScore(stem, from.type, target.type) || Number(isOwnArgument) };
  });
  const best = scored.reduce((most, { score }) => Math.max(most, score), 1);
  return scored.flatMap(({ indexed, score }) => (score === best ? indexed : []));
}

/** A reference that one block would make to another. */
export interface BlockReference {
  readonly from: ReferenceTarget;
  readonly to: ReferenceTarget;
  /** The priority when a cycle must be broken. References with lower numbers are kept first. */
  readonly priority: number;
}

/** For each object, the others that it may refer to so that there is no cycle. */
export function acyclicReferences(
  links: readonly BlockReference[],
): ReadonlyMap<ReferenceTarget, ReadonlySet<ReferenceTarget>> {
  const allowed = new Map<ReferenceTarget, Set<ReferenceTarget>>();
  const reaches = (start: ReferenceTarget, goal: ReferenceTarget): boolean => {
    const reached = new Set([start]);
    for (const each of reached) for (const next of allowed.get(each) ?? []) reached.add(next);
    return reached.has(goal);
  };
  for (const { from, to } of links.toSorted((a, b) => a.priority - b.priority))
    if (!allowed.get(from)?.has(to) && !reaches(to, from)) allowed.set(from, (allowed.get(from) ?? new Set()).add(to));
  return allowed;
}
