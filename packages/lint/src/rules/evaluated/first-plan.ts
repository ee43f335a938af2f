import { formatModule, formatResource, type Resource } from "@landform/addrs";
import {
  addressIn,
  collectInstances,
  contentOf,
  expressionsInBody,
  type ModuleValues,
  type Names,
  noNames,
  type ResourceValue,
} from "@landform/analysis";
import type { ModuleNode, ResourceConfig } from "@landform/config";
import {
  dynamicUnknown,
  listValue,
  objectValue,
  refineNotNull,
  string,
  stringValue,
  unknownValue,
  type Value,
  withMark,
} from "@landform/cty";
import { traversalsIn } from "@landform/hcl";

/** Unless a block sets them, providers leave attributes with these names unknown until the object exists. */
const pendingName = /(?:^|_)(?:ids?|arns?|ips?|self_link|result|hex)$/;
/** What a reference to whole instances may go on to read, as in `aws_subnet.main[*].id`. */
const usualNames = ["id", "ids", "arn", "self_link", "private_ip", "public_ip", "result", "hex"];

/** The start of the mark that names the attribute which a placeholder stands for. */
export const pendingMark = "pending:";

/**
 * Resources as a first plan sees them, as far as that is certain without schemas. With `pending` as "placeholder", an
 * attribute that the plan does not know has a made-up value. A result that only this makes known depends on that attribute.
 */
export function firstPlan(root: ModuleNode, pending: "unknown" | "placeholder"): ResourceValue {
  const imported = new Set(root.module.imports.map(({ target }) => addressOf(target.module, target.resource)));
  let placeholders = 0;
  return (values, block, read) => {
    const address = addressOf(values.node.path, block);
    const isPending = block.mode === "managed" ? !imported.has(address) : isReadLater(block, values);
    const { attributes, blocks } = contentOf(block.body);
    const configured = [...attributes.map(({ name }) => name), ...blocks.map(({ type }) => type)];
    const attribute = (name: string, names: Names): Value => {
      if (configured.includes(name))
        return (name === read && values.argument(block.body, name, names)) || dynamicUnknown;
      const isOutput = block.type === "terraform_data" && name === "output";
      if (!isPending || !(isOutput || pendingName.test(name))) return dynamicUnknown;
      const text = stringValue(String(++placeholders));
      const isList = name.endsWith("s") || block.type === "random_shuffle";
      const input = isOutput ? values.argument(block.body, "input", names) : undefined;
      const placeholder = isOutput ? (input ?? dynamicUnknown) : isList ? listValue(string, [text]) : text;
      if (pending === "placeholder") return withMark(placeholder, `${pendingMark}${address}.${name}`);
      const unknown = unknownValue(placeholder.type);
      return block.type === "terraform_data" && name === "id" ? refineNotNull(unknown) : unknown;
    };
    const all = [...usualNames, ...configured, ...(block.type === "terraform_data" ? ["output"] : [])];
    const instance = ({ names }: { readonly names: Names }): Value =>
      objectValue(new Map((read ? [read] : all).map((name) => [name, attribute(name, names)])));
    // Whatever an unknown number of instances turns out to be, it is hardly meant to be none.
    const some = [{ key: "0", names: noNames }];
    return collectInstances(block, values.instancesOf(block), instance) ?? collectInstances(block, some, instance);
  };
}

/** A data source that names a resource which is still to be created is read during apply. */
function isReadLater({ body, dependsOn }: ResourceConfig, values: ModuleValues): boolean {
  const named = expressionsInBody(body)
    .flatMap((expression) => traversalsIn(expression))
    .map((traversal) => addressIn(traversal)?.address ?? "");
  const awaited = dependsOn.map(({ subject }) => ("resource" in subject ? formatResource(subject.resource) : ""));
  return [...named, ...awaited].some((address) => {
    const resource = values.node.module.managedResources.get(address);
    return resource !== undefined && values.instancesOf(resource).length > 0;
  });
}

export function addressOf(path: ModuleNode["path"], resource: Resource): string {
  return [formatModule(path), formatResource(resource)].filter(Boolean).join(".");
}
