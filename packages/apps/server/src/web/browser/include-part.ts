import { showTimes } from "./show-time.js";

/** Replace an element by the one with the same ID on the page that its `data-include` names. On a failure it stays. */
export async function includePart(placeholder: HTMLElement): Promise<void> {
  const response = await fetch(placeholder.dataset.include ?? "").catch(() => undefined);
  if (!response?.ok) return;
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  showTimes(page);
  placeholder.replaceWith(page.getElementById(placeholder.id) ?? placeholder);
}
