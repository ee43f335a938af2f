import { assets, bundle, type Input, output } from "landform/config";
import { httpApi, lambda, queue, queueWorker, staticSite, table } from "./components/index.js";
import type { Variables as Show } from "./functions/show.js";
import type { Variables as Store } from "./functions/store.js";
import type { Variables as Submit } from "./functions/submit.js";

export interface Settings {
  readonly protectData: Input<boolean>;
}

export async function stack({ protectData }: Settings): Promise<void> {
  const notes = table("notes", { key: "id", overrides: { deletion_protection_enabled: protectData } });
  const inbox = queue("inbox");

  const submit = lambda<Submit>("submit", {
    code: await bundle("functions/submit.ts"),
    link: { INBOX_QUEUE_URL: inbox.send },
  });
  const show = lambda<Show>("show", { code: await bundle("functions/show.ts"), link: { NOTES_TABLE: notes.read } });
  queueWorker<Store>("store", {
    queue: inbox,
    code: await bundle("functions/store.ts"),
    link: { NOTES_TABLE: notes.write },
  });

  const site = staticSite("site", { files: assets("site") });
  const api = httpApi("api", { routes: { "POST /notes": submit, "GET /notes/{id}": show }, origins: [site.url] });

  output("site", site.url);
  output("api", api.url);
}
