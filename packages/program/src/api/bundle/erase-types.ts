// Types become spaces, as in Node's own type stripping. A compiler would rename parameters, which shows in a function's text.
import type * as t from "@babel/types";
import { ancestorsOf, type Edit, edited, insertion, nameOf, type Syntax, spanOf } from "./syntax.js";

/** The JavaScript of a TypeScript file, with its unused imports. `undefined` if that takes a compiler. */
export function eraseTypes(syntax: Syntax, assignsFields: boolean): string | undefined {
  const types = typeNames(syntax.program);
  const edits: Edit[] = [];
  for (const node of syntax.parents.keys()) {
    // A name that is exported from another file is not the local one.
    const isForeign = node.type === "ExportSpecifier" && Object(syntax.parents.get(node)).source;
    if (isOnlyType(node, isForeign ? new Set() : types)) edits.push(removal(node, syntax));
    else if (
      needsCompiler(node, syntax, assignsFields) &&
      !ancestorsOf(node, syntax).some((up) => isOnlyType(up, types))
    )
      return undefined;
    else edits.push(...erasures(node, syntax), ...additions(node, syntax, assignsFields));
  }
  return edited(syntax.text, edits);
}

/** The names at the top that have no value. */
function typeNames({ body }: t.Program): ReadonlySet<string> {
  const [types, values] = [new Set<string>(), new Set<string>()];
  for (const statement of body) {
    const node = ("declaration" in statement && statement.declaration) || statement;
    const isType = isOnlyType(node, new Set());
    if (node.type === "ImportDeclaration")
      for (const each of node.specifiers) (isType || isOnlyType(each, types) ? types : values).add(each.local.name);
    for (const each of node.type === "VariableDeclaration" ? node.declarations : [node])
      if ("id" in each) (isType ? types : values).add(nameOf(each.id));
  }
  return new Set([...types].filter((name) => name !== "" && !values.has(name)));
}

function isOnlyType(node: t.Node, types: ReadonlySet<string>): boolean {
  if (
    /^TS(?:InterfaceDeclaration|TypeAliasDeclaration|Declare|IndexSignature|TypeAnnotation|TypeParameter)/.test(
      node.type,
    )
  )
    return true;
  const { declare, abstract, decorators, importKind, exportKind } = Object(node);
  // The decorators of a declared or abstract field run.
  if (node.type === "ClassProperty" && decorators?.length > 0) return false;
  if (declare || importKind === "type" || exportKind === "type") return true;
  switch (node.type) {
    case "ClassProperty":
      return abstract === true;
    case "TSModuleDeclaration":
      return node.body?.type === "TSModuleBlock" && node.body.body.every((each) => isOnlyType(each, types));
    case "ExportNamedDeclaration":
      return node.declaration ? isOnlyType(node.declaration, types) : false;
    case "ExportDefaultDeclaration":
      return node.declaration.type === "Identifier"
        ? types.has(node.declaration.name)
        : isOnlyType(node.declaration, types);
    case "ExportSpecifier":
      return types.has(node.local.name);
    default:
      return false;
  }
}

function needsCompiler(node: t.Node, syntax: Syntax, assignsFields: boolean): boolean {
  const { text, parents } = syntax;
  switch (node.type) {
    case "Decorator":
    case "ClassAccessorProperty":
    case "TSModuleDeclaration":
    case "TSTypeAssertion":
      return true;
    case "ClassProperty":
      return assignsFields;
    case "VariableDeclaration":
      return node.kind.endsWith("using");
    case "TSImportEqualsDeclaration":
      return node.moduleReference.type !== "TSExternalModuleReference";
    case "TSEnumDeclaration":
      // A constant one can be used above its declaration.
      if (node.const === true && text.slice(0, node.start ?? 0).includes(`${node.id.name}.`)) return true;
      return mayReadOtherBlock(node, syntax);
    case "ArrowFunctionExpression":
      // After `return`, a line break would end the statement.
      return (
        node.typeParameters?.type === "TSTypeParameterDeclaration" &&
        text.slice(node.start ?? 0, nextToken(text, node.typeParameters.end ?? 0)).includes("\n")
      );
    case "TSAsExpression":
    case "TSSatisfiesExpression":
      // `a + b as T * c` would bind in another way.
      return (
        [node.expression, parents.get(node)].every((each) => each?.type === "BinaryExpression") &&
        !node.extra?.parenthesized
      );
    default:
      return false;
  }
}

