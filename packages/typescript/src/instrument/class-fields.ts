import type * as t from "@babel/types";
import {
  type Field,
  type FieldStyle,
  isField,
  isOmitted,
  loweredName,
  usesProperties,
} from "../modules/lowered-fields.js";
import { type Babel, type BabelFile, type NodePath, runtimeName, type Scope } from "./babel.js";

/** Those that `defineParameterFields` has added. */
const parameterFields = new WeakSet<t.Node>();

/**
 * Makes a Babel plugin that sets fields in the constructor, after its parameter properties, wherever `tsc` does so and that shows.
 * Without `useDefineForClassFields`, a field without a value is only a type, and an inherited setter gets the others.
 */
export function moveFields(style: FieldStyle): (babel: Babel) => object {
  return ({ template, types }) => {
    const initializerOf = (field: Field): readonly t.Statement[] => {
      const isComputed = field.type === "ClassProperty" && (field.computed || field.key.type !== "Identifier");
      const [key, value] = [types.cloneNode(field.key), field.value];
      field.value = null;
      const statement = (expression: t.Expression): readonly t.Statement[] => [
        Object.assign(types.expressionStatement(expression), { loc: field.loc }),
      ];
      if (style.isAssigned || key.type === "PrivateName") {
        const member = types.memberExpression(types.thisExpression(), key, isComputed);
        return value ? statement(types.assignmentExpression("=", member, value)) : [];
      }
      const name = key.type === "Identifier" && !isComputed ? types.stringLiteral(key.name) : key;
      const define = template.expression.ast(`${runtimeName}.defineField`);
      return statement(types.callExpression(define, [types.thisExpression(), name, ...(value ? [value] : [])]));
    };
    /** Each computed key is evaluated once, in order: before that of the next method, or in the returned block. */
    const keepKeys = (members: readonly t.Node[], scope: Scope): readonly t.StaticBlock[] => {
      const pending: t.Expression[] = [];
      for (const member of members) {
        if ((member.type !== "ClassProperty" && member.type !== "ClassMethod") || !member.computed) continue;
        if (member.type === "ClassMethod" || (member.static && !style.isAssigned)) {
          if (pending.length > 0) member.key = types.sequenceExpression([...pending.splice(0), member.key]);
        } else if (!isOnlyType(member) && member.key.type !== "StringLiteral") {
          const id = scope.generateUidIdentifier("key");
          scope.push({ id, kind: "let" });
          pending.push(types.assignmentExpression("=", types.cloneNode(id), member.key));
          member.key = types.cloneNode(id);
        }
      }
      return pending.length > 0 ? [types.staticBlock(pending.map((each) => types.expressionStatement(each)))] : [];
    };
    const move = ({ node: { body, superClass }, parentPath }: NodePath<t.Class>): void => {
      const own = body.body.findIndex(isConstructor);
      const start = own < 0 ? body.body.findIndex((each) => !isField(each)) : own;
      const all = body.body
        .filter(isField)
        .filter((each) => !each.static && !isOnlyType(each) && !parameterFields.has(each));
      // Private fields alone stay, if the target has them.
      const fields = style.isLowered || all.some(({ type, value }) => type === "ClassProperty" && value) ? all : [];
      const keys = keepKeys(body.body, parentPath.scope);
      // A value that kept its line would push the members that it passes down to that line.
      for (const each of start < 0 ? [] : body.body.slice(start))
        if (isField(each) && !each.static) types.traverseFast(each, (node) => void Object.assign(node, { loc: null }));
      const initializers = fields.flatMap(initializerOf);
      body.body = [...keys, ...body.body].flatMap((member): t.ClassBody["body"] => {
        if (member.type !== "ClassProperty" || (member.static && !style.isAssigned) || parameterFields.has(member))
          return [member];
        return member.value ? [types.staticBlock([...initializerOf(member)])] : [];
      });
      if (initializers.length === 0) return;
      if (!body.body.some(isConstructor)) {
        const made = template.expression.ast(
          superClass
            ? "class extends Object { constructor(...__args) { super(...__args); } }"
            : "class { constructor() {} }",
        );
        if (made.type === "ClassExpression") body.body.unshift(...made.body.body);
      }
      const statements = body.body.find(isConstructor)?.body.body;
      statements?.splice(statements.findIndex(callsSuper) + 1, 0, ...initializers);
    };
    return {
      visitor: {
        // After the decorators have been lowered.
        Program(program: NodePath<t.Program>): void {
          const classes: NodePath<t.Class>[] = [];
          program.traverse({ Class: (each: NodePath<t.Class>) => void classes.push(each) });
          const moved = classes.filter(
            ({ node }) => !isOnlyType(node) && (style.isAssigned || usesProperties(node.body, style)),
          );
          moved.forEach(move);
          if (moved.length > 0) program.scope.crawl();
        },
      },
    };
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
        const fields = names.map((name) => types.classProperty(types.identifier(name)));
        for (const field of fields) parameterFields.add(field);
        node.body.unshift(...fields);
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

function isOnlyType(node: Field | t.Class): boolean {
  return Object(node).declare === true || (node.type === "ClassProperty" && node.abstract === true);
}
