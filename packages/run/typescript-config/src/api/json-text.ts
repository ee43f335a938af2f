// Expressions that give what `JSON.stringify` gives. The replacements are for `synth`, which has to use `jsonencode`, and
// so has to undo its escaping of the characters that HTML uses.
import { jsonFunction, textFunction } from "./function-names.js";

const escapes = [
  ["003c", "<"],
  ["003e", ">"],
  ["0026", "&"],
  ["2028", "\\u2028"],
  ["2029", "\\u2029"],
];

/** An escaped backslash is set aside meanwhile, as a control character, which JSON text cannot contain. */
const replacements = [
  ["\\\\\\\\", "\\u0001"],
  ...escapes.map(([hex, text]) => [`\\\\u${hex}`, text]),
  ["\\u0001", "\\\\\\\\"],
];

const whole = {
  start: `${"replace(".repeat(replacements.length)}${jsonFunction}(`,
  end: `)${replacements.map(([from, to]) => `, "${from}", "${to}")`).join("")}`,
};
const inString = {
  start: `trimsuffix(trimprefix(${whole.start}"\${""}\${${textFunction}(`,
  end: `)}"${whole.end}, "\\""), "\\"")`,
};

/** `value`: the JSON of the value. `inString`: its text, escaped for the inside of a JSON string. */
export type JsonForm = "value" | "inString";

export function jsonText(code: string, form: JsonForm): string {
  const { start, end } = form === "value" ? whole : inString;
  return start + code + end;
}

/** The inverse of `jsonText`. `undefined` if `code` is not one of its results. */
export function fromJsonText(code: string, form: JsonForm): string | undefined {
  const { start, end } = form === "value" ? whole : inString;
  return code.startsWith(start) && code.endsWith(end) ? code.slice(start.length, -end.length) : undefined;
}

/** `template` with each interpolated result of `jsonText` as a plain interpolation, so that the JSON around it can be parsed. */
export function withoutJsonText(template: string): string {
  const pattern = ({ start, end }: typeof whole): RegExp =>
    new RegExp(`${RegExp.escape(`\${${textFunction}(${start}`)}(.*?)${RegExp.escape(`${end})}`)}`, "g");
  return template
    .replace(pattern(inString), (_, code) => `\${${code}}`)
    .replace(pattern(whole), (_, code) => `"\${${code}}"`);
}
