/** Send a form in the background, so that a refusal appears beside it and what the visitor has typed stays. */
export async function sendForm(form: HTMLFormElement, button: HTMLElement | null): Promise<void> {
  if (form.ariaBusy === "true") return;
  form.ariaBusy = "true";
  const body = new URLSearchParams();
  new FormData(form, button).forEach((value, name) => {
    if (typeof value === "string") body.append(name, value);
  });
  try {
    const response = await fetch("/forms", { method: "POST", body });
    if (response.redirected) {
      if (button?.textContent === "Save") sessionStorage.setItem("saved", "");
      return location.assign(response.url);
    }
    if (response.status === 401)
      return showProblem(form, "Your session has ended. Sign in again in another tab, and then try again here.");
    const main = new DOMParser().parseFromString(await response.text(), "text/html").querySelector("main");
    if (response.ok && main !== null) document.querySelector("main")?.replaceWith(main);
    else showProblem(form, main?.querySelector("p")?.textContent ?? response.statusText);
  } catch {
    showProblem(form, "The server does not answer. Try again in a moment.");
  } finally {
    form.ariaBusy = "false";
  }
}

/** A page often looks the same after its form has been saved. */
export function confirmSaving(): void {
  if (sessionStorage.getItem("saved") === null) return;
  sessionStorage.removeItem("saved");
  const toast = Object.assign(document.createElement("p"), {
    className: "toast",
    role: "status",
    textContent: "Saved",
  });
  document.body.append(toast);
  setTimeout(() => toast.remove(), 2500);
}

function showProblem(form: HTMLFormElement, textContent: string): void {
  document.getElementById("problem")?.remove();
  const problem = Object.assign(document.createElement("p"), { id: "problem", className: "notice bad", textContent });
  problem.role = "alert";
  const heading = form.querySelector("h2");
  if (heading === null) document.querySelector("main")?.prepend(problem);
  else heading.after(problem);
  problem.scrollIntoView({ block: "nearest" });
}
