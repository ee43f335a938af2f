// Runs the command lines that warm-sandbox.ts sends, one at a time and all with the same modules.
import { loadLandform } from "../../support/in-process.mjs";

const loaded = loadLandform(() => []);

process.on("message", async ({ argv, directory, env }) => {
  const run = await loaded;
  process.send(await run(argv, directory, env));
});
process.on("disconnect", () => process.exit());
