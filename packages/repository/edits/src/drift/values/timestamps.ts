import { plainKey } from "@landform/cty";
import type { OutsideChange } from "@landform/plan";
import { primitiveText } from "./parts.js";

/** A date with a time of day, or the seconds or milliseconds since 1970. */
const timestamp = /^(?:\d{4}-?\d\d-?\d\d[T _-]?\d\d[:-]?\d\d[\d:.+ -]*(?:Z|UTC)?|1\d{9}(?:\d{3})?)$/;
const pastEvent = /ed[_-]?(?:at|on|time|date)?$|(?<![a-z])last|timestamp|restart|reload|deploy|rollout|sync/i;

/**
 * Whether the new value is a timestamp under a key that names a past event, as the annotation `restartedAt` does. A time
 * that a person chooses, such as `ExpiresAt`, does not count.
 */
export function isToolTimestamp({ path, found }: OutsideChange): boolean {
  const key = path.slice(1).map(plainKey).at(-1);
  return typeof key === "string" && pastEvent.test(key) && timestamp.test(primitiveText(found) ?? "");
}
