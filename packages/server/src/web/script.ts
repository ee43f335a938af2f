/** The pages work without this, except that logs do not appear in them. It adds text only as text nodes. */
export const script = String.raw`
for (const node of document.querySelectorAll("time"))
  node.textContent = new Date(node.dateTime).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });

document.addEventListener("submit", (event) => {
  const question = event.target.dataset.confirm;
  if (question && !confirm(question)) event.preventDefault();
});

const tones = [
  [/^\s*(-\/\+|\+\/-|~) |^Warning: /, "attention"],
  [/^\s*\+ |^\w+ complete!|^No changes\./, "good"],
  [/^\s*- |^Error: /, "bad"],
];

function append(pane, text) {
  const follows = pane.scrollTop + pane.clientHeight >= pane.scrollHeight - 20;
  for (const line of text.split(/(?<=\n)/)) {
    const className = tones.find(([pattern]) => pattern.test(line))?.[1];
    pane.append(className ? Object.assign(document.createElement("span"), { className, textContent: line }) : line);
  }
  if (follows) pane.scrollTop = pane.scrollHeight;
}

async function follow(pane, revision) {
  const decoder = new TextDecoder();
  for (let offset = 0; ; await new Promise((resolve) => setTimeout(resolve, 1000))) {
    try {
      const response = await fetch(pane.dataset.log + "&offset=" + offset);
      if (response.status === 401 || response.status === 404) return location.reload();
      if (!response.ok) continue;
      const bytes = await response.arrayBuffer();
      offset += bytes.byteLength;
      if (bytes.byteLength > 0) append(pane, decoder.decode(bytes, { stream: true }));
      if (revision === "") return;
      if (response.headers.get("X-Run-Revision") !== revision) return location.reload();
    } catch {
      // The server is restarting.
    }
  }
}

for (const pane of document.querySelectorAll("[data-log]")) follow(pane, document.querySelector("#run").dataset.revision);
`;