/** The blocks of a merged enum see each other's members by their bare names. */
function mayReadOtherBlock(node: t.TSEnumDeclaration, { text, parents }: Syntax): boolean {
  const words = new Set(text.slice(node.start ?? 0, node.end ?? 0).split(/[^\p{ID_Continue}$]+/u));
  for (const other of parents.keys())
    if (other.type === "TSEnumDeclaration" && other !== node && other.id.name === node.id.name)
      if (other.members.some(({ id }) => words.has(nameOf(id)))) return true;
  return false;
}

function removal(node: t.Node, { text, parents }: Syntax): Edit {
  const { start, end } = spanOf(node);
  if (node.type.endsWith("Specifier")) return blank(text, start, withComma(text, end));
  // The semicolon keeps the statements or members around it apart.
  const isListed = /^(?:Program|BlockStatement|ClassBody|SwitchCase|StaticBlock)$/.test(parents.get(node)?.type ?? "");
  return blank(text, start, end, isListed ? ";" : "");
}

/** For the parts of `node` that have no node of their own. */
function erasures(node: t.Node, syntax: Syntax): readonly Edit[] {
  const { text } = syntax;
  const { start, end } = spanOf(node);
  const words = (to: number, pattern: RegExp, mark = ""): readonly Edit[] =>
    Array.from(text.slice(start, to).matchAll(pattern), ({ index, 0: word }) =>
      blank(text, start + index, start + index + word.length, index === 0 ? mark : ""),
    );
  const modifiers = /\b(?:public|private|protected|readonly|override)\b/g;
  const sign = (from: number): readonly Edit[] => {
    const at = nextToken(text, from);
    return /[?!]/.test(text.charAt(at)) ? [blank(text, at, at + 1)] : [];
  };
  switch (node.type) {
    case "TSAsExpression":
    case "TSSatisfiesExpression": {
      const isLast = ancestorsOf(node, syntax).some(
        (up) => up.end === end && /Statement|Declaration|Class\w*Property/.test(up.type),
      );
      return [blank(text, nextToken(text, node.expression.end ?? 0), end, isLast ? ";" : "")];
    }
    case "TSNonNullExpression":
      return [blank(text, end - 1, end)];
    case "TSParameterProperty":
      return words(node.parameter.start ?? 0, modifiers);
    case "Identifier":
      if (node.name === "this" && node.typeAnnotation) return [blank(text, start, withComma(text, end))];
      return node.optional ? sign(start + node.name.length) : [];
    case "VariableDeclarator":
      return node.definite ? sign(start + nameOf(node.id).length) : [];
    case "ClassDeclaration":
    case "ClassExpression": {
      const [listed] = node.implements ?? [];
      return [
        ...("abstract" in node && node.abstract ? words(start + "abstract".length, /abstract/g) : []),
        ...(listed ? [blank(text, text.lastIndexOf("implements", listed.start ?? 0), node.body.start ?? 0)] : []),
      ];
    }
    case "ClassMethod":
    case "ClassPrivateMethod":
    case "ClassProperty":
    case "ClassPrivateProperty": {
      const { computed, generator, value, body } = Object(node);
      const isKeyword = /^(?:get|set|static)$/.test(nameOf(node.key)) && !value && !body;
      return [
        ...words(node.key.start ?? 0, modifiers, computed || generator ? ";" : ""),
        ...sign(node.key.end ?? 0),
        ...(isKeyword ? [insertion(end, ";")] : []),
      ];
    }
    default:
      return [];
  }
}

