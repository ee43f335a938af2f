import { type ApiResource, textOf } from "../json-api.js";
import { attributesOf, type Copy } from "./side.js";

const copied = ["key", "value", "category", "description", "hcl", "sensitive"];

/**
 * Create the variables of a workspace or a set that the target lacks. One that it has is never changed. Resolves to
 * whether a sensitive one is missing, which no server hands out.
 */
export async function copyVariables(copy: Copy, owner: string, paths: { from: string; to: string }): Promise<boolean> {
  const nameOf = (each: ApiResource): string => `${textOf(each, "category")} variable ${textOf(each, "key")}`;
  const present = new Map((await copy.target.list(paths.to)).map((each) => [nameOf(each), each]));
  let lacksSecret = false;
  for (const variable of await copy.source.list(paths.from)) {
    const name = nameOf(variable);
    const there = present.get(name);
    const isReadable = [variable, there].every((each) => each?.attributes.sensitive !== true);
    if (there !== undefined) {
      if (isReadable && textOf(there, "value") !== textOf(variable, "value"))
        copy.onTask(`${owner}: the ${name} has another value on ${copy.target.host}, and keeps it`);
    } else if (isReadable) {
      await copy.target.create(paths.to, "vars", attributesOf(variable, copied));
      copy.onChange(`${owner}: ${name}`);
    } else {
      lacksSecret = true;
      copy.onTask(`${owner}: set the sensitive ${name}${variable.attributes.hcl === true ? " (HCL)" : ""}`);
    }
  }
  return lacksSecret;
}
