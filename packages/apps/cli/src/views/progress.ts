import type { EngineEvent } from "@landform/engine";
import { failureText, progressText } from "@landform/project";
import type { ApplyView } from "./live/apply-view.js";
import { both, showsText, watchedScreen } from "./output-mode.js";
import type { ViewContext } from "./view-context.js";

/** A listener that reports what happens to each object. The text omits the lines that `live` replaces. */
export function showProgress(context: ViewContext, live?: ApplyView): (event: EngineEvent) => void {
  const { jsonLog } = context;
  if (jsonLog === undefined) return textProgress(context, live);
  return showsText(context) ? both(textProgress(context, live), jsonLog.event) : jsonLog.event;
}

function textProgress(context: ViewContext, live: ApplyView | undefined): (event: EngineEvent) => void {
  const { terminal, dialect, concise } = context;
  if (concise) return () => {};
  const isWatched = watchedScreen(context) !== undefined;
  return (event) => {
    if (live?.replaces(event)) return;
    const text = progressText(event, dialect, terminal.style) + (isWatched ? failureText(event, terminal.style) : "");
    if (text !== "") terminal.out(text);
  };
}
