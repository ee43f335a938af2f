import type { AbsResourceInstance } from "@landform/addrs";
import type { StoredObject } from "@landform/state";
import type { Move } from "../refactoring/move-objects.js";

/** An object of the state, and where it was when the state was written. */
export interface FoundObject {
  readonly stored: StoredObject;
  readonly previousAddress: AbsResourceInstance;
  readonly move: Move | undefined;
  readonly deposedKey?: string;
}
