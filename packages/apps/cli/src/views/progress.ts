import type { EngineEvent } from "@landform/engine";
import { failureText, progressText } from "@landform/project";
import { both, showsText, watchedScreen } from "./output-mode.js";
import type { ViewContext } from "./view-context.js";

/** A listener that reports what happens to each object. */
export function showProgress(context: ViewContext): (event: EngineEvent) => void {
  const { jsonLog } = context;
  if (jsonLog === undefined) return textProgress(context);
  return showsText(context) ? both(textProgress(context), jsonLog.event) : jsonLog.event;
}

function textProgress(context: ViewContext): (event: EngineEvent) => void {
  const { terminal, dialect, concise } = context;
  if (concise) return () => {};
  const isWatched = watchedScreen(context) !== undefined;
  return (event) => {
    const text = progressText(event, dialect, terminal.style) + (isWatched ? failureText(event, terminal.style) : "");
    if (text !== "") terminal.out(text);
  };
}
