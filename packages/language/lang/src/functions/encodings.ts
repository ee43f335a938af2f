import {
  argumentError,
  asString,
  type CtyFunction,
  checkSize,
  dynamic,
  functionError,
  functionRefusal,
  impliedValueFromJson,
  isKnown,
  isNull,
  isWhollyKnown,
  listValue,
  objectOf,
  objectOfType,
  type Parameter,
  rangeOf,
  string,
  stringFromBytes,
  stringValue,
  type Type,
  unknownValue,
  type Value,
  valueToJson,
  withMarks,
} from "@landform/cty";
import { limits, quoted } from "@landform/diagnostics";
import { languageHas } from "@landform/dialect";
import type { Dialect } from "@landform/hcl";
import { argument, defineFunction } from "./define.js";
import { decodeBase64, encodeBase64 } from "./encoding/base64.js";
import { findTextEncoding } from "./encoding/charsets/find-text-encoding.js";
import { parseCsv } from "./encoding/csv.js";
import { greedyDeflate, maxGreedyInput } from "./encoding/deflate/greedy-compress.js";
import { gunzip } from "./encoding/deflate/gunzip.js";
import { gzip, startsAsGzip } from "./encoding/deflate/gzip.js";
import { decodeQuery, encodeQuery } from "./encoding/url.js";
import type { FunctionContext } from "./function-context.js";
import { redacted } from "./redact.js";
import { checkJsonElements } from "./result-size.js";
import { createTextCache } from "./text-cache.js";
import { utf8Bytes, utf8Text } from "./utf8.js";

const anyString: Parameter = { name: "str", type: string, description: "The string to convert." };
const encodingName: Parameter = {
  name: "encoding",
  type: string,
  description: "The IANA name of a character encoding.",
};

export const base64encode = defineFunction({
  description: "Encodes a string in UTF-8 and then in Base64.",
  parameters: [anyString],
  returns: string,
  call: (args) => stringValue(encodeBase64(utf8Bytes(asString(argument(args, 0))))),
});

export const base64decode = defineFunction({
  description: "Decodes Base64 that holds a string in UTF-8.",
  parameters: [{ ...anyString, allowMarked: true }],
  returns: string,
  call(args) {
    const { marks } = argument(args, 0);
    const encoded = asString(argument(args, 0));
    const bytes = decodeBase64(encoded);
    if ("kind" in bytes) return functionError(`failed to decode base64 data ${redacted(encoded, marks)}`);
    const text = utf8Text(bytes);
    if (text === undefined)
      return functionError(
        "the decoded bytes are not UTF-8 text; keep binary data in Base64, or use textdecodebase64 for another encoding",
      );
    return withMarks(stringValue(text), marks);
  },
});

const base64gzip = defineFunction({
  description: "Compresses a string with gzip and encodes the result in Base64.",
  parameters: [anyString],
  returns: string,
  call: (args) => stringValue(encodeBase64(gzip(utf8Bytes(asString(argument(args, 0)))))),
});

/** Other bytes than the release's would change or replace the resources that use them. */
export function base64gzipFunction(dialect: Dialect): CtyFunction {
  if (!languageHas(dialect, "newerDeflate")) return base64gzip;
  return {
    ...base64gzip,
    call(args) {
      const bytes = utf8Bytes(asString(argument(args, 0)));
      if (bytes.length <= maxGreedyInput) return stringValue(encodeBase64(gzip(bytes, greedyDeflate)));
      return functionRefusal(
        `OpenTofu 1.13 compresses more than ${maxGreedyInput} bytes to another result than landform. Use the dialect tofu-1.12, or compress the data in advance and read it with filebase64`,
      );
    },
  };
}

export const base64gunzip = defineFunction({
  description: "Decodes Base64 and decompresses the gzip file it holds.",
  parameters: [{ ...anyString, allowMarked: true }],
  returns: string,
  call(args) {
    const { marks } = argument(args, 0);
    const encoded = asString(argument(args, 0));
    const file = decodeBase64(encoded);
    if ("kind" in file) return functionError(`failed to decode base64 data ${redacted(encoded, marks)}`);
    if (!startsAsGzip(file)) return functionError("the data is not gzip");
    const content = gunzip(file);
    if (content === undefined) return functionError("the gzip data is damaged or incomplete");
    return withMarks(stringFromBytes(content), marks);
  },
});

export function textencodebase64Function({ charsets }: FunctionContext): CtyFunction {
  return defineFunction({
    description: "Encodes a string in a character encoding and then in Base64.",
    parameters: [{ ...anyString, name: "string" }, encodingName],
    returns: string,
    call(args) {
      const encoding = findTextEncoding(asString(argument(args, 1)), charsets);
      if (encoding === undefined) return unsupportedEncoding(asString(argument(args, 1)));
      const bytes = encoding.encode(asString(argument(args, 0)));
      if (bytes !== undefined) return stringValue(encodeBase64(bytes));
      return argumentError(0, `${encoding.name} lacks some of the string's characters`);
    },
  });
}

export function textdecodebase64Function({ charsets }: FunctionContext): CtyFunction {
  return defineFunction({
    description: "Decodes Base64 that holds a string in a character encoding.",
    parameters: [{ ...anyString, name: "source" }, encodingName],
    returns: string,
    call(args) {
      const encoding = findTextEncoding(asString(argument(args, 1)), charsets);
      if (encoding === undefined) return unsupportedEncoding(asString(argument(args, 1)));
      const bytes = decodeBase64(asString(argument(args, 0)));
      if ("kind" in bytes) {
        return argumentError(0, `the string is not Base64 at offset ${bytes.offset}`);
      }
      const text = encoding.decode(bytes);
      if (!text.includes("\ufffd")) return stringValue(text);
      return argumentError(0, `the bytes are not valid ${encoding.name}`);
    },
  });
}

