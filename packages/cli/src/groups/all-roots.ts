/** The commands with `-all`. */
export { allRootsUsage, runOnAllRoots } from "../all-roots/run-on-all-roots.js";
