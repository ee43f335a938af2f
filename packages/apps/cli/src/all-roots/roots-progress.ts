import type { RootsReview, RootsRun } from "@landform/multi-root";
import type { ApplyView } from "../views/live/apply-view.js";
import type { RootsJob } from "./roots-command.js";
import { showRootsProgress } from "./show-roots.js";

type ProgressHooks = Pick<RootsReview, "onProgress" | "watch"> & Required<Pick<RootsRun, "onEvent">>;

/** The hooks that show the applies of many roots: in the live view if there is one, and otherwise line by line. */
export function rootsProgress(job: Omit<RootsJob, "flags">, live: ApplyView | undefined): ProgressHooks {
  const printEvent: ProgressHooks["onEvent"] = (root, event) => job.run.onEvent?.(root, event);
  if (live === undefined) return { onEvent: printEvent, onProgress: (progress) => showRootsProgress(job, progress) };
  return {
    watch(roots, work) {
      const plans = roots.flatMap(({ name, content, paused }) =>
        paused && content ? [{ root: name, plan: content.plan }] : [],
      );
      return live.during(plans, work);
    },
    onEvent(root, event) {
      live.record(event, root);
      if (!live.replaces(event)) printEvent(root, event);
    },
    onProgress(progress) {
      if (progress.outcome === undefined) return live.startRoot(progress.name);
      live.endRoot(progress.name);
      showRootsProgress(job, progress);
    },
  };
}
