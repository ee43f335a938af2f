import type { Tab } from "../../support/browser.js";
import { until } from "../../support/run-server.js";

/** Values by the start of their labels. `true` ticks a box. */
type Fields = Readonly<Record<string, string | boolean>>;

/** Only a page that follows a log or keeps itself current reloads itself. */
const mayReload = 'document.readyState === "loading" || document.querySelector("[data-live], [data-log]") !== null';

let screenshots = 0;

/** A person at the server's pages. To see what they saw, set `LANDFORM_SCREENSHOTS` to a directory. */
export class Visitor {
  readonly tab: Tab;
  readonly page: Tab["page"];
  readonly #url: string;

  constructor(tab: Tab, url: string) {
    this.tab = tab;
    this.page = tab.page;
    this.#url = url;
    this.page.setDefaultTimeout(60_000);
    this.page.on("dialog", (dialog) => dialog.accept());
  }

  /** Resolves to the page's HTML. A run's page reloads itself when the run changes, which can interrupt leaving it. */
  async open(path: string): Promise<string> {
    const load = async (): Promise<string> => {
      // A reload that has just begun can also replace the next page after it has loaded. Let that be a blank one.
      if (await this.page.evaluate(mayReload)) await this.page.goto("about:blank");
      await this.page.goto(`${this.#url}/app/${path}`);
      return this.page.content();
    };
    return until(() => load().catch(() => ""), `the page ${path}`);
  }

  /** Empty while the page reloads itself. */
  shown(selector: string): Promise<string> {
    return this.tab.texts(selector).then(
      (texts) => texts.join("\n").replaceAll(/\s+/g, " ").trim(),
      () => "",
    );
  }

  async untilShown(selector: string, text: string): Promise<void> {
    await until(async () => (await this.shown(selector)).includes(text), `"${text}" in ${selector}`);
  }

  /** Click an element that leads to another page. */
  async follow(selector: string): Promise<void> {
    await this.#screenshot();
    await Promise.all([this.page.waitForEvent("load"), this.page.locator(selector).first().click()]);
  }

  press(button: string): Promise<void> {
    return this.page.locator(`button:text-is("${button}"):visible`).first().click();
  }

  /** Fill in the form that has `text` as its heading or on a button, and send it. */
  async submit(text: string, fields: Fields = {}): Promise<void> {
    const button = await this.#fill(text, fields);
    await Promise.all([this.page.waitForEvent("load"), button.click()]);
  }

  /** Like `submit`, and resolves to the reason that appears in the form. */
  refusal(text: string, fields: Fields): Promise<string> {
    return this.#answer(text, fields, "form [role=alert]");
  }

  newToken(text: string, fields: Fields): Promise<string> {
    return this.#answer(text, fields, "[role=status] .secret");
  }

  async #answer(text: string, fields: Fields, selector: string): Promise<string> {
    await (await this.#fill(text, fields)).click();
    return (await this.page.locator(selector).textContent()) ?? "";
  }

  async #fill(text: string, fields: Fields) {
    const form = this.page.locator(`form:visible:has(:is(h2, button):text-is("${text}"))`).first();
    await form.waitFor();
    for (const [label, value] of Object.entries(fields)) {
      const field = form.getByLabel(new RegExp(`^\\s*${label}`)).first();
      if (typeof value === "boolean") await form.getByRole("checkbox", { name: label }).setChecked(value);
      else if (await field.evaluate(({ tagName }) => tagName === "SELECT")) await field.selectOption({ label: value });
      else await field.fill(value);
    }
    await this.#screenshot();
    const named = form.locator(`button:text-is("${text}")`);
    return (await named.count()) > 0 ? named.first() : form.locator("button").last();
  }

  async #screenshot(): Promise<void> {
    const directory = process.env.LANDFORM_SCREENSHOTS;
    if (directory) await this.page.screenshot({ path: `${directory}/${++screenshots}.png` });
  }
}
