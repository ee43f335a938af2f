/** A log is plain text, so its lines are coloured by how they start. */
const tones: readonly (readonly [line: RegExp, className: string])[] = [
  [/^\s*(-\/\+|\+\/-|~) |^Warning: /, "attention"],
  [/^\s*\+ |^\w+ complete!|^No changes\./, "good"],
  [/^\s*- |^Error: /, "bad"],
];

const pollingIntervalMs = 1000;

/** Show the log that `pane` names, until that is complete or the pane has left the page. */
export async function followLog(pane: HTMLElement): Promise<void> {
  for (let offset = 0; pane.isConnected; await new Promise((resolve) => setTimeout(resolve, pollingIntervalMs))) {
    try {
      const response = await fetch(`${pane.dataset.log}&offset=${offset}`);
      if (response.status === 401 || response.status === 404) return location.reload();
      if (!response.ok) continue;
      const text = await response.text();
      offset = Number(response.headers.get("X-Log-Offset"));
      if (text !== "") append(pane, text);
      if (response.headers.get("X-Log-Complete") === "true") return;
    } catch {
      // The server is restarting.
    }
  }
}

/** Adds text only as text nodes. */
function append(pane: HTMLElement, text: string): void {
  const isAtEnd = pane.scrollTop + pane.clientHeight >= pane.scrollHeight - 20;
  for (const line of text.split(/(?<=\n)/)) {
    const className = tones.find(([pattern]) => pattern.test(line))?.[1];
    pane.append(className ? Object.assign(document.createElement("span"), { className, textContent: line }) : line);
  }
  if (isAtEnd) pane.scrollTop = pane.scrollHeight;
}
