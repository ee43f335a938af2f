import type { RunServer } from "../../support/run-server.js";

const entities = { amp: "&", lt: "<", gt: ">", quot: '"', "#39": "'" };
const decoded = (text = "") => text.replace(/&(\w+|#39);/g, (_, name) => entities[name]);
const attribute = (tag: string, name: string) => new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1];

export type PageForm = ReturnType<typeof formsIn>[number];

/** The forms of a page that change something, each with the fields that a browser would send. */
export function formsIn(page: string) {
  return Array.from(page.matchAll(/<form [^>]*action="\/forms".*?<\/form>/gs), ([form]) => {
    const tags = form.matchAll(/<input [^>]*>|<textarea [^>]*>\n(.*?)<\/textarea>|<select .*?<\/select>/gs);
    const controls = Array.from(tags, ({ 0: tag, 1: content, index }) => {
      const own = /<option [^>]*selected/.exec(tag)?.[0] ?? tag;
      const label = /<label>([^<]*)$/.exec(form.slice(0, index))?.[1] ?? "";
      const [name, type] = [attribute(tag, "name"), attribute(tag, "type")];
      const isSent = type !== "checkbox" || / checked/.test(tag);
      return { name, type, label, isSent, value: decoded(content ?? attribute(own, "value")?.replace(/[\r\n]/g, "")) };
    }).filter(({ name }) => name !== undefined);
    const fields = new URLSearchParams(controls.filter(({ isSent }) => isSent).map(({ name, value }) => [name, value]));
    const title = decoded((/<h2>([^<]*)/.exec(form) ?? /<button[^>]*>([^<]*)/.exec(form))?.[1]);
    return { title, endpoint: fields.get("endpoint") ?? "", controls, fields };
  });
}

/** A visitor whose browser runs no script. */
export async function formSender(server: RunServer) {
  const headers = { Cookie: await server.signIn(server.token), Origin: server.url };
  const open = async (path: string) => (await server.send("GET", path, { headers })).text;
  return {
    open,
    async form(path: string, title: string) {
      const found = formsIn(await open(path)).find((form) => form.title === title);
      if (found === undefined) throw new Error(`${path} has no form "${title}"`);
      return found;
    },
    /** `changes` are values by the ends of their fields' names. A list ticks boxes. */
    send({ fields, controls }: PageForm, changes: Record<string, string | string[]> = {}) {
      const body = new URLSearchParams(fields);
      for (const [end, values] of Object.entries(changes)) {
        const { name } = controls.find((control) => control.name.endsWith(end));
        body.delete(name);
        for (const value of [values].flat()) body.append(name, value.replaceAll("\n", "\r\n"));
      }
      return server.send("POST", "/forms", { body: body.toString(), headers });
    },
  };
}
