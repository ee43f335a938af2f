export { loadProviders } from "../load-source-providers.js";
export { listedProviders } from "../source-providers.js";
export { packProvider } from "./pack-provider.js";
export { runProviderTests } from "./run-provider-tests.js";
export { scaffoldProvider } from "./scaffold-provider.js";
export { writeProviderDocs } from "./write-provider-docs.js";
