import type { Dialect } from "./dialect.js";

/** The first release (`major.minor`) of each product that has a feature; a product that lacks it is left out. */
export type FeatureReleases = Readonly<Partial<Record<Dialect["name"], string>>>;

/** In place of a first release: the product has had the feature in every release that we know. */
export const always = "1.0";

export const onlyTerraform: FeatureReleases = { terraform: always };
export const onlyTofu: FeatureReleases = { tofu: always };

/** Whether `version` is of the release `first` or a later one. */
export function isAtLeast(version: string, first: string): boolean {
  return first === always || minorOf(version) >= minorOf(first);
}

/** Every release of both products is a 1.x. */
function minorOf(version: string): number {
  let minor = minors.get(version);
  if (minor === undefined) {
    minor = Number.parseInt(version.slice("1.".length), 10);
    minors.set(version, minor);
  }
  return minor;
}

const minors = new Map<string, number>();
