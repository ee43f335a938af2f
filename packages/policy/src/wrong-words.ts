// Tests of a member that has few possible values, for a word that is none of them.
import type * as Syntax from "@babel/types";
import { quoted } from "@landform/diagnostics";
import type { ActionReason } from "@landform/plan";
import { isCheckArgument, listOf, testsIn } from "./constant-tests.js";
import { isMember, nameOf, nodesIn, type PolicySource } from "./policy-source.js";
import { misspelledName } from "./strict-members.js";

type Node = Syntax.Node;

const reasons = Object.keys({
  replace_because_tainted: true,
  replace_by_request: true,
  replace_because_cannot_update: true,
  replace_by_triggers: true,
  delete_because_no_resource_config: true,
  delete_because_wrong_repetition: true,
  delete_because_count_index: true,
  delete_because_each_key: true,
  delete_because_no_module: true,
  delete_because_no_move_target: true,
  delete_because_enabled_false: true,
  read_because_config_unknown: true,
  read_because_dependency_pending: true,
  read_because_check_nested: true,
  forgot_because_lifecycle_destroy_in_state: true,
  forgot_because_lifecycle_destroy_in_config: true,
} satisfies Record<ActionReason, true>);

const closedSets = new Map<string, readonly string[]>([
  ["context.mode", ["normal", "destroy", "refresh-only"]],
  ["changes.mode", ["managed", "data"]],
  ["changes.reason", reasons],
  ["provisioners.when", ["create", "destroy"]],
  ["provisioners.onFailure", ["fail", "continue"]],
]);

const builtinProvisioners = ["file", "local-exec", "remote-exec"];

/** A sentence for each such word in `source`. */
export function wrongWords(source: PolicySource): readonly string[] {
  const tests = source.nodes.flatMap((node) => testsIn(node, source));
  return tests.flatMap(({ subject, constants, isPrefix = false }) => {
    const member = nameOf(subject);
    if (!/^(?:mode|name|onFailure|reason|type|when)$/.test(member)) return [];
    const list = listOf(subject, source)?.replace(/^(?:resources|dataSources)$/, "changes");
    const owner = list ?? (isCheckArgument(subject, source) ? "context" : "");
    return constants.flatMap((constant) => {
      const word = constant.type === "StringLiteral" ? constant.value : "";
      const advice = word === "" ? undefined : adviceFor(`${owner}.${member}`, word, isPrefix);
      if (advice === undefined || mayBeOwn(subject, word, source)) return [];
      return [`A policy compares ${member} with ${quoted(word)}. ${advice}`];
    });
  });
}

/** Undefined if the member at `place` can match `word`. */
function adviceFor(place: string, word: string, isPrefix: boolean): string | undefined {
  const matches = (value: string): boolean => (isPrefix ? value.startsWith(word) : value === word);
  if (place === "providers.name")
    return word.includes("/") ? 'That is a label, such as "aws". The source address is in provider.' : undefined;
  if (place === "provisioners.type" && !builtinProvisioners.some(matches)) {
    // A plugin may have any name, so only a near one counts.
    const bare = (name: string): string => name.toLowerCase().replaceAll(/[-_ ]/g, "");
    const meant = builtinProvisioners.find(
      (each) => bare(each) === bare(word) || (each !== "file" && misspelledName(word, [each]) !== undefined),
    );
    return meant && `Did you mean ${quoted(meant)}?`;
  }
  const values = closedSets.get(place);
  return values === undefined || values.some(matches) ? undefined : `Its values are ${values.join(", ")}.`;
}

/** Whether the policy gives that word to a member of its own, or has another variable of the subject's name. */
function mayBeOwn(subject: Node, word: string, source: PolicySource): boolean {
  const variable = nameOf(isMember(subject) ? subject.object : subject);
  const isWord = (node: Node): boolean => node.type === "StringLiteral" && node.value === word;
  return source.nodes.some((node) => {
    if (node.type === "ObjectProperty") return nameOf(node) === nameOf(subject) && nodesIn(node.value).some(isWord);
    if (node.type !== "VariableDeclarator") return false;
    if (!node.init) return !isMember(subject) && nameOf(node.id) === variable;
    return nodesIn(node.id).some((each) => nameOf(each) === variable);
  });
}
