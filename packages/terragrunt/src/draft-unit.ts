import path from "node:path";
import { DiagnosticList } from "@landform/diagnostics";
import { decodeArguments } from "./decode-unit.js";
import { generatedFile } from "./generated-files.js";
import type { BlockType } from "./language.js";
import { decodeRemoteState } from "./remote-state.js";
import { isSettled, membersOf, type Section, textsIn } from "./section.js";
import type { UnitDraft } from "./unit.js";
import type { UnitScope } from "./unit-scope.js";

/** Describe a unit block by block, so that an unknown value or an error hides only what depends on it. */
export function draftUnit(scope: UnitScope): Omit<UnitDraft, "filesRead"> {
  const config = scope.config();
  const sections = (type: BlockType): readonly Section[] => [...(config.get(type)?.values() ?? [])];
  const [[top], [terraform], [state]] = [sections("file"), sections("terraform"), sections("remote_state")];
  const ignored = new DiagnosticList();
  const backendFile = state && isSettled(state) ? decodeRemoteState(state, ignored).file : undefined;
  const generated = sections("generate").map((section) => (isSettled(section) ? generatedFile(section) : undefined));
  const mayApply = (section: Section): boolean =>
    !isSettled(section, "commands") || textsIn(section, "commands").includes(scope.evaluation.command);
  const blocks = sections("extra_arguments").filter(mayApply);
  const inputs = top?.values.get("inputs");
  // An include that cannot be read may have held anything.
  const lacksInclude = scope.includes.length < scope.file.top.blocks.filter(({ type }) => type === "include").length;
  return {
    directory: scope.directory,
    source: scope.source(),
    dependencies: scope.dependencies,
    inputs: inputs === undefined ? new Map() : membersOf(inputs),
    inputExpressions: scope.mergedFiles().flatMap(({ top }) => top.attributes.get("inputs")?.expression ?? []),
    generated: [...generated, backendFile].filter((file) => file !== undefined),
    generatesUnknownFiles: lacksInclude || generated.includes(undefined),
    extraArguments: blocks.filter((section) => isSettled(section)).map((section) => decodeArguments(section, ignored)),
    hasUnknownArguments: lacksInclude || blocks.some((section) => !isSettled(section)),
    excludeFromCopy: textsIn(terraform, "exclude_from_copy"),
  };
}

/** The draft of a unit whose own file cannot be parsed. */
export function unreadableUnit(file: string): Omit<UnitDraft, "filesRead"> {
  return {
    directory: path.dirname(file),
    source: undefined,
    dependencies: [],
    inputs: undefined,
    inputExpressions: [],
    generated: [],
    generatesUnknownFiles: true,
    extraArguments: [],
    hasUnknownArguments: true,
    excludeFromCopy: [],
  };
}
