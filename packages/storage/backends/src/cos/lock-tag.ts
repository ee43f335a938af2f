import type { StoreResult } from "@landform/state";
import { mapResult, withoutValue } from "../object-storage/storage.js";
import { type Connection, callApi } from "./cloud-api.js";
import { hash } from "./signatures.js";

const tagKey = "tencentcloud-terraform-lock";

/** A tag of the account, which only one run can create. It says nothing about who did. */
export interface LockTag {
  readonly value: string;
  /** For people. */
  readonly name: string;
  /** The value is false if the tag exists already. */
  create(): Promise<StoreResult<boolean>>;
  /** Succeeds if there is no tag. */
  delete(): Promise<StoreResult<void>>;
}

export function lockTag(connection: Connection, lockKey: string): LockTag {
  const value = hash("md5", `${connection.settings.bucket}:${lockKey}`);
  const call = (action: string, expected: string) =>
    callApi(connection, { service: "tag", action, parameters: { TagKey: tagKey, TagValue: value }, expected });
  return {
    value,
    name: `${tagKey}:${value}`,
    create: async () =>
      mapResult(await call("CreateTag", "ResourceInUse.TagDuplicate"), ({ isExpectedError }) => !isExpectedError),
    delete: async () => withoutValue(await call("DeleteTag", "ResourceNotFound.TagNonExist")),
  };
}
