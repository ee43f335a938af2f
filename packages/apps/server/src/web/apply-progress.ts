import { html } from "hono/html";
import type { Store } from "../database/database.js";
import type { ObjectAction } from "../job/protocol.js";
import { countProgress, listProgress, type ProgressCounts, type StoredProgress } from "../store/run-progress.js";
import { readStanding } from "../store/run-standing.js";
import type { Run } from "../store/runs.js";
import { formatDuration, objectCount } from "./describe.js";
import { badge, type Html, notice, type Tone, table } from "./layout.js";

const mostRows = 200;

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

/** How far the apply has come with each object. The script keeps it current while the run applies. */
export async function progressSection(store: Store, run: Run): Promise<Html | false> {
  if (!run.hasStartedApply) return false;
  const isLive = run.status === "applying";
  const counts = (await countProgress(store, [run.id])).get(run.id);
  const objects = await listProgress(store, run.id, mostRows);
  const rows = objects.map((object) => rowOf(object, isLive));
  const left = counts ? totalOf(counts) - rows.length : 0;
  const content =
    counts &&
    html`${progressBar(counts)}${table(["Object", "Action", "Status", "Time"], rows, "", "objects")}
      ${left > 0 && html`<p class="help">And ${objectCount(left)} more. The log has all of them.</p>`}`;
  const standing = run.endedAt === null ? [] : await readStanding(store, run.id);
  const stopped = standing.length > 0 && notice("bad", standing.join(" "));
  return html`<section id="progress" aria-label="Progress" ${isLive && "data-live"}>${stopped}${content}</section>`;
}

export function progressBar(counts: ProgressCounts, length?: "short"): Html {
  const { done, failed } = counts;
  const text = html`<span>${done} of ${totalOf(counts)} done${failed > 0 && html`, <span class="bad">${failed} failed</span>`}</span>`;
  return html`<div class="progress"><progress value="${done}" max="${totalOf(counts)}" aria-label="Objects done"></progress>${!length && text}</div>`;
}

function totalOf({ waiting, running, done, failed }: ProgressCounts): number {
  return waiting + running + done + failed;
}

function rowOf(object: StoredProgress, isLive: boolean): readonly unknown[] {
  const { address, action, state, elapsedMs, changedAt } = object;
  const [text, tone] = actions[action];
  const isRunning = isLive && state === "running";
  const timeMs = elapsedMs + (isRunning ? Math.max(0, Date.now() - changedAt.getTime()) : 0);
  return [
    html`<code>${address}</code>`,
    html`<span class="${tone}">${text}</span>`,
    stateBadge(object, isLive),
    html`<span class="muted">${timeMs >= 1000 && formatDuration(timeMs)}</span>`,
  ];
}

function stateBadge({ action, state, doneSteps }: StoredProgress, isLive: boolean): Html {
  const [, , first, second] = actions[action];
  if (state === "done") return badge("good", second ? "Replaced" : first[1]);
  if (state === "running" && isLive) return badge("busy", (doneSteps > 0 && second ? second : first)[0]);
  const [tone, text] = (
    {
      failed: ["bad", "Failed"],
      running: ["attention", "Interrupted"],
      waiting: ["neutral", isLive ? "Waiting" : "Not applied"],
    } as const
  )[state];
  if (doneSteps === 0) return badge(tone, text);
  // Half of a replacement has happened, so the object is not as it was.
  const half = action === "delete-then-create" ? "The old one is destroyed" : "The new one is created";
  return html`${state === "waiting" && !isLive ? badge("attention", "Half done") : badge(tone, text)} <span class="help">${half}</span>`;
}
