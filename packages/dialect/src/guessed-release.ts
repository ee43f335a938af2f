import type { Dialect } from "./dialect.js";
import type { FeatureReleases } from "./feature-releases.js";
import { compareReleases } from "./releases.js";

/** If the release is guessed and a later one gained or dropped a feature: sentences that say so, and how to settle it. */
export function doubtAbout(dialect: Dialect, releases: FeatureReleases): string | undefined {
  const { name, productName, version, isGuessed } = dialect;
  const own = releases[name];
  if (isGuessed !== true || own === undefined) return undefined;
  const changes = typeof own === "string" ? [own] : [own.since, own.before];
  const change = changes.find((release) => compareReleases(version, release) < 0);
  return (
    change &&
    `${productName} ${change} changed that. Only the state names the release ${version}, and your team may have upgraded since. Write the release that it uses in landform.hcl, such as dialect = "${name}-${version}"`
  );
}
