import { forgeOf } from "./clients/forge-client.js";
import type { Forge, ForgeOptions, ForgeSettings } from "./forge.js";
import { ForgeError } from "./forge-error.js";
import { settingsProblem } from "./settings.js";

/** Load the client of the forge. It sends no request yet. Rejects with a `ForgeError` if the settings are malformed. */
export async function connectForge(given: ForgeSettings, options: ForgeOptions): Promise<Forge> {
  const problem = settingsProblem(given);
  if (problem !== undefined) throw new ForgeError("invalid", problem);
  const { origin, pathname } = new URL(given.url);
  const settings = { ...given, url: `${origin}${pathname.replace(/\/+$/, "")}` };
  if (settings.kind !== "gitea") throw new ForgeError("invalid", "Only Gitea is supported.");
  return forgeOf((await import("./clients/gitea.js")).createGiteaClient(settings, options));
}
