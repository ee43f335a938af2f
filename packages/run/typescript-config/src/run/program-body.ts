import { nowhere, type SourceRange } from "@landform/diagnostics";
import { type Body, GeneratedRange, type JsonMember, type JsonNode, jsonBody, type Provenance } from "@landform/hcl";
import type { UserFile } from "@landform/typescript-loader";
import type { Json } from "../api/shared.js";
import { argumentSpans, literal, literalSpans } from "./argument-spans.js";
import type { Declaration, ProgramLine } from "./program.js";

const advice =
  'To do this by the rules of JavaScript, as for "?." or the length of a string, use compute(value, (real) => ...), or known(...) for a variable.';

/** The ranges of one call in the source. */
interface CallSite {
  readonly range: SourceRange;
  /** By the paths of `argumentSpans`. */
  readonly properties: ReadonlyMap<string, Property>;
}

interface Property {
  readonly name: SourceRange;
  readonly value: SourceRange;
  /** Its source, if it is a literal in a function, whose caller may replace it through a spread. */
  readonly replaceable: string | undefined;
}

/** The declarations as a body of JSON syntax whose ranges are in the TypeScript files that `fileNamed` gives. */
export function programBody(declarations: readonly Declaration[], fileNamed: (file: string) => UserFile): Body {
  const sites = new Map<string, CallSite>();
  const callingFiles = new Map<string, UserFile>();
  const rangeOfCall = ({ file, line }: ProgramLine): SourceRange => {
    const found = fileNamed(file);
    callingFiles.set(found.name, found);
    return found.rangeOfLine(line);
  };
  const literalsIn: Provenance["literalsIn"] = ({ filename, start }) => {
    const file = callingFiles.get(filename);
    if (file === undefined) return [];
    return literalSpans(file.text, file.startOfLine(start.line)).map(({ text, from, to }) => ({
      text,
      range: file.rangeOnLine(from, to),
    }));
  };
  const members = declarations.flatMap(
    ({ path, body, file, line, callers = [], knownVariables = [], bundles = [] }) => {
      const key = JSON.stringify([file, line, callers, knownVariables.length, bundles]);
      const site =
        sites.get(key) ??
        callSite(fileNamed(file), line, {
          advice,
          knownVariables,
          callers: callers.map(rangeOfCall),
          literalsIn,
          bundles: bundles.map((each) => ({ ...each, entry: fileNamed(each.entry).name })),
        });
      sites.set(key, site);
      const { range } = site;
      const block = path.reduceRight(
        (value, name) => objectNode([{ name, nameRange: range, value }], range),
        nodeOf(body, "", range, site),
      );
      return block.kind === "object" ? block.members : [];
    },
  );
  return jsonBody(objectNode(members, members[0]?.nameRange ?? nowhere));
}

function callSite(file: UserFile, line: number, provenance: Provenance): CallSite {
  const properties = Array.from(argumentSpans(file.text, file.startOfLine(line)), ([path, span]) => {
    const name = new GeneratedRange(file.rangeOnLine(span.nameStart, span.nameEnd), provenance);
    const source = file.text.slice(span.valueStart, span.valueEnd);
    const isLiteral = literal.test(source);
    return [
      path,
      {
        name,
        replaceable: isLiteral && provenance.callers.length > 0 ? source : undefined,
        value: new GeneratedRange(
          file.rangeOnLine(span.valueStart, span.valueEnd),
          isLiteral ? { ...provenance, isLiteral } : provenance,
        ),
      },
    ] as const;
  });
  return { range: new GeneratedRange(file.rangeOfLine(line), provenance), properties: new Map(properties) };
}

/** What is not written in the call itself gets the range of the value around it. */
function nodeOf(json: Json, path: string, range: SourceRange, site: CallSite): JsonNode {
  if (json === null) return { kind: "null", range };
  if (typeof json === "boolean") return { kind: "bool", value: json, range };
  if (typeof json === "number") return { kind: "number", text: String(json), range };
  if (typeof json === "string") return { kind: "string", value: json, range };
  if (Array.isArray(json)) {
    const elements = json.map((element, index) => nodeOf(element, `${path}.${index}`, range, site));
    return { kind: "array", elements, range, openRange: range };
  }
  const members = Object.entries(json).map(([name, value]) => {
    const property = site.properties.get(`${path}.${name}`);
    const written = property && isReplaced(property, value) ? undefined : property;
    const node = nodeOf(value, `${path}.${name}`, written?.value ?? range, site);
    return { name, nameRange: written?.name ?? range, value: node };
  });
  return objectNode(members, range);
}

function isReplaced({ replaceable }: Property, value: Json): boolean {
  if (replaceable === undefined) return false;
  if (typeof value === "number") return Number(replaceable.replaceAll("_", "")) !== value;
  const hasEscapes = /\\|[$%]\{/.test(replaceable);
  return !hasEscapes && replaceable.replace(/^["']|["']$/g, "") !== String(value);
}

function objectNode(members: readonly JsonMember[], range: SourceRange): JsonNode {
  return { kind: "object", members, range, openRange: range, closeRange: range };
}