function unsupportedEncoding(name: string) {
  return argumentError(1, `unknown encoding ${quoted(name)}; use an IANA name such as "UTF-16LE" or "ISO-8859-1"`);
}

export const urlencode = defineFunction({
  description: "Encodes a string so that it can be part of a URL's query.",
  parameters: [anyString],
  returns: string,
  call: (args) => stringValue(encodeQuery(asString(argument(args, 0)))),
});

export const urldecode = defineFunction({
  description: "Decodes a part of a URL's query.",
  parameters: [anyString],
  returns: string,
  call(args) {
    const decoded = decodeQuery(asString(argument(args, 0)));
    if (!("kind" in decoded)) return stringFromBytes(decoded);
    return functionError(`failed to decode URL '': ${decoded.message}`);
  },
});

export const jsonencode = defineFunction({
  description: "Writes a value as JSON.",
  parameters: [
    {
      name: "val",
      type: dynamic,
      description: "The value to write.",
      allowNull: true,
      allowUnknown: true,
      allowDynamic: true,
    },
  ],
  returns: string,
  call(args) {
    const value = argument(args, 0);
    if (!isWhollyKnown(value)) return unknownJson(value);
    if (isNull(value)) return stringValue("null");
    const json = valueToJson(value, value.type);
    return typeof json === "string" ? stringValue(json) : functionError(json.message);
  },
});

/** Of a value that is surely not null its type tells how the JSON starts. */
function unknownJson(value: Value): Value {
  if (rangeOf(value).nullness !== "notNull") return unknownValue(string);
  const stringPrefix = jsonStart(value.type);
  return unknownValue(string, { notNull: true, ...(stringPrefix === undefined ? {} : { stringPrefix }) });
}

function jsonStart(type: Type): string | undefined {
  switch (type.kind) {
    case "string":
      return '"';
    case "object":
    case "map":
      return "{";
    case "tuple":
    case "list":
    case "set":
      return "[";
    default:
      return undefined;
  }
}

const decodedJson = createTextCache<ReturnType<typeof impliedValueFromJson>>();

export function jsondecodeFunction(dialect: Dialect): CtyFunction {
  return defineFunction({
    description: "Reads JSON.",
    parameters: [{ ...anyString, description: "A JSON document." }],
    mayBeNull: true,
    returns(args) {
      const text = argument(args, 0);
      return isKnown(text) ? dynamic : typeOfJsonStart(rangeOf(text).stringPrefix);
    },
    call(args) {
      const text = asString(argument(args, 0));
      checkJsonElements(text);
      const duplicates = languageHas(dialect, "duplicateJsonKeyErrors") ? "refuse" : "takeLast";
      const value = decodedJson(text, duplicates, () => impliedValueFromJson(text, duplicates));
      return value.kind === "jsonError" ? functionError(value.message) : value;
    },
  });
}

/** The first character of JSON tells primitive types. */
function typeOfJsonStart(prefix: string): ReturnType<CtyFunction["returnType"]> {
  const first = prefix.trimStart().slice(0, 2);
  const character = first === "" ? "" : String.fromCodePoint(first.codePointAt(0) ?? 0);
  if (character === "" || "{[n".includes(character)) return dynamic;
  if (character === '"') return string;
  if ("tf".includes(character)) return { kind: "bool" };
  if (/[-.0-9]/.test(character)) return { kind: "number" };
  return argumentError(0, `the text is not JSON: it starts with ${quoted(character)}`);
}

export const csvdecode = defineFunction({
  description: "Reads comma-separated values. The first line names the attributes of the objects in the result.",
  parameters: [{ ...anyString, description: "CSV text (RFC 4180)." }],
  returns: dynamic,
  call(args) {
    const text = asString(argument(args, 0));
    const records = parseCsv(text);
    const first = records.next().value;
    if (first === undefined) return functionError("missing header line");
    if (first.kind === "csvError") return functionError(`CSV parse error on line ${first.line}: ${first.message}`);
    const header = first.fields;
    const duplicate = header.find((name, index) => header.indexOf(name) !== index);
    if (duplicate !== undefined) return functionError(`duplicate column name ${quoted(duplicate)}`);
    const type = objectOf(new Map(header.map((name) => [name, string])));
    const columns = [...type.attributes.keys()].map((name) => ({ name, position: header.indexOf(name) }));
    checkCsvRows(text, header.length);
    const rows: Value[] = [];
    for (const record of records) {
      if (record.kind === "csvError") return functionError(`CSV parse error on line ${record.line}: ${record.message}`);
      if (record.fields.length !== header.length) {
        return functionError(
          `the number of fields is ${header.length} in the CSV header, but ${record.fields.length} on line ${record.line}`,
        );
      }
      const values = new Map<string, Value>();
      for (const { name, position } of columns) values.set(name, stringValue(record.fields[position] ?? ""));
      rows.push(objectOfType(type, values));
    }
    return listValue(type, rows);
  },
});

/** Check the size of the objects for the lines after the header. A line has at least one character for each of its `columns`. */
function checkCsvRows(text: string, columns: number): void {
  if (2 * text.length <= limits.valueElements) return;
  let rows = -1;
  for (const record of parseCsv(text)) {
    if (record.kind === "csvError" || record.fields.length !== columns) return;
    checkSize(++rows * (1 + columns));
  }
}
