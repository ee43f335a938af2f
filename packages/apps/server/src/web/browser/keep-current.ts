import { showTimes } from "./show-time.js";

const [shortestPauseMs, longestPauseMs] = [2000, 15_000];

/** A page that is slow to build is asked for less often, so that an open tab takes little of the server's time. */
function pauseAfter(elapsedMs: number): number {
  return Math.min(Math.max(10 * elapsedMs, shortestPauseMs), longestPauseMs);
}

/**
 * Replace each element that has `data-live` by its present version, for as long as that has the attribute too. The rest
 * of the page stays, with what the visitor has typed. If the attribute's value changes, the whole page is loaded again.
 */
export async function keepCurrent(): Promise<void> {
  let pauseMs = shortestPauseMs;
  while (document.querySelector("[data-live]") !== null) {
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
      for (const shown of document.querySelectorAll<HTMLElement>("[data-live]")) {
        const present = page.getElementById(shown.id);
        if (present === null || (present.dataset.live ?? "") !== shown.dataset.live) return location.reload();
        if (!present.isEqualNode(shown) && !isInUse(shown)) replace(shown, present);
      }
    } catch {
      // The server is restarting.
    }
  }
}

/** An open dialog has what the visitor is typing, and a form that is being sent must not be sent again. */
function isInUse(shown: HTMLElement): boolean {
  return shown.querySelector(":popover-open, [aria-busy=true]") !== null;
}

function replace(shown: HTMLElement, present: HTMLElement): void {
  const { scrollLeft = 0, scrollTop = 0 } = shown.querySelector(".scroll") ?? {};
  shown.replaceWith(present);
  present.querySelector(".scroll")?.scrollTo(scrollLeft, scrollTop);
}
