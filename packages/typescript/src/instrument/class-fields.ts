import type * as t from "@babel/types";
import { type Field, type FieldStyle, isField, isOmitted, loweredName } from "../modules/lowered-fields.js";
import type { Babel, BabelFile, NodePath } from "./babel.js";

/**
 * A Babel plugin for TypeScript's class fields without `useDefineForClassFields`: a field without a value is only a type,
 * and the others are assigned, after the constructor's parameter properties. So an inherited setter gets them.
 */
export function assignFields({ template, types }: Babel): object {
  const assignmentOf = (field: Field): readonly t.Statement[] => {
    if (!field.value) return [];
    const isComputed = field.type === "ClassProperty" && (field.computed || field.key.type !== "Identifier");
    const member = types.memberExpression(types.thisExpression(), types.cloneNode(field.key), isComputed);
    const assignment = types.expressionStatement(types.assignmentExpression("=", member, field.value));
    field.value = null;
    return [Object.assign(assignment, { loc: field.loc })];
  };
  const assign = ({ body, superClass }: t.Class): void => {
    const own = body.body.findIndex(isConstructor);
    const start = own < 0 ? body.body.findIndex((each) => !isField(each)) : own;
    // A value that kept its line would push the members that it passes down to that line.
    for (const each of start < 0 ? [] : body.body.slice(start))
      if (isField(each) && !each.static) types.traverseFast(each, (node) => void Object.assign(node, { loc: null }));
    const assignments = body.body
      .filter((each) => isField(each) && !each.static)
      .filter(isField)
      .flatMap(assignmentOf);
    body.body = body.body.flatMap((member): t.ClassBody["body"] => {
      if (member.type !== "ClassProperty") return [member];
      return member.value ? [types.staticBlock([...assignmentOf(member)])] : [];
    });
    if (assignments.length === 0) return;
    if (!body.body.some(isConstructor)) {
      const made = template.expression.ast(
        superClass
          ? "class extends Object { constructor(...__args) { super(...__args); } }"
          : "class { constructor() {} }",
      );
      if (made.type === "ClassExpression") body.body.unshift(...made.body.body);
    }
    const statements = body.body.find(isConstructor)?.body.body;
    statements?.splice(statements.findIndex(callsSuper) + 1, 0, ...assignments);
  };
  return {
    visitor: {
      // After the decorators have been lowered.
      Program({ node: program, scope }: NodePath<t.Program>): void {
        const classes: t.Class[] = [];
        types.traverseFast(
          program,
          (node) => void (types.isClass(node) && !Object(node).declare && classes.push(node)),
        );
        classes.forEach(assign);
        if (classes.length > 0) scope.crawl();
      },
    },
  };
}

/** A Babel plugin for `useDefineForClassFields`, with which the constructor's parameter properties are the first fields. */
export function defineParameterFields({ types }: Babel): object {
  return {
    pre({ ast }: BabelFile): void {
      types.traverseFast(ast, (node) => {
        if (node.type !== "ClassBody") return;
        const names = (node.body.find(isConstructor)?.params ?? []).flatMap((each) => {
          const parameter = each.type === "TSParameterProperty" ? each.parameter : undefined;
          const id = parameter?.type === "AssignmentPattern" ? parameter.left : parameter;
          return id?.type === "Identifier" ? id.name : [];
        });
        node.body.unshift(...names.map((name) => types.classProperty(types.identifier(name))));
      });
    },
  };
}

/** Makes a Babel plugin that gives fields the members and names which they have in the output of `tsc`. */
export function lowerFields(style: FieldStyle): (babel: Babel) => object {
  return ({ types }) => {
    const rename = (field: Field): void => {
      const name = loweredName(field, style);
      // An assignment gives no name anyway.
      if (name === undefined || !field.value || (name === "" && style.isAssigned)) return;
      const holder = types.objectExpression([types.objectProperty(types.stringLiteral(name), field.value)]);
      field.value = types.memberExpression(holder, types.stringLiteral(name), true);
    };
    const lower = (node: t.Node): void => {
      if (node.type !== "ClassBody") return;
      node.body = node.body.filter((member) => !(isField(member) && isOmitted(member, style)));
      node.body.filter(isField).forEach(rename);
    };
    // After the decorators have been lowered.
    return { visitor: { Program: ({ node }: NodePath<t.Program>): void => void types.traverseFast(node, lower) } };
  };
}

function isConstructor(node: t.Node): node is t.ClassMethod {
  return node.type === "ClassMethod" && node.kind === "constructor";
}

function callsSuper(node: t.Statement): boolean {
  const call = node.type === "ExpressionStatement" ? node.expression : undefined;
  return call?.type === "CallExpression" && call.callee.type === "Super";
}
