import { type Value, withStrayBytesReplaced } from "@landform/cty";
import { type Dialect, hasFeature } from "@landform/dialect";

/** An object from a provider, with its strings that are not UTF-8 as the expressions of the dialect's release see them. */
export function withBytesOfRelease(object: Value, dialect: Dialect): Value {
  return hasFeature(dialect, "providerStrayBytes") ? object : withStrayBytesReplaced(object);
}
