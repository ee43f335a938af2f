import { html } from "hono/html";
import type { Store } from "../database/database.js";
import { inRun } from "../http/finders.js";
import { pageRequest } from "../http/input.js";
import { type Route, route } from "../http/route.js";
import type { ObjectAction } from "../job/protocol.js";
import { runPath } from "../runs/notify.js";
import type { PageRequest } from "../store/pages.js";
import { countProgress, listProgress, type ProgressCounts, type StoredProgress } from "../store/run-progress.js";
import { readStanding } from "../store/run-standing.js";
import { readWaves, type Turn, type Waves, waveOf } from "../store/run-waves.js";
import type { Run } from "../store/runs.js";
import { formatDuration, objectCount } from "./describe.js";
import { badge, type Html, live, notice, pager, type Tone, table } from "./layout.js";
import { sendPart } from "./run-inputs/send-part.js";
import type { RunPageRequest } from "./workspace-frame.js";

const rowsOnRunPage = 200;
const rowsOnOwnPage = 2000;

/** Each step in words, while it runs and when it is done. */
type Step = readonly [running: string, done: string];

const create: Step = ["Creating", "Created"];
const destroy: Step = ["Destroying", "Destroyed"];

const actions: Readonly<Record<ObjectAction, readonly [text: string, tone: Tone, first: Step, second?: Step]>> = {
  create: ["Create", "good", create],
  read: ["Read", "busy", ["Reading", "Read"]],
  update: ["Change", "attention", ["Changing", "Changed"]],
  delete: ["Destroy", "bad", destroy],
  "delete-then-create": ["Replace", "attention", destroy, create],
  "create-then-delete": ["Replace", "attention", create, ["Destroying the old one", "Destroyed"]],
  keep: ["Keep", "neutral", ["Keeping", "Kept"]],
};

/** How far the apply has come with each object. The script keeps it current until the run ends. */
export async function progressSection({ database, workspace, run }: RunPageRequest): Promise<Html> {
  const section = (content: Html | false): Html =>
    html`<section id="progress" aria-label="Progress" ${run.endedAt === null && "data-live"}>${content}</section>`;
  if (!run.hasStartedApply) return section(false);
  const counts = (await countProgress(database, [run.id])).get(run.id);
  const total = counts?.rows ?? 0;
  const rest =
    total > rowsOnRunPage &&
    html`<p class="help">These are the first ${rowsOnRunPage} of ${objectCount(total)}. <a href="${runPath(workspace, run.id)}/objects">Show all</a></p>`;
  const content =
    counts &&
    html`${progressBar(counts)}${await objectTable(database, run, { number: 1, size: rowsOnRunPage })}${rest}`;
  const standing = run.endedAt === null ? [] : await readStanding(database, run.id);
  const stopped = standing.length > 0 && notice("bad", standing.join(" "));
  return section(html`${stopped}${content}`);
}

/** All objects of an apply, for a run that has too many for its own page. */
export const objectsPage: Route = route(
  "GET /app/:organization/:workspace/runs/:run/objects",
  "read",
  inRun,
  async (request) => {
    const { database, run } = request;
    const counts = (await countProgress(database, [run.id])).get(run.id);
    const page = { ...pageRequest(request), size: rowsOnOwnPage };
    const pages = pager(request, { ...page, items: [], total: counts?.rows ?? 0 });
    const content = html`${counts && progressBar(counts)}${await objectTable(database, run, page)}${pages}`;
    return sendPart(request, "Objects of the apply", "objects", live("rows", content, run.endedAt === null));
  },
);

async function objectTable(store: Store, run: Run, page: PageRequest): Promise<Html> {
  const isLive = run.status === "applying";
  const waves = await readWaves(store, run.id);
  const rows = (await listProgress(store, run.id, !isLive, page)).map((object) => rowOf(object, waves, isLive));
  const headings = ["Object", ...(waves.size > 0 ? ["Wave"] : []), "Action", "Status", "Time"];
  return table(headings, rows, "There are no objects to show.", "objects", "compact");
}

export function progressBar(counts: ProgressCounts, length?: "short"): Html | false {
  if (totalOf(counts) === 0) return false;
  const { done, failed } = counts;
  const text = html`<span>${done} of ${totalOf(counts)} done${failed > 0 && html`, <span class="bad">${failed} failed</span>`}</span>`;
  return html`<div class="progress"><progress value="${done}" max="${totalOf(counts)}" aria-label="Objects done"></progress>${!length && text}</div>`;
}

function totalOf({ waiting, running, done, failed }: ProgressCounts): number {
  return waiting + running + done + failed;
}

function rowOf(object: StoredProgress, waves: Waves, isLive: boolean): readonly unknown[] {
  const { address, action, state, elapsedMs, changedAt } = object;
  const [text, tone] = actions[action];
  const isRunning = isLive && state === "running";
  const timeMs = elapsedMs + (isRunning ? Math.max(0, Date.now() - changedAt.getTime()) : 0);
  const wave = waveOf(waves, address);
  return [
    html`<code>${address}</code>`,
    ...(waves.size > 0 ? [wave && waveText(wave)] : []),
    html`<span class="${tone}">${text}</span>`,
    stateBadge(object, isLive),
    timeMs >= 1000 && html`<span class="muted">${formatDuration(timeMs)}</span>`,
  ];
}

/** The log counts the remaining waves from 1 again after an interruption. */
function waveText(turn: Turn): Html | string {
  if (turn === "check") return "Between waves";
  const [first, last] = [turn.first, turn.last].map(({ number, count }) => `${number} of ${count}`);
  return html`${first}${first !== last && html` <span class="help">(then ${last})</span>`}`;
}

function stateBadge({ action, state, doneSteps }: StoredProgress, isLive: boolean): Html {
  const [, , first, second] = actions[action];
  const done = second ? "Replaced" : first[1];
  if (state === "done") return badge("good", done);
  if (state === "running" && isLive) return badge("busy", (doneSteps > 0 && second ? second : first)[0]);
  const [tone, text] = (
    {
      failed: ["bad", "Failed"],
      running: ["attention", "Interrupted"],
      waiting: ["neutral", isLive ? "Waiting" : "Not applied"],
    } as const
  )[state];
  if (doneSteps === 0) return badge(tone, text);
  if (second === undefined || doneSteps > 1)
    return html`${badge(tone, text)} <span class="help">after it was ${done.toLowerCase()}</span>`;
  // Half of a replacement has happened, so the object is not as it was.
  const half = action === "delete-then-create" ? "The old one is destroyed" : "The new one is created";
  return html`${state === "waiting" && !isLive ? badge("attention", "Half done") : badge(tone, text)} <span class="help">${half}</span>`;
}
