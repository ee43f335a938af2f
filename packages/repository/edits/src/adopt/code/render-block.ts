import { asMap, asString, elementsOf, objectValue, rawEquals, stringValue, type Type, type Value } from "@landform/cty";
import { formatSource, formatValue, isValidIdentifier, quoteText } from "@landform/hcl";
import { nameOfMember } from "@landform/lint/secrets";
import { toPlainObject } from "../../plain/data.js";
import type { SecretTest } from "../secrets.js";
import { type Changing, resourceTypeFacts } from "../type-facts.js";
import { decodedText, formatHeredoc, type Template, withNewlineAfterHeredoc } from "./heredoc.js";
import { innerIdentifiers } from "./inner-identifiers.js";
import type { BlockChoices, Body, Item, Nested } from "./items.js";
import { decodeJsonString, reencodeJson } from "./prune.js";
import type { StringUse } from "./references.js";

/** The lookups that rendering one block needs. */
export interface BlockContext {
  readonly secrets: SecretTest;
  /** The expression for a whole string, if it stands for another object. */
  readonly reference: (text: string, use: Omit<StringUse, "from">, item: Item) => string | undefined;
  /** The expression for an identifier inside a longer string, if it stands for another object. */
  readonly innerReference: (text: string, item: Item) => string | undefined;
  /** Declare a variable, and return its name. `value` is undefined if the provider does not return it. */
  readonly variable: (names: readonly string[], type: Type, value: Value | undefined, sensitive: boolean) => string;
}

export interface BlockToWrite {
  readonly type: string;
  readonly name: string;
  readonly provider: string | undefined;
  readonly body: Body;
  readonly choices: BlockChoices;
  /** The entries of the block's `ignore_changes`. */
  readonly ignored: readonly string[] | "all";
  /** Further entries, which a comment explains. */
  readonly changing: readonly Changing[];
}

/** A formatted `resource` block. */
export function renderBlock(block: BlockToWrite, context: BlockContext): string {
  const { type, name, provider, body, choices } = block;
  const paragraphs = [
    provider === undefined ? "" : `provider = ${provider}\n`,
    new BodyWriter(type, choices, context).body(body),
    lifecycleBlock(block),
  ];
  return formatSource(`resource "${type}" "${name}" ${wrapInBraces(paragraphs.filter(Boolean).join("\n"))}\n`);
}

function lifecycleBlock({ ignored, changing }: BlockToWrite): string {
  if (ignored === "all") return "lifecycle {\nignore_changes = all\n}\n";
  const entries = [...new Set([...ignored, ...changing.flatMap(({ paths }) => paths)])];
  const comments = changing.map(({ cause, paths }) => `# ${cause} ${paths.join(", ")}.\n`);
  return entries.length === 0 ? "" : `lifecycle {\n${comments.join("")}ignore_changes = [${entries.join(", ")}]\n}\n`;
}

function wrapInBraces(lines: string): string {
  return lines === "" ? "{}" : `{\n${lines}}`;
}

/** Where a value stands within an argument. */
interface ValueLocation extends Omit<StringUse, "from"> {
  readonly item: Item;
}

/** The order of arguments: `name`, the required ones, the optional ones, and last `tags`. */
function argumentSortRank({ name, required }: Item): number {
  if (name === "name") return 0;
  if (name === "tags") return 3;
  return required ? 1 : 2;
}

/** The most characters of a list, or of an object with one member, that is written on one line. */
const widestInline = 80;

class BodyWriter {
  readonly #type: string;
  readonly #choices: BlockChoices;
  readonly #context: BlockContext;

  constructor(type: string, choices: BlockChoices, context: BlockContext) {
    this.#type = type;
    this.#choices = choices;
    this.#context = context;
  }

  body({ items }: Body): string {
    const written = items
      .filter((item) => !this.#choices.omitted.has(item))
      .sort((a, b) => argumentSortRank(a) - argumentSortRank(b));
    const isBlocks = (item: Item): item is Nested =>
      item.kind === "nested" && item.syntax === "block" && item.elements.length > 0;
    // In a block with a `name` and a `value`, the name decides whether the value is a secret.
    const siblings = toPlainObject(objectValue(new Map(items.map(({ name, value }) => [name, value]))));
    const lines = written
      .filter((item) => !isBlocks(item))
      .map((item) => `${item.name} = ${this.#argument(item, nameOfMember(siblings, item.name))}\n`);
    const blocks = written
      .filter(isBlocks)
      .flatMap(({ name, elements }) =>
        elements.map(
          (each) =>
            `${name}${each.key === undefined ? "" : ` ${quoteString(each.key)}`} ${wrapInBraces(this.body(each))}\n`,
        ),
      );
    return [lines.join(""), ...blocks].filter(Boolean).join("\n");
  }

  #argument(item: Item, ownName: string): string {
    const { names, type, value, sensitive = false, writeOnly = false } = item;
    const { placeholders, encoded } = this.#choices;
    const { variable, secrets } = this.#context;
    if (placeholders.has(item))
      return `var.${variable(names, type, undefined, sensitive || writeOnly || secrets.isSecret("?", item.name))}`;
    if (sensitive) return `var.${variable(names, type, value, true)}`;
    if (item.kind === "nested") return this.#nestedAttribute(item);
    const location = { item, names: [...names.slice(0, -1), ownName], isArgument: true };
    const document = encoded.has(item) ? decodeJsonString(value) : undefined;
    return document ? this.#document(document, location) : this.#value(value, location);
  }

