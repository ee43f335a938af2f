import type * as Syntax from "@babel/types";

type Node = Syntax.Node;
export type Call = Syntax.CallExpression | Syntax.OptionalCallExpression;

/** The syntax of a policy's file or `check`. Variables are told apart only by name, so an ambiguous name gives no answer. */
export class PolicySource {
  /** Each node before its children. */
  readonly nodes: readonly Node[];
  readonly #parents = new Map<Node, Node>();
  readonly #mentions = new Map<string, Node[]>();

  constructor(tree: Node) {
    this.nodes = nodesIn(tree);
    for (const node of this.nodes) {
      for (const child of childrenOf(node)) this.#parents.set(child, node);
      if (node.type !== "Identifier") continue;
      const others = this.#mentions.get(node.name);
      if (others === undefined) this.#mentions.set(node.name, [node]);
      else others.push(node);
    }
  }

  parentOf(node: Node | undefined): Node | undefined {
    return node && this.#parents.get(node);
  }

  /** Where the variable that `node` declares is used. `undefined` if it is no variable, or other files can use it. */
  usesOf(node: Syntax.VariableDeclarator | Syntax.FunctionDeclaration): readonly Node[] | undefined {
    const statement = node.type === "VariableDeclarator" ? this.parentOf(node) : node;
    if (node.id?.type !== "Identifier" || this.parentOf(statement)?.type.startsWith("Export")) return undefined;
    return this.#mentions.get(node.id.name)?.filter((mention) => mention !== node.id);
  }

  /** The value of the constant or the function that `node` names, or else `node`. */
  resolve(node: Node): Node {
    const mentions = node.type === "Identifier" ? (this.#mentions.get(node.name) ?? []) : [];
    const [only, ...others] = mentions.filter((mention) => isBound(mention, this.parentOf(mention)));
    const declaration = others.length === 0 ? this.parentOf(only) : undefined;
    if (declaration?.type === "FunctionDeclaration" && declaration.id === only) return declaration;
    return (declaration?.type === "VariableDeclarator" && declaration.init) || node;
  }

  /** The values that the `return` statements or the expression body of `callee` give. */
  resultsOf(callee: Syntax.Function): readonly Node[] {
    if (callee.body.type !== "BlockStatement") return alternatives(callee.body);
    return nodesIn(callee.body, (node) => !isFunction(node)).flatMap((node) =>
      node.type === "ReturnStatement" && node.argument ? alternatives(node.argument) : [],
    );
  }
}

/** `root` and what it contains. The children of a node that fails `enters` are left out. */
export function nodesIn(root: Node, enters: (node: Node) => boolean = () => true): readonly Node[] {
  const nodes = [root];
  for (const node of nodes) if (enters(node)) for (const child of childrenOf(node)) nodes.push(child);
  return nodes;
}

/** The expressions that can give `node` its value, apart from the conditions that choose among them. */
export function alternatives(node: Node): readonly Node[] {
  if (node.type === "ConditionalExpression") return [node.consequent, node.alternate].flatMap(alternatives);
  if (node.type === "AwaitExpression") return alternatives(node.argument);
  return node.type === "LogicalExpression" ? alternatives(node.right) : [node];
}

export function isFunction(node: Node | undefined): node is Syntax.Function {
  return node !== undefined && "params" in node && "body" in node;
}

export function isCall(node: Node | undefined): node is Call {
  return node?.type === "CallExpression" || node?.type === "OptionalCallExpression";
}

export function isMember(node: Node | undefined): node is Syntax.MemberExpression | Syntax.OptionalMemberExpression {
  return node?.type === "MemberExpression" || node?.type === "OptionalMemberExpression";
}

/** The name of a variable, the last name of `a.b`, or the key of a property or method. Empty for anything else. */
export function nameOf(node: Node | null | undefined): string {
  if (node === null || node === undefined) return "";
  if (node.type === "Identifier") return node.name;
  if (isMember(node)) return node.computed ? "" : nameOf(node.property);
  return "key" in node ? nameOf(node.key) : "";
}

/** Without the names of members, which are no variables. */
function childrenOf(node: Node): readonly Node[] {
  const isComputed = "computed" in node && node.computed === true;
  const members = Object.entries(node).flatMap(([key, member]): unknown =>
    isComputed || (key !== "key" && key !== "property") ? member : [],
  );
  return members.filter((member): member is Node => typeof member === "object" && member !== null && "type" in member);
}

/** Whether the variable may get a value here. */
function isBound(node: Node, parent: Node | undefined): boolean {
  if (parent === undefined) return false;
  if (isFunction(parent)) return parent.body !== node;
  if (parent.type === "VariableDeclarator") return parent.id === node;
  return /^(?:Assignment|Update|Import|Catch|Rest|ArrayPattern|ObjectProperty)/.test(parent.type);
}
