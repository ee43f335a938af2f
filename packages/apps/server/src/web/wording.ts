import { html } from "hono/html";
import type { AuthenticatedRequest } from "../http/route.js";
import { runPath } from "../runs/notify.js";
import { knowledgeOfHolder } from "../runs/words/knowledge.js";
import { idPattern, inWords, type Phrase, plainText } from "../runs/words/phrase.js";
import { isTriggerMessage, messageInWords, titleOf } from "../runs/words/title.js";
import type { Mention } from "../store/mentions.js";
import type { Run } from "../store/runs.js";
import { workspacePath } from "./describe.js";
import { type Html, time } from "./layout.js";

/** Shows stored texts to one visitor. It names and links only what that visitor may open, and escapes the rest. */
export interface Wording {
  /** Without links, for a list or a window's title. */
  readonly title: (run: Run) => string;
  readonly linkedTitle: (run: Run) => Html;
  /** The message of a group. */
  readonly message: (text: string) => string;
  readonly linkedMessage: (text: string) => Html;
  /** A text that the server has written, with words in place of its IDs. */
  readonly reason: (text: string) => Html;
  /** A text that a user has typed. Its IDs stay, and become links. */
  readonly typed: (text: string) => Html;
}

/** Look up what `texts` name, all at once. They must include the messages of the runs whose titles are shown. */
export async function loadWording(
  { database, token }: AuthenticatedRequest,
  organization: string,
  texts: readonly (string | null | undefined)[],
): Promise<Wording> {
  const present = texts.flatMap((text) => text ?? []);
  const knowledge = await knowledgeOfHolder(database, organization, token, present);
  const link = (text: string, mention: Mention | undefined): Html | string => {
    const path = mention && pathOf(organization, mention);
    return path === undefined ? text : html`<a href="${path}">${text}</a>`;
  };
  const typed = (text: string): Html =>
    html`${text.split(aroundIds).map((part) => link(part, knowledge.mentions.get(part)))}`;
  const show = (phrase: Phrase, showText: (text: string) => Html | string = typed): Html =>
    html`${phrase.map((part) => {
      if (part instanceof Date) return time(part);
      return typeof part === "string" ? showText(part) : link(part.text, part.mention);
    })}`;
  return {
    title: (run) => plainText(titleOf(run, knowledge)),
    linkedTitle: (run) => show(titleOf(run, knowledge)),
    message: (text) => plainText(messageInWords(text, knowledge)),
    linkedMessage: (text) => show(messageInWords(text, knowledge)),
    reason: (text) => show(inWords(text, knowledge), String),
    typed,
  };
}

/** For a list, whose titles have no links. It costs no query unless a trigger has started one of the runs. */
export function triggerMessagesOf(runs: readonly Pick<Run, "message">[]): readonly string[] {
  return runs.map(({ message }) => message).filter(isTriggerMessage);
}

const aroundIds = new RegExp(`(${idPattern.source})`);

function pathOf(organization: string, { kind, id, workspace: { name } }: Mention): string | undefined {
  if (kind === "run") return runPath({ organization, name }, id);
  return kind === "state" ? `${workspacePath({ organization, name })}/states/${id}/changes` : undefined;
}