  #nestedAttribute({ nesting, elements }: Nested): string {
    const objects = elements.map((each) => ({ key: each.key ?? "", text: wrapInBraces(this.body(each)) }));
    if (nesting === "single" || nesting === "group") return objects[0]?.text ?? "null";
    if (nesting === "map") return wrapInBraces(objects.map(({ key, text }) => `${keyText(key)} = ${text}\n`).join(""));
    return formatList(objects.map(({ text }) => text));
  }

  #document(document: Value, location: ValueLocation): string {
    return `jsonencode(${this.#value(document, { ...location, isArgument: false })})`;
  }

  #value(value: Value, location: ValueLocation): string {
    if (value.kind !== "known") return "null";
    switch (value.type.kind) {
      case "string":
        return this.#string(value, location);
      case "list":
      case "set":
      case "tuple":
        return formatList(Array.from(elementsOf(value), ([, element]) => this.#value(element, location)));
      case "map":
      case "object":
        return this.#object(value, location);
      default:
        return formatValue(value);
    }
  }

  #object(value: Value, location: ValueLocation): string {
    const data = toPlainObject(value);
    const entries = Array.from(asMap(value), ([key, member]) => {
      const names = [...location.names, nameOfMember(data, key)];
      const inner = { item: location.item, names, isArgument: location.isArgument && value.type.kind === "object" };
      const isSecretKey = this.#context.secrets.isSecret(key);
      const written = isSecretKey ? `(${this.#secret(stringValue(key), [...location.names, "key"])})` : keyText(key);
      return `${written} = ${this.#value(member, isSecretKey ? { ...inner, names: location.names } : inner)}\n`;
    });
    const [only, ...others] = entries.map((entry) => entry.trimEnd());
    const isShort = only !== undefined && others.length === 0 && only.length <= widestInline && !only.includes("\n");
    return isShort ? `{ ${only} }` : wrapInBraces(entries.join(""));
  }

  #string(value: Value, location: ValueLocation): string {
    const text = asString(value);
    const reference = this.#context.reference(text, location, location.item);
    if (reference !== undefined) return reference;
    const again = reencodeJson(value);
    const document = again && rawEquals(again, value) ? decodeJsonString(value) : undefined;
    const { secrets } = this.#context;
    const name = location.names.at(-1) ?? "";
    if (secrets.isNamedSecret(text, name)) return this.#secret(value, location.names);
    if (document !== undefined) return this.#document(document, location);
    if (secrets.isSecret(text, name)) return this.#secret(value, location.names);
    const script = decodedText(text);
    const encoded = script && formatHeredoc(script, this.#templateParts(script, location.item));
    if (encoded) return `base64encode(${withNewlineAfterHeredoc(encoded)})`;
    const template = this.#templateParts(text, location.item);
    return formatHeredoc(text, template) ?? `"${template(quoteText)}"`;
  }

  #secret(value: Value, names: readonly string[]): string {
    const { variable, secrets } = this.#context;
    const shown = names.filter((name) => !secrets.isSecret(name));
    return `var.${variable(shown, value.type, value, true)}`;
  }

  #innerReference(id: string, text: string, item: Item): string | undefined {
    const hasKind = resourceTypeFacts(this.#type).prefixedId === item.name && text.endsWith(`/${id}`);
    if (!hasKind) return this.#context.innerReference(id, item);
    return this.#context.reference(id, { names: text.split("/", 1), isArgument: true }, item);
  }

  /** A template for `text` in which identifiers are interpolated, as in `"${aws_s3_bucket.logs.arn}/*"`. */
  #templateParts(text: string, item: Item): Template {
    const parts: { readonly literal: string; readonly expression?: string }[] = [];
    let copied = 0;
    for (const { start, end, expression } of innerIdentifiers(text, (id) => this.#innerReference(id, text, item))) {
      parts.push({ literal: text.slice(copied, start), expression });
      copied = end;
    }
    parts.push({ literal: text.slice(copied) });
    return (escaped) =>
      parts.map(({ literal, expression }) => escaped(literal) + (expression ? `\${${expression}}` : "")).join("");
  }
}

function formatList(elements: readonly string[]): string {
  const texts = elements.map(withNewlineAfterHeredoc);
  const line = texts.join(", ");
  if (texts.length === 1 || (line.length <= widestInline && !line.includes("\n"))) return `[${line}]`;
  return `[\n${texts.map((each) => `${each},\n`).join("")}]`;
}

function quoteString(text: string): string {
  return `"${quoteText(text)}"`;
}

/** A bare `for` would begin a `for` expression, and a bare `null` is no key. */
function keyText(key: string): string {
  return isValidIdentifier(key) && !/^(?:for|null)$/.test(key) ? key : quoteString(key);
}
