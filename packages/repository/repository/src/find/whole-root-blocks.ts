import path from "node:path";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { type Attribute, type Block, contentOf, type Scope } from "@landform/hcl";
import { rootError } from "../root.js";
import type { RootRelocation, RootRemoval, RootRename, StateRemoval } from "../root-move.js";
import { isTrue, textOf } from "./literal-values.js";
import { rootName } from "./root-name.js";

const required = (...names: readonly string[]) => ({
  attributes: names.map((name) => ({ name, required: true })),
  blocks: [],
});

/** Whether a `moved` block renames whole roots: neither end has the colon that starts an address. */
export function namesWholeRoots({ body }: Block, scope: Scope): boolean {
  const ignored = new DiagnosticList();
  const { attributes } = contentOf(body, required("from", "to"), ignored);
  return ["from", "to"].every((name) => textOf(attributes.get(name), scope, ignored)?.includes(":") === false);
}

const commitHash = /^[\da-f]{7,64}$/;
const invalidCommit = '"commit" must be the hash of a commit, with at least 7 digits.';

const removedSchema = { attributes: [...required("from", "destroy").attributes, { name: "commit" }], blocks: [] };
const movedSchema = { attributes: [...required("from", "to").attributes, { name: "commit" }], blocks: [] };

/** Decode a `moved` block that renames a whole root. Returns nothing after errors. */
export function decodeWholeMove(
  { body, headerRange: range }: Block,
  scope: Scope,
  diags: DiagnosticSink,
): readonly (RootRename | RootRelocation)[] {
  const fail = (detail: string): readonly never[] => {
    diags.add(rootError("Invalid move between roots", detail, range));
    return [];
  };
  const { attributes } = contentOf(body, movedSchema, diags);
  const [from, to] = ["from", "to"].map((name) => decodeRoot(attributes.get(name), scope, diags));
  const commit = textOf(attributes.get("commit"), scope, diags);
  if (from === undefined || to === undefined) return [];
  if (from !== to)
    return commit === undefined ? [{ from, to, range }] : fail('A renamed root needs no "commit". Remove it.');
  if (commit === undefined)
    return fail(
      '"from" and "to" name the same root. Write its old path in "from". If only its backend or workspace has changed, set "commit" to a commit that had the old one.',
    );
  if (!commitHash.test(commit)) return fail(invalidCommit);
  return [{ root: from, commit, range }];
}

/** Decode a `removed` block. Empty after errors. */
export function decodeRemoval(
  { body, headerRange: range }: Block,
  scope: Scope,
  diags: DiagnosticSink,
): readonly (RootRemoval | StateRemoval)[] {
  const fail = (detail: string): readonly never[] => {
    diags.add(rootError("Invalid removed block", detail, range));
    return [];
  };
  const { attributes } = contentOf(body, removedSchema, diags);
  const from = decodeRoot(attributes.get("from"), scope, diags);
  const destroy = isTrue(attributes.get("destroy"), scope, diags);
  const commit = textOf(attributes.get("commit"), scope, diags);
  if (from === undefined) return [];
  if (commit === undefined) return [{ from, destroy, range }];
  if (!commitHash.test(commit)) return fail(invalidCommit);
  if (destroy)
    return fail(
      'A block with "commit" can only leave the earlier state as it is. Write destroy = false. To destroy its objects, check out that commit and run destroy there.',
    );
  return [{ root: from, commit, range }];
}

function decodeRoot(attribute: Attribute | undefined, scope: Scope, diags: DiagnosticSink): string | undefined {
  const text =
    attribute?.expression.kind === "traversal" ? textIgnoringErrors(attribute, scope) : textOf(attribute, scope, diags);
  if (attribute === undefined || text === undefined) return undefined;
  const name = rootName(text);
  const isOutside = path.posix.isAbsolute(name) || name.split("/")[0] === "..";
  if (text !== "" && !isOutside && !/[*:]/.test(name)) return name;
  const detail = `"${attribute.name}" must be a string with the path of one root from the directory of this file, such as "apps/queue". It has no pattern and no address.`;
  diags.add(rootError("Invalid value in the roots file", detail, attribute.expression.range));
  return undefined;
}

/** An attribute's string value without reporting errors. Empty if it is not a string, as for an unquoted address. */
function textIgnoringErrors(attribute: Attribute, scope: Scope): string {
  return textOf(attribute, scope, new DiagnosticList()) ?? "";
}

/** Report each root that is the `from` of two `moved` or `removed` blocks. */
export function checkDistinctRoots(blocks: readonly (RootRename | RootRemoval)[], diags: DiagnosticSink): void {
  const seen = new Set<string>();
  for (const { from, range } of blocks) {
    const detail = `Another moved or removed block also starts at ${from}. Keep only one.`;
    if (seen.has(from)) diags.add(rootError("Duplicate block for a root", detail, range));
    seen.add(from);
  }
}
