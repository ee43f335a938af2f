import type * as t from "@babel/types";
import { type Babel, type BabelFile, syntaxError } from "./babel.js";

/** A Babel plugin that makes each `accessor` field a private one with a getter and a setter. jiti has none for them. */
export function lowerAccessors({ template, types }: Babel): object {
  let count = 0;
  const lower = (member: t.ClassAccessorProperty): t.ClassBody["body"] => {
    if (member.computed || member.decorators?.length)
      throw syntaxError(
        "An accessor field cannot have a decorator or a computed name here. Write a getter and a setter.",
        member,
      );
    if (member.abstract) return [];
    const [name, modifier] = [`#__accessor${count++}`, member.static ? "static " : ""];
    const key = member.key.type === "PrivateName" ? `#${member.key.id.name}` : "key";
    const made = template.expression.ast(
      `class { ${modifier}${name}; ${modifier}get ${key}() { return this.${name}; } ${modifier}set ${key}(value) { this.${name} = value; } }`,
    );
    const members = made.type === "ClassExpression" ? made.body.body : [];
    return members.map((each) =>
      Object.assign(each, "params" in each ? { key: types.cloneNode(member.key) } : { value: member.value }),
    );
  };
  return {
    manipulateOptions(_: unknown, { plugins }: { readonly plugins: unknown[] }): void {
      plugins.push("decoratorAutoAccessors");
    },
    pre({ ast }: BabelFile): void {
      types.traverseFast(ast, (node) => {
        if (node.type === "ClassBody")
          node.body = node.body.flatMap((each) => (each.type === "ClassAccessorProperty" ? lower(each) : each));
      });
    },
  };
}
