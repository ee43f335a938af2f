// Stands for the package `provider-protocol` where the product starts a provider's process. Nothing else is replaced.
export * from "@landform/provider-protocol";

/** What to start in place of a process, by the directory of a root. */
export const providersByDirectory = new Map();

/** The product copies a plugin's methods, so they must be the object's own. */
export const createPluginProvider =
  ({ directory }) =>
  async () => {
    const provider = await providersByDirectory.get(directory)();
    const names = [provider, Object.getPrototypeOf(provider)].flatMap((each) => Object.getOwnPropertyNames(each));
    return Object.fromEntries(names.map((name) => [name, provider[name]?.bind?.(provider) ?? provider[name]]));
  };