/** For the syntax of TypeScript that has an effect. */
function additions(node: t.Node, syntax: Syntax, assignsFields: boolean): readonly Edit[] {
  const { start, end } = spanOf(node);
  switch (node.type) {
    case "TSEnumDeclaration": {
      const [code, parent] = [enumCode(node, syntax), syntax.parents.get(node)];
      const isLiteral = node.members.every(({ initializer }) => /^(?:String|Numeric|$)/.test(initializer?.type ?? ""));
      const isExported = parent?.type === "ExportNamedDeclaration" && syntax.parents.get(parent) === syntax.program;
      if (!node.const || !isLiteral || !isExported) return [{ start, end, text: code }];
      // Above the imports, CommonJS in a cycle can read it.
      return [insertion(syntax.program.body[0]?.start ?? 0, `export ${code} `), removal(parent, syntax)];
    }
    case "ArrowFunctionExpression": {
      // No line may end before the arrow.
      const type = node.returnType;
      if (!type || type.loc?.start.line === type.loc?.end.line) return [];
      return [{ start: type.start ?? 0, end: nextToken(syntax.text, type.end ?? 0) + 2, text: " =>" }];
    }
    case "TSExportAssignment":
      return [{ start, end: start + "export".length, text: "module.exports" }];
    case "TSImportEqualsDeclaration": {
      // One that only gives types is not loaded.
      if (!isReadAsValue(node.id.name, syntax) && !node.isExport) return [removal(node, syntax)];
      return [{ start, end: node.id.start ?? 0, text: node.isExport ? "export const " : "const " }];
    }
    case "ClassMethod": {
      const names = node.params.flatMap((each) => {
        if (each.type !== "TSParameterProperty") return [];
        return nameOf(each.parameter.type === "AssignmentPattern" ? each.parameter.left : each.parameter);
      });
      if (names.length === 0) return [];
      const superCall = node.body.body.find((each) => Object(each).expression?.callee?.type === "Super");
      const fields = insertion((syntax.parents.get(node)?.start ?? 0) + 1, `${names.join(";")};`);
      const assignments = `;${names.map((name) => `this.${name} = ${name};`).join("")}`;
      return [...(assignsFields ? [] : [fields]), insertion(superCall?.end ?? (node.body.start ?? 0) + 1, assignments)];
    }
    default:
      return [];
  }
}

function isReadAsValue(name: string, syntax: Syntax): boolean {
  const isType = ({ type }: t.Node): boolean => /^TS(?:TypeRef|TypeQuery|ExpressionWith|ImportEquals)/.test(type);
  return [...syntax.parents.keys()].some((each) => nameOf(each) === name && !ancestorsOf(each, syntax).some(isType));
}

function enumCode({ id, members }: t.TSEnumDeclaration, { text, parents }: Syntax): string {
  const values = members.map(
    ({ initializer }) => initializer && text.slice(initializer.start ?? 0, initializer.end ?? 0),
  );
  const read = new Set(
    members.flatMap(({ initializer }, index) =>
      initializer?.type === "StringLiteral" ? [] : (values[index]?.match(/(?<![\w$.])[\w$]+/g) ?? []),
    ),
  );
  const steps = members.map((member, index) => {
    const [name, key] = [nameOf(member.id), JSON.stringify(nameOf(member.id))];
    const value = values[index] ?? (index === 0 ? "0" : "__value + 1");
    const reverse =
      member.initializer?.type === "StringLiteral"
        ? ""
        : ` if (typeof __value !== "string") ${id.name}[__value] = ${key};`;
    return `${id.name}[${key}] = __value = (${value});${reverse}${read.has(name) ? ` const ${name} = __value;` : ""}`;
  });
  const isTop = /^(?:Program|Export)/.test(parents.get(parents.get(id) ?? id)?.type ?? "");
  const fill = `((${id.name}, __value) => { ${steps.join(" ")} return ${id.name}; })`;
  return isTop ? `var ${id.name} = ${fill}(${id.name} ?? {});` : `let ${id.name} = ${fill}({});`;
}

function blank(source: string, start: number, end: number, mark = ""): Edit {
  return { start, end, text: mark + source.slice(start + mark.length, end).replaceAll(/[^\r\n]/g, " ") };
}

/** Skips spaces, comments and closing brackets. */
function nextToken(source: string, from: number, skipped = /(?:[\s)\]]|\/\/.*|\/\*[\s\S]*?\*\/)*/y): number {
  skipped.lastIndex = from;
  return from + (skipped.exec(source)?.[0].length ?? 0);
}

function withComma(source: string, end: number): number {
  const next = nextToken(source, end, /(?:\s|\/\/.*|\/\*[\s\S]*?\*\/)*/y);
  return source[next] === "," ? next + 1 : end;
}
