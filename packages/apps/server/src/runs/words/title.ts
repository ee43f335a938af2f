import type { Mention } from "../../store/mentions.js";
import type { Run } from "../../store/runs.js";
import { messageWithoutRound } from "../rounds.js";
import type { Knowledge, Phrase } from "./phrase.js";

/** The message of a triggered run. Its retries, its rounds and its group have that message too, some with a suffix. */
const triggerPattern = /^Triggered by (run-[A-Za-z\d]{16}) in ([\w-]+)(.*)$/;

export function isTriggerMessage(message: string): boolean {
  return triggerPattern.test(message);
}

/** The message of a run or a group. Any but a trigger's is a user's text, and stays as it is. */
export function messageInWords(message: string, { mentions, mayName }: Knowledge): Phrase {
  const [, id, name = "", suffix = ""] = triggerPattern.exec(message) ?? [];
  if (id === undefined) return [message];
  const mention = mentions.get(id);
  // The upstream run may have expired.
  if (mention === undefined) return [`Triggered by ${mayName(name) ? name : "another workspace"}${suffix}`];
  return ["Triggered by ", { text: mention.workspace.name, mention }, causeOf(mention), suffix];
}

/** The message of a run or a group in the API. It is the stored one, unless that names a workspace which is closed to the reader. */
export function messageForProgram(message: string, { mentions, mayName }: Knowledge): string {
  const [, id, name = "", suffix = ""] = triggerPattern.exec(message) ?? [];
  // The run's ID still finds a workspace that has been renamed.
  const isOpen = id === undefined || mentions.has(id) || mayName(name);
  return isOpen ? message : `Triggered by another workspace${suffix}`;
}

/** A run without a message, as from the command line, is named by its kind and its author. */
export function titleOf(run: Run, knowledge: Knowledge): Phrase {
  const { message, options, createdBy, creatorTokenId } = run;
  const label = labelOf(run.kind, options.mode);
  if (messageWithoutRound(run) === "")
    return [`${label}${creatorTokenId === null ? "" : ` by ${createdBy}`} ${message}`.trimEnd()];
  return [options.mode === "destroy" ? `${label}: ` : "", ...messageInWords(message, knowledge)];
}

function causeOf(upstream: Mention): string {
  if (upstream.kind === "run" && upstream.commit !== null) return ` at commit ${upstream.commit.slice(0, 7)}`;
  return upstream.person === null ? "" : ` after an apply by ${upstream.person}`;
}

/** The label of each kind and mode of run, by a key such as `saved destroy`. */
export const runLabels: Readonly<Record<string, string>> = Object.fromEntries(
  (["apply", "saved", "speculative", "drift"] as const).flatMap((kind) =>
    (["normal", "destroy", "refresh-only"] as const).map((mode) => [`${kind} ${mode}`, labelOf(kind, mode)]),
  ),
);

function labelOf(kind: Run["kind"], mode: Run["options"]["mode"]): string {
  const what = { normal: "", destroy: "destroy ", "refresh-only": "refresh " }[mode];
  const label = {
    apply: what || "apply",
    saved: `saved ${what}plan`,
    speculative: `${what}plan`,
    drift: "drift check",
  }[kind];
  return label.trim().replace(/^./, (first) => first.toUpperCase());
}
