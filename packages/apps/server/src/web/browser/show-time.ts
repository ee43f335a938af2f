const units = [
  ["day", 24 * 3600],
  ["hour", 3600],
  ["minute", 60],
] as const;

const longestRelativeSeconds = 30 * 24 * 3600;

export function showTimes(parent: ParentNode): void {
  for (const time of parent.querySelectorAll("time")) showTime(time);
}

/** Replace the server's UTC by the visitor's local time, or for `data-ago` by the time since then. */
function showTime(element: HTMLTimeElement): void {
  const date = new Date(element.dateTime);
  const seconds = (Date.now() - date.getTime()) / 1000;
  const local = date.toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
  const isRelative = "ago" in element.dataset && seconds < longestRelativeSeconds;
  element.textContent = isRelative ? formatAge(seconds) : local;
  if (isRelative) element.title = local;
}

function formatAge(seconds: number): string {
  const [unit, length] = units.find(([, each]) => seconds >= each) ?? [];
  return unit === undefined
    ? "just now"
    : new Intl.RelativeTimeFormat("en").format(-Math.floor(seconds / length), unit);
}
