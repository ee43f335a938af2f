import { showTimes } from "./show-time.js";

const [shortestPauseMs, longestPauseMs] = [2000, 15_000];

/** A page that is slow to build is asked for less often, so that an open tab takes little of the server's time. */
function pauseAfter(elapsedMs: number): number {
  return Math.min(Math.max(10 * elapsedMs, shortestPauseMs), longestPauseMs);
}

/**
 * Keep the content of each element that has `data-live` current, for as long as the server gives it that attribute. A part is
 * replaced only if the server's version of it has changed, so it keeps its log, its open sections and the focus until then.
 * `activate` is called for each part with new content. Call this before any other script changes a part.
 */
export async function keepCurrent(activate: (part: ParentNode) => void): Promise<void> {
  const served = new Map(liveParts().map(({ id, innerHTML }) => [id, innerHTML]));
  let pauseMs = shortestPauseMs;
  while (liveParts().length > 0) {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    if (document.hidden) continue;
    try {
      const started = performance.now();
      const response = await fetch(location.href);
      pauseMs = pauseAfter(performance.now() - started);
      if (response.status === 401 || response.status === 404) return location.reload();
      if (!response.ok) continue;
      const page = new DOMParser().parseFromString(await response.text(), "text/html");
      showTimes(page);
      for (const shown of liveParts().filter((part) => !isInUse(part))) {
        const present = page.getElementById(shown.id);
        if (present === null) return location.reload();
        shown.toggleAttribute("data-live", present.hasAttribute("data-live"));
        if (present.innerHTML === served.get(shown.id)) continue;
        served.set(shown.id, present.innerHTML);
        replaceContent(shown, present);
        activate(shown);
      }
    } catch {
      // The server is restarting.
    }
  }
}

function liveParts(): readonly HTMLElement[] {
  return [...document.querySelectorAll<HTMLElement>("[data-live]")];
}

/** An open dialog has what the visitor is typing, and a form that is being sent must not be sent again. */
function isInUse(shown: HTMLElement): boolean {
  return shown.querySelector(":popover-open, [aria-busy=true]") !== null;
}

function replaceContent(shown: HTMLElement, present: HTMLElement): void {
  const { scrollLeft = 0, scrollTop = 0 } = shown.querySelector(".scroll") ?? {};
  shown.replaceChildren(...present.childNodes);
  shown.querySelector(".scroll")?.scrollTo(scrollLeft, scrollTop);
}
