/** The commands that start a project, and those for authors of providers. */
export { newProject } from "../commands/new.js";
export { providersDocs } from "../commands/providers-docs.js";
export { providersNew } from "../commands/providers-new.js";
export { providersPack } from "../commands/providers-pack.js";
export { providersTest } from "../commands/providers-test.js";
