import type { Type } from "@landform/cty";
import { unreachable } from "@landform/diagnostics";

export interface Member {
  readonly name: string;
  readonly type: string;
  readonly isOptional?: boolean;
  readonly description?: string | undefined;
  /** The address of its documentation. */
  readonly page?: string | undefined;
  readonly isDeprecated?: boolean | undefined;
}

/** A value's type in TypeScript. */
export function formatType(type: Type): string {
  switch (type.kind) {
    case "string":
    case "number":
      return type.kind;
    case "bool":
      return "boolean";
    case "dynamic":
    case "capsule":
      return "unknown";
    case "list":
    case "set":
    case "map":
      return formatCollection(type.kind, formatType(type.element));
    case "tuple":
      return `readonly [${type.elements.map(formatType).join(", ")}]`;
    case "object": {
      const members = Array.from(type.attributes, ([name, attribute]) =>
        formatMember({ name, type: formatType(attribute), isOptional: type.optional.has(name) }),
      );
      return `{ ${members.join(" ")} }`;
    }
    default:
      return unreachable(type);
  }
}

export function formatCollection(nesting: "single" | "group" | "list" | "set" | "map", element: string): string {
  if (nesting === "map") return `Record<string, ${element}>`;
  if (nesting === "set") return `SetOf<${element}>`;
  return nesting === "list" ? `ReadonlyArray<${element}>` : element;
}

/** The body of an interface, with the descriptions as doc comments. */
export function formatMembers(members: readonly Member[]): string {
  return `{\n${members.map((member) => `${docComment(member)}  ${formatMember(member)}\n`).join("")}}`;
}

function formatMember({ name, type, isOptional = false }: Member): string {
  const key = /^[A-Za-z_]\w*$/.test(name) ? name : JSON.stringify(name);
  return `${key}${isOptional ? "?" : ""}: ${type};`;
}

function docComment({ description = "", page = "", isDeprecated = false }: Member): string {
  const text = `${description} ${page}${isDeprecated ? " @deprecated" : ""}`.replace(/\s+/g, " ").trim();
  return text === "" ? "" : `  /** ${text.replaceAll("*/", "*\\/")} */\n`;
}
