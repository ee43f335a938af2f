import { type Field, type FieldStyle, isField, isOmitted, loweredName } from "@landform/typescript";
import { type Edit, edited, insertion, type Syntax, spanOf } from "./syntax.js";

/** Up to the name of a static field, which may itself be such a word. */
const modifiers = /^.*?\bstatic\b(?:\s+(?:override|readonly)(?=[ \t]+[^\s:;?]))*/s;

/** The TypeScript of a file, changed so that its class fields have the members and names that `tsc` gives them. */
export function lowerFields({ text, parents }: Syntax, style: FieldStyle): string {
  const editsOf = (field: Field): readonly Edit[] => {
    if (isOmitted(field, style)) {
      const start = field.decorators?.at(-1)?.end ?? field.start ?? 0;
      const [written = ""] = modifiers.exec(text.slice(start)) ?? [];
      return [{ start, end: start + written.length, text: " declare static" }];
    }
    const name = loweredName(field, style);
    if (name === undefined || !field.value) return [];
    const { start, end } = spanOf(field.value);
    return [insertion(start, `{ "${name}": `), insertion(end, ` }["${name}"]${field.end === end ? ";" : ""}`)];
  };
  return edited(text, [...parents.keys()].filter(isField).flatMap(editsOf));
}
