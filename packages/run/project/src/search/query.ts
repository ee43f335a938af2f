import { bool, convert, isConversionError, normalizeString, type Value, withoutMarksDeep } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type SourceRange, type WithDiagnostics } from "@landform/diagnostics";
import { dialects, languageOf } from "@landform/dialect";
import {
  didYouMean,
  type Expression,
  evaluate,
  formatTraversal,
  parseExpression,
  type Traversal,
  traversalsIn,
} from "@landform/hcl";
import { functionTable } from "@landform/lang";
import { functionAccess } from "../function-access.js";
import type { Place } from "./attributes.js";

/** A search as the user has written it. An object must meet all conditions. */
export interface SearchRequest {
  /** Addresses, patterns and components, of which one must match. */
  readonly addresses?: readonly string[] | undefined;
  readonly id?: string | undefined;
  /** A part of any string among the object's values. */
  readonly contains?: string | undefined;
  /** A condition in HCL, with the object as `self`. */
  readonly where?: string | undefined;
  /** Expressions in HCL, whose values are returned for each object. */
  readonly show?: readonly string[] | undefined;
  readonly showSensitive?: boolean | undefined;
}

export interface Query extends Omit<SearchRequest, "where" | "show"> {
  readonly where: QueryExpression | undefined;
  readonly show: readonly QueryExpression[];
  /** False if it only lists addresses. Data sources are then listed too. */
  readonly isSearch: boolean;
}

export interface QueryExpression {
  readonly option: "-where" | "-show";
  readonly text: string;
  readonly syntax: Expression;
  /** The parts of `self` that it may use. Only these are made into values. */
  readonly attributes: readonly Place[];
}

/** Why an object has no answer. It never quotes a value, so it can be printed in any mode. */
export interface Cause {
  readonly summary: string;
  /** What has failed, as the start of a sentence. Failures are counted by this and the summary. */
  readonly subject: string;
  readonly advice: string;
}

/** One language for all roots, so that a result does not depend on a root's release. This one has the most functions. */
const dialect = languageOf(dialects.tofu);
const { crypto, charsets } = functionAccess;
const functions = functionTable({ dialect, baseDirectory: ".", pureOnly: true, crypto, charsets });
const readsSomething = /^(?:core::)?(?:file\w*|templatefile|abspath|pathexpand|(?:plan)?timestamp|uuid|bcrypt)$/;

/** Finds every mistake that does not depend on an object, so that no state is read in vain. */
export function parseQuery(request: SearchRequest): WithDiagnostics<Query | undefined> {
  const diags = new DiagnosticList();
  const { contains, where, show = [] } = request;
  if (contains === "")
    diags.add({
      severity: "error",
      summary: "Invalid search",
      detail: "-contains is empty. Give the text to look for.",
    });
  const query = {
    ...request,
    where: where === undefined ? undefined : parse("-where", where, diags),
    show: [...new Set(show)].map((text) => parse("-show", text, diags)),
    isSearch: contains !== undefined || where !== undefined || show.length > 0,
  };
  return { value: diags.hasErrors ? undefined : query, diagnostics: diags.items };
}

function parse(option: QueryExpression["option"], text: string, diags: DiagnosticList): QueryExpression {
  const fail = (summary: string, detail: string): void =>
    diags.add({ severity: "error", summary, detail: `In ${option}=${text}: ${detail}` });
  const { value: syntax, diagnostics } = parseExpression(text, option);
  const [error] = diagnostics.filter(({ severity }) => severity === "error");
  if (error !== undefined) {
    fail(error.summary, error.detail);
    return { option, text, syntax, attributes: [] };
  }
  const traversals = traversalsIn(syntax, ({ name }) => {
    if (readsSomething.test(name))
      fail(
        "Function not allowed",
        `${name} depends on more than the object, so a search cannot call it. Write its result instead.`,
      );
    else if (functions.get(name) === undefined)
      fail("Call to unknown function", `There is no function named "${name}".${didYouMean(name, functions.names())}`);
  });
  for (const root of new Set(traversals.map((each) => each.root)))
    if (root !== "self")
      fail(
        "Unknown variable",
        `Only "self" is defined. Write self.${root} for an attribute, or "${root}" for a string, and put the whole option in single quotes.`,
      );
  return { option, text, syntax, attributes: traversals.map(leadingNames) };
}

/** The names before the first index. */
function leadingNames({ steps }: Traversal): Place {
  const names: string[] = [];
  for (const step of steps) {
    if (step.kind !== "attribute") break;
    names.push(normalizeString(step.name));
  }
  return names;
}

/** The result is unknown wherever it depends on an unknown part of `self`. That of `-where` is a bool, and not null. */
export function evaluateOn(expression: QueryExpression, self: Value): Value | Cause {
  const diags = new DiagnosticList();
  const result = evaluate(expression.syntax, { variables: new Map([["self", self]]), functions, dialect }, diags);
  const error = diags.items.find(({ severity }) => severity === "error");
  if (error !== undefined) return causeOf(error, expression);
  const { value } = withoutMarksDeep(result);
  if (expression.option === "-show") return value;
  const condition = convert(value, bool);
  if (!isConversionError(condition) && condition.kind !== "null") return condition;
  const advice =
    "The -where expression must give true or false. Compare the value, as in self.NAME == true or self.NAME != null.";
  return { summary: "Invalid condition", subject: "-where has failed", advice };
}

/** The detail of an error may quote a value, so it is dropped. */
function causeOf({ summary, subject }: Diagnostic, { option, text, syntax }: QueryExpression): Cause {
  const isAtFault = ({ range }: Traversal): boolean => subject !== undefined && overlap(range, subject);
  const names = [
    ...new Set(
      traversalsIn(syntax)
        .filter(isAtFault)
        .map((each) => formatTraversal(each)),
    ),
  ];
  const fallback = `try(${text}, ${option === "-where" ? "false" : "null"})`;
  return {
    summary,
    subject: `${option} has failed${names.length > 0 ? ` at ${names.join(" and ")}` : ""}`,
    advice: `Limit the search to one type with a pattern such as '*TYPE.*', or give a fallback: ${fallback}`,
  };
}

function overlap(a: SourceRange, b: SourceRange): boolean {
  return a.start.byte < b.end.byte && b.start.byte < a.end.byte;
}
