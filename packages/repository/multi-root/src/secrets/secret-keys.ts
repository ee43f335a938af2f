import { secretKeyBlocks } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import { isPlainWord } from "@landform/plan";
import type { KeyTest } from "@landform/project/marks";
import type { RootLink } from "../roots-plan.js";
import { receivedSecrets } from "./received-secrets.js";

/**
 * Returns a test for the instance keys that derive from the secrets in `links`, which Terraform allows in `for_each`. A
 * key of a secret map is not masked if it is a plain word.
 */
export function secretKeyTest(root: ModuleNode, links: readonly RootLink[]): KeyTest {
  const received = receivedSecrets(links);
  const whole = receivedSecrets(links.filter((link) => link.kind !== "variable" || link.hasPlainKeys !== true));
  const computed = received && secretKeyBlocks(root, received);
  const ofSecretMaps = whole && secretKeyBlocks(root, whole, true);
  return (key, block) => computed?.has(block) === true || (ofSecretMaps?.has(block) === true && !isPlainWord(key));
}

/** Whether the `for_each` of any block takes a secret from `links`. */
export function hasSecretForEach(root: ModuleNode, links: readonly RootLink[]): boolean {
  const received = receivedSecrets(links);
  return received !== undefined && secretKeyBlocks(root, received, true).size > 0;
}
