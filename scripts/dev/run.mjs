import path from "node:path";
import { pathToFileURL } from "node:url";
import { reportFailingExitListeners } from "../../bin/launcher.js";

/** Run the arguments of this process with a development build, and exit. `calledAs` is the path that the user has started. */
export async function run(installation, calledAs) {
  process.setSourceMapsEnabled(true);
  const { main } = await import(pathToFileURL(path.join(installation, "dist", "lib", "@landform+cli.js")).href);
  const code = await main(process.argv.with(1, calledAs), process.env);
  reportFailingExitListeners();
  process.exit(code);
}
