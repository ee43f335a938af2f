import {
  argumentError,
  asString,
  type CtyFunction,
  convert,
  dynamic,
  type FunctionError,
  functionError,
  hasDamagedString,
  isConversionError,
  isFunctionError,
  isKnown,
  type Marks,
  markWhole,
  string,
  unionMarks,
  unknownValue,
  type Value,
} from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { toolOf } from "@landform/dialect";
import { type Expression, evaluate, expressionClosureOf, expressionClosureType } from "@landform/hcl";
import { damageRefusal } from "./damaged-arguments.js";
import { argument, defineFunction, isError } from "./define.js";
import { readTemplate, renderTemplate } from "./render-template.js";
import { refusals, replacing, type StringTemplateContext, traceable, varsParameter } from "./templates.js";

export function templatestringFunction(context: StringTemplateContext): CtyFunction {
  const make = toolOf(context.dialect) !== "tofu" ? templatestringOfReference : templatestringOfText;
  return traceable(make(context));
}

/** OpenTofu's takes any string. */
function templatestringOfText(context: StringTemplateContext): CtyFunction {
  return defineFunction({
    description: "A string, rendered as a template.",
    parameters: [
      { name: "data", type: string, description: "The template.", allowMarked: true },
      { ...varsParameter, allowMarked: true },
    ],
    mayBeNull: true,
    returns: dynamic,
    call(args) {
      if (hasDamagedString(argument(args, 0))) return damageRefusal("the template");
      const template = readTemplate(asString(argument(args, 0)), "NoFileNeeded");
      if (isError(template)) return template;
      const vars = argument(args, 1);
      const { functions, dialect } = context;
      const rendered = renderTemplate(template, vars, { functions, dialect, showPositions: false });
      if (isFunctionError(rendered)) return rendered;
      return markWhole(rendered, unionMarks(argument(args, 0).marks, vars.marks));
    },
  });
}

/** Terraform's takes a reference to a string, so that nobody writes a template in a template by mistake. */
function templatestringOfReference(context: StringTemplateContext): CtyFunction {
  return defineFunction({
    description: "A string from elsewhere, rendered as a template.",
    parameters: [
      { name: "template", type: expressionClosureType, description: "A reference to the template." },
      varsParameter,
    ],
    returns: string,
    call(args) {
      const { expression, scope } = expressionClosureOf(argument(args, 0));
      const misuse = describeMisuse(expression);
      if (misuse !== undefined) return argumentError(0, `invalid template expression: ${misuse}`);
      const diags = new DiagnosticList();
      const text = evaluate(expression, scope, diags);
      const [problem] = diags.items;
      if (problem !== undefined && diags.hasErrors) return argumentError(0, problem.detail.replace(/\.$/, ""));
      if (text.kind === "unknown") return unknownValue(string);
      if (!isKnown(text) || text.type.kind !== "string") {
        return argumentError(0, "the template is not a string");
      }
      if (hasDamagedString(text)) return damageRefusal("the template");
      return renderReferenced(context, asString(text), text.marks, argument(args, 1));
    },
  });
}

function renderReferenced(
  context: StringTemplateContext,
  text: string,
  marks: Marks,
  vars: Value,
): Value | FunctionError {
  const template = readTemplate(text, "<templatestring argument>");
  if (isError(template)) return argumentError(0, `invalid template: ${template.message}`);
  const rendered = renderTemplate(template, vars, {
    functions: replacing(context.functions, refusals),
    dialect: context.dialect,
    showPositions: true,
  });
  if (isFunctionError(rendered)) return rendered;
  const result = convert(rendered, string);
  return isConversionError(result)
    ? functionError(`template result is not a string: ${result.message}`)
    : markWhole(result, marks);
}

/** What is wrong with an expression that is no reference to a template. */
function describeMisuse(expression: Expression): string | undefined {
  const purpose = "the template must be a reference to a string, such as local.template";
  switch (expression.kind) {
    case "templateWrap":
      return `${purpose}; remove the "\${" and "}" around it`;
    case "template":
      return `${purpose}; a string written here is rendered without templatestring`;
    default:
      return isReference(expression) ? undefined : purpose;
  }
}

function isReference(expression: Expression): boolean {
  switch (expression.kind) {
    case "traversal":
      return true;
    case "index":
      return isReference(expression.collection);
    case "relativeTraversal":
    case "splat":
      return isReference(expression.source);
    default:
      return false;
  }
}
