// Changes TypeScript so that its class fields are those of `tsc`, which esbuild and erasing the types do not give.
import type * as t from "@babel/types";
import { type Field, type FieldStyle, isField, isOmitted, loweredName, usesProperties } from "@landform/typescript";
import { ancestorsOf, type Edit, edited, insertion, nameOf, type Syntax, spanOf } from "./syntax.js";

/** Up to the name of a static field, which may itself be such a word. */
const modifiers = /^.*?\bstatic\b(?:\s+(?:override|readonly)(?=[ \t]+[^\s:;?]))*/s;

/** Throws for a computed name that would not be evaluated once for each class. */
export function lowerFields(file: string, syntax: Syntax, style: FieldStyle): string {
  const edits = [...syntax.parents.keys()].flatMap((node) => {
    if (node.type !== "ClassBody") return [];
    const fields = node.body.filter(isField).filter((each) => !Object(each).declare && !Object(each).abstract);
    const own = fields.filter((each) => !each.static);
    // esbuild assigns the fields at the right time, unless all are private.
    const isAssigned = style.isAssigned && own.some(({ type, value }) => type === "ClassProperty" && value);
    const deferred =
      usesProperties(node, style) && !isAssigned ? own.filter((each) => each.value || !style.isAssigned) : [];
    const isInLoop = ancestorsOf(node, syntax).some(({ type }) => /^For|While/.test(type));
    const computed = own.find(
      (each) => Object(each).computed && (deferred.includes(each) ? !isPath(each.key) : style.isAssigned && isInLoop),
    );
    if (computed !== undefined)
      throw new Error(
        `the class field in line ${computed.loc?.start.line} of ${file} has a computed name, which cannot be compiled as tsc does for these settings. Assign that member in the constructor.`,
      );
    return [
      ...fields.flatMap((each) =>
        deferred.includes(each) ? asMethod(each, deferred.indexOf(each), syntax) : inPlace(each, syntax, style),
      ),
      ...(deferred.length > 0 ? methodCalls(node, deferred) : []),
    ];
  });
  return edited(syntax.text, edits);
}

function inPlace(field: Field, { text }: Syntax, style: FieldStyle): readonly Edit[] {
  if (isOmitted(field, style)) {
    const start = afterDecorators(field);
    const [written = ""] = modifiers.exec(text.slice(start)) ?? [];
    return [{ start, end: start + written.length, text: " declare static" }];
  }
  const name = loweredName(field, style);
  if (name === undefined || !field.value) return [];
  const { start, end } = spanOf(field.value);
  return [insertion(start, `{ "${name}": `), insertion(end, ` }["${name}"]${field.end === end ? ";" : ""}`)];
}

/** A private method that sets the field. The value keeps its line, and does not see the constructor's variables. */
function asMethod(field: Field, index: number, { text }: Syntax): readonly Edit[] {
  const written = text.slice(field.key.start ?? 0, field.key.end ?? 0);
  const { computed } = Object(field);
  const key = field.key.type === "Identifier" && !computed ? JSON.stringify(nameOf(field.key)) : written;
  const isPrivate = field.type === "ClassPrivateProperty";
  const declaration = isPrivate
    ? `${written};`
    : field.decorators?.length
      ? `declare ${computed ? `[${key}]` : key};`
      : ";";
  const [open, close] = isPrivate
    ? [`this.${written} = (0, (`, "));"]
    : [`Object.defineProperty(this, ${key}, { enumerable: true, configurable: true, writable: true, value: (`, ") });"];
  const head = ` ${declaration} #__field${index}() { ${open}`;
  const [start, end] = [afterDecorators(field), field.end ?? 0];
  if (!field.value) return [{ start, end, text: `${head}void 0${close} }` }];
  return [
    { start, end: field.value.start ?? 0, text: head },
    { start: field.value.end ?? 0, end, text: `${close} }` },
  ];
}

/** The parameter properties are later inserted before these. */
function methodCalls({ body }: t.ClassBody, fields: readonly Field[]): readonly Edit[] {
  return body.flatMap((member) => {
    if (member.type !== "ClassMethod" || member.kind !== "constructor") return [];
    const superCall = member.body.body.find((each) => Object(each).expression?.callee?.type === "Super");
    const calls = fields.map((_, index) => `this.#__field${index}();`).join("");
    return insertion(superCall?.end ?? (member.body.start ?? 0) + 1, `;${calls}`);
  });
}

function afterDecorators(field: Field): number {
  return field.decorators?.at(-1)?.end ?? field.start ?? 0;
}

/** As in `[state]` and `[Symbol.toStringTag]`. */
function isPath(node: t.Node): boolean {
  if (node.type === "MemberExpression") return !node.computed && isPath(node.object);
  return node.type === "Identifier" || node.type === "StringLiteral";
}
