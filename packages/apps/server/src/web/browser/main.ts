// The script of the server's pages. They work without it, except that logs do not appear in them, and progress and lists stand still.
import { followLog } from "./follow-log.js";
import { includePart } from "./include-part.js";
import { keepCurrent } from "./keep-current.js";
import { loadFile } from "./load-file.js";
import { confirmSaving, sendForm } from "./send-form.js";
import { showTimes } from "./show-time.js";

showTimes(document);
confirmSaving();
// In a narrow window the tabs scroll sideways.
for (const tab of document.querySelectorAll<HTMLElement>(".tabs [aria-current=page]"))
  tab.parentElement?.scrollTo({ left: tab.offsetLeft - innerWidth / 2 });

document.addEventListener("submit", (event) => {
  const form = event.target;
  if (!(form instanceof HTMLFormElement) || form.getAttribute("action") !== "/forms") return;
  event.preventDefault();
  const question = form.dataset.confirm;
  if (!question || confirm(question)) void sendForm(form, event.submitter);
});

// A dialog can appear later, in a part that is kept current. Its event does not bubble.
document.addEventListener(
  "toggle",
  ({ target }) => {
    if (!(target instanceof HTMLElement) || !target.matches(":popover-open")) return;
    target.querySelector<HTMLElement>("input:not([type=hidden], [type=checkbox]), textarea")?.focus();
  },
  { capture: true },
);

for (const list of document.querySelectorAll<HTMLSelectElement>("[role=search] select"))
  list.addEventListener("change", () => list.form?.requestSubmit());

for (const input of document.querySelectorAll<HTMLInputElement>("input[type=file]"))
  input.addEventListener("change", () => void loadFile(input));

void keepCurrent(fillIn);
fillIn(document);

function fillIn(parent: ParentNode): void {
  for (const part of parent.querySelectorAll<HTMLElement>("[data-include]")) void includePart(part);
  for (const pane of parent.querySelectorAll<HTMLElement>("[data-log]")) void followLog(pane);
}
