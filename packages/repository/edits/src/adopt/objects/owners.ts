import { objectValue, stringValue, tupleValue, type Value } from "@landform/cty";
import { abridge, type Diagnostic, type DiagnosticSink, memoize } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { ConfiguredProvider } from "@landform/engine";
import { type Data, identifierNames, textAt, toPlainObject } from "../../plain/data.js";
import { type Program, parentTypesOf, programs } from "../owner-facts.js";
import { hasTag } from "./filters.js";
import type { FoundObject } from "./found-object.js";
import { ServiceObjects } from "./made-by-service.js";
import { tagsOf } from "./object-names.js";
import { readDataSource } from "./read-data-source.js";
import { readObject } from "./read-object.js";
import { nameInArn, textValuesAtPath } from "./value-paths.js";

const taggingSource = "aws_resourcegroupstaggingapi_resources";

/** AWS returns the tags of these global services only in `globalRegion`. */
const globalType = /^aws_(?:cloudfront|route53)_/;
const globalRegion = "us-east-1";

/** The IDs and ARNs of the objects that have a system tag, and the values that the tag has. */
interface Tagged {
  readonly ids: ReadonlySet<string>;
  readonly values: ReadonlySet<string>;
}

/** Recognizes the objects of one provider that another program owns, by the marks in owner-facts.ts. */
export class Owners {
  readonly #provider: ConfiguredProvider;
  readonly #dialect: Dialect;
  readonly #diags: DiagnosticSink;
  readonly #conditions: ServiceObjects;
  readonly #known = new Map<string, Data | Promise<Data>>();
  readonly #stacks = new Map<string, Promise<Value | undefined>>();
  readonly #taggedWith = memoize(({ key }: { readonly key: string }) => this.#readTagged(key));
  readonly #globalTaggedWith = memoize(({ key }: { readonly key: string }) => this.#readTagged(key, globalRegion));

  constructor(provider: ConfiguredProvider, dialect: Dialect, diags: DiagnosticSink) {
    this.#provider = provider;
    this.#dialect = dialect;
    this.#diags = diags;
    this.#conditions = new ServiceObjects(provider, dialect);
  }

  /** Record an object, so that it need not be read again as a parent. */
  remember({ type, data }: FoundObject): void {
    for (const id of [...identifierNames, "name"].flatMap((name) => textAt(data, name) ?? []))
      this.#known.set(`${type} ${id}`, data);
  }

  /** The name of the program that owns the object, or else its parent. */
  async of(type: string, data: Data): Promise<string | undefined> {
    const tags = tagsOf(data);
    for (const program of programs) {
      const conditions = program.conditions?.[type];
      const isMarked =
        (tags.size > 0 && program.tags?.some((tag) => hasTag(tags, tag))) ||
        (conditions && (await this.#conditions.meetsAny(data, conditions))) ||
        (type.startsWith("aws_") && (await this.#isInStack(type, data, program)));
      if (isMarked) return program.name;
    }
    for (const [argument, parentType] of Object.entries(parentTypesOf(type))) {
      const id = textAt(data, argument);
      const owner = id && (await this.of(parentType, await this.#parent(parentType, id)));
      if (owner) return owner;
    }
    return undefined;
  }

  async #parent(type: string, id: string): Promise<Data> {
    const parent =
      this.#known.get(`${type} ${id}`) ??
      readObject(this.#provider, type, { id }, this.#dialect).then((read) =>
        read.kind === "read" ? toPlainObject(read.value) : { id },
      );
    this.#known.set(`${type} ${id}`, parent);
    return parent;
  }

  async #isInStack(type: string, data: Data, { systemTag, generatedName }: Program): Promise<boolean> {
    if (systemTag === undefined) return false;
    const isAmong = ({ ids }: Tagged): boolean => identifierNames.some((each) => ids.has(textAt(data, each) ?? ""));
    const tagged = await this.#taggedWith(systemTag);
    if (isAmong(tagged)) return true;
    if (globalType.test(type) && isAmong(await this.#globalTaggedWith(systemTag))) return true;
    const name = textAt(data, "name") ?? textAt(data, "id") ?? "";
    const stack = generatedName?.form.exec(name)?.[1];
    if (generatedName === undefined || stack === undefined) return false;
    if (tagged.values.has(stack) || generatedName.shortened.test(name)) return true;
    const query = new Map([["name", stringValue(stack)]]);
    const lookup = this.#stacks.get(stack) ?? readDataSource(this.#provider, generatedName.source, query);
    this.#stacks.set(stack, lookup);
    return (await lookup) !== undefined;
  }

  /** A failure in another `region` gives no warning, because release 5 of the provider and other partitions cannot ask there. */
  async #readTagged(key: string, region?: string): Promise<Tagged> {
    const filter = tupleValue([
      objectValue(
        new Map([
          ["key", stringValue(key)],
          ["values", tupleValue([])],
        ]),
      ),
    ]);
    const query = new Map<string, Value>([["tag_filter", filter]]);
    if (region !== undefined) query.set("region", stringValue(region));
    const result = await readDataSource(this.#provider, taggingSource, query);
    const shouldWork = region === undefined && this.#provider.schemas.dataSources.has(taggingSource);
    if (result === undefined && shouldWork) this.#diags.add(unreadTags);
    const objects = toPlainObject(result).resource_tag_mapping_list;
    const arns = textValuesAtPath(objects, "resource_arn");
    // Some objects of EC2 have no ARN among their attributes.
    const ids = arns.flatMap((arn) => (arn.split(":")[2] === "ec2" ? nameInArn(arn) : arn));
    return { ids: new Set(ids), values: new Set(textValuesAtPath(objects, `tags.${key}`)) };
  }
}

const unreadTags: Diagnostic = {
  severity: "warning",
  summary: "Cannot tell what other programs own",
  detail:
    "The tags that AWS sets could not be read, so the objects may include those of CloudFormation stacks. Check that the credentials allow tag:GetResources.",
};

/** An error for each name in `-take-from` that is not a known program. */
export function unknownOwnerErrors(names: readonly string[] = []): readonly Diagnostic[] {
  const known = programs.map(({ name }) => name).sort();
  return names
    .filter((name) => !known.includes(name))
    .map((name) => ({
      severity: "error",
      summary: "Unknown owner",
      detail: `Objects cannot be taken from ${JSON.stringify(name)}. Choose one of these: ${known.join(", ")}.`,
    }));
}

/** The warning about owned objects that are adopted because their type was named. */
export function ownedObjectsWarning(owned: readonly (readonly [FoundObject, string])[]): Diagnostic {
  const lines = owned.map(([{ type, name }, owner]) => `  ${type} ${name}: ${owner}`).sort();
  return {
    severity: "warning",
    summary: "Other programs own some objects",
    detail: `These objects are included because you named their type. An apply would undo what their owners do with them. To leave them out, use a pattern or -exclude.\n\n${abridge(lines, 10).join("\n")}`,
  };
}
