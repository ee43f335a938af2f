/** For each page that a release had, and that is gone, the page that has its subject now. */
export const movedPages: Readonly<Record<string, string>> = {
  "concepts/dialects": "concepts/configuration-state-plan",
  "concepts/roots-and-environments": "concepts/configuration-state-plan",
  "guides/checking-upgrades": "guides/upgrading-modules-and-providers",
  "guides/detecting-drift": "guides/drift",
  "guides/locking-modules": "guides/upgrading-modules-and-providers",
  "guides/other-editors": "guides/editors",
  "guides/queries": "guides/importing",
  "guides/server-catching-up": "guides/server-groups",
};
