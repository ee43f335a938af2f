import { formatCount } from "@landform/diagnostics";
import type { AdoptProgress } from "@landform/edits/adopt";
import { showStatus } from "./live/status-area.js";
import { watchedScreen } from "./output-mode.js";
import type { ViewContext } from "./view-context.js";

const steps: Readonly<Record<AdoptProgress["step"], readonly [string, string]>> = {
  states: ["Reading the states of other roots", "roots"],
  list: ["Listing objects", "types"],
  read: ["Reading objects", "objects"],
  prune: ["Leaving out arguments that the code does not need", "objects"],
  plan: ["Planning the result", "objects"],
};

/** A log gets a line when a step starts, and then at this interval. */
const logIntervalMs = 10_000;

/** Show the progress of `work`: as a status in a terminal, and otherwise as lines on standard error. */
export async function withAdoptProgress<T>(
  context: ViewContext,
  isSilent: boolean,
  work: (onProgress: (progress: AdoptProgress) => void) => Promise<T>,
): Promise<T> {
  if (isSilent || context.concise) return work(() => {});
  const screen = context.terminal.style.enabled ? watchedScreen(context) : undefined;
  let last: AdoptProgress | undefined;
  if (screen !== undefined) {
    const { stop } = showStatus(screen, () => (last ? [progressLine(last)] : []));
    return work((progress) => {
      last = progress;
    }).finally(stop);
  }
  let loggedAt = 0;
  return work((progress) => {
    if (progress.step === last?.step && Date.now() - loggedAt < logIntervalMs) return;
    [last, loggedAt] = [progress, Date.now()];
    context.terminal.err(`${progressLine(progress)}\n`);
  });
}

function progressLine({ step, done, total }: AdoptProgress): string {
  const [activity, unit] = steps[step];
  return done === 0 ? `${activity}...` : `${activity}... ${formatCount(done)} of ${formatCount(total)} ${unit}`;
}
