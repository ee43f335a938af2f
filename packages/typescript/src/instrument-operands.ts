import type { Babel, BabelNode } from "./instrument.js";

/** Called before the operations that a proxy cannot intercept. Each may throw. */
export interface OperandChecks {
  /** A value whose truth is tested. */
  condition(value: unknown): void;
  /** A value in a template string. */
  text(value: unknown): void;
  /** The operands of `===` and its relatives, or a `switch` and one of its cases. */
  comparison(left: unknown, right: unknown): void;
  sum(left: unknown, right: unknown): void;
  /** `object[key]`, when it is read. */
  lookup(object: unknown, key: unknown): void;
}

type Operation = (left: unknown, right: unknown) => unknown;

/** What instrumented code calls. */
export function operandRuntime(checks: OperandChecks): object {
  return {
    unary(check: "condition" | "text", value: unknown): unknown {
      checks[check](value);
      return value;
    },
    binary(check: "comparison" | "sum" | "lookup", left: unknown, right: unknown, operation: Operation): unknown {
      checks[check](left, right);
      return operation(left, right);
    },
  };
}

interface Path<Members> {
  readonly node: BabelNode & Members;
  readonly parent: BabelNode & { readonly operator?: string };
  readonly parentPath: { readonly parent: BabelNode };
  /** The member of the parent that holds the node. */
  readonly key: string | number;
  replaceWith(node: BabelNode): void;
}
type BinaryPath = Path<{ readonly operator: string; left: BabelNode; right: BabelNode }>;
type MemberPath = Path<{ readonly computed: boolean; readonly object: BabelNode; readonly property: BabelNode }>;

/** A Babel plugin that passes operands to `OperandChecks`. Generated nodes have no location, and are left alone. */
export function instrumentOperands({ template, types }: Babel): object {
  const { ast } = template.expression;
  const call = (callee: string, args: readonly BabelNode[], { loc }: BabelNode): BabelNode =>
    Object.assign(types.callExpression(ast(`__landform.operands.${callee}`), args), { loc });
  const unary = (check: string, value: BabelNode): BabelNode =>
    value.loc ? call("unary", [ast(`"${check}"`), value], value) : value;
  const binary = (check: string, left: BabelNode, right: BabelNode, code: string): BabelNode =>
    call("binary", [ast(`"${check}"`), left, right, ast(`(left, right) => ${code}`)], left);
  return {
    visitor: {
      "IfStatement|ConditionalExpression|While|ForStatement"({ node }: Path<{ test: BabelNode | null }>): void {
        node.test &&= unary("condition", node.test);
      },
      SwitchStatement({ node }: Path<{ discriminant: BabelNode }>): void {
        node.discriminant = binary("comparison", node.discriminant, ast('""'), "left");
      },
      UnaryExpression({ node }: Path<{ readonly operator: string; argument: BabelNode }>): void {
        if (node.operator === "!") node.argument = unary("condition", node.argument);
      },
      LogicalExpression({ node }: BinaryPath): void {
        if (node.operator !== "??") node.left = unary("condition", node.left);
      },
      TemplateLiteral({ node, parent }: Path<{ expressions: readonly BabelNode[] }>): void {
        if (parent.type !== "TaggedTemplateExpression" && parent.type !== "TSLiteralType")
          node.expressions = node.expressions.map((value) => unary("text", value));
      },
      BinaryExpression(path: BinaryPath): void {
        const { operator, left, right, loc } = path.node;
        const check = operator === "+" ? "sum" : /^[=!]==?$/.test(operator) ? "comparison" : undefined;
        if (loc && check !== undefined) path.replaceWith(binary(check, left, right, `left ${operator} right`));
      },
      AssignmentExpression({ node }: BinaryPath): void {
        if (node.operator === "+=" && node.left.type === "Identifier")
          node.right = binary("sum", types.cloneNode(node.left), node.right, "right");
      },
      MemberExpression(path: MemberPath): void {
        const { computed, object, property, loc } = path.node;
        if (loc && computed && object.type !== "Super" && isOnlyRead(path))
          path.replaceWith(binary("lookup", object, property, "left[right]"));
      },
    },
  };
}

/** False for a target of an assignment, and for a method, which needs its `this`. */
function isOnlyRead({ key, parent, parentPath }: MemberPath): boolean {
  if (key === "callee" || key === "tag" || parent.operator === "delete") return false;
  if (key === "left") return parent.type === "LogicalExpression" || parent.type === "BinaryExpression";
  if (parent.type === "ObjectProperty") return parentPath.parent.type !== "ObjectPattern";
  return !/^(?:UpdateExpression|ArrayPattern|RestElement|TS.*)$/.test(parent.type);
}
