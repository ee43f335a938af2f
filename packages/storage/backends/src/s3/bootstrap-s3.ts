import { S3 } from "@aws-sdk/client-s3";
import type { Value } from "@landform/cty";
import { isAwsProblem, openAwsSession } from "@landform/http";
import { type BackendContext, type Bootstrapped, type BootstrapRequest, bootstrapFailure } from "../backend.js";
import { BucketSetup, type NewBucket, ReadFailure, SetupFailure } from "./bucket-setup.js";
import { createLockTable } from "./create-lock-table.js";
import { awsArguments, s3Settings } from "./s3-settings.js";

/** Create the bucket, the bucket for its access logs and the lock table, with the settings that Terragrunt gives them. */
export async function bootstrapS3(
  config: Value,
  { options, updates, updatesIfReadable, disablesAcls }: BootstrapRequest,
  context: BackendContext,
): Promise<Bootstrapped> {
  const { aws, bucket: name, locks, usesPathStyle, validatesCredentials } = s3Settings(config, context);
  const session = await openAwsSession(aws, { ...context, validates: validatesCredentials });
  if (session.kind !== "awsSession") return bootstrapFailure(`${session.summary}: ${session.detail}`);
  const given = awsArguments(options, {});
  const client = new S3({ ...session.clientConfig("s3"), forcePathStyle: usesPathStyle, expectContinueHeader: false });
  const changes: string[] = [];
  const bucket = new BucketSetup(name, client, session, changes);
  const wants = (setting: string): boolean => !given.flag(`skip_${setting}`);
  const ownership = disablesAcls ? "BucketOwnerEnforced" : "ObjectWriter";
  const newBucket = (tagsOption: string): NewBucket => ({
    tags: wants("bucket_tagging") ? given.textMap(tagsOption) : new Map(),
    ownership: wants("object_ownership") ? ownership : undefined,
    sendsLocation: wants("location_constraint"),
  });
  let isUpdateOptional = false;
  try {
    const isNew = await bucket.create(newBucket("s3_bucket_tags"));
    isUpdateOptional = !isNew && !updates;
    if (isNew || ((updates || updatesIfReadable) && !given.flag("disable_bucket_update"))) {
      if (wants("bucket_root_access")) await bucket.allowRootAccess();
      if (wants("bucket_enforced_tls")) await bucket.enforceTls();
      if (wants("bucket_public_access_blocking")) await bucket.blockPublicAccess();
      if (wants("bucket_versioning")) await bucket.enableVersioning();
      const [algorithm, key] = [given.text("bucket_sse_algorithm"), given.text("bucket_sse_kms_key_id")];
      // Another kind of encryption can lock out readers, so only an explicit setting replaces that of an existing bucket.
      if (wants("bucket_ssencryption"))
        await bucket.encrypt(algorithm || "aws:kms", key, isNew || algorithm + key !== "");
      const logsName = given.text("accesslogging_bucket_name");
      if (logsName !== "" && wants("bucket_accesslogging") && (await bucket.logsBucket()) !== logsName) {
        const logs = new BucketSetup(logsName, client, session, changes);
        const areLogsNew = await logs.create(newBucket("accesslogging_bucket_tags"));
        const keepsPolicy = disablesAcls && !areLogsNew;
        if (wants("accesslogging_bucket_public_access_blocking")) await logs.blockPublicAccess();
        if (!disablesAcls && wants("accesslogging_bucket_acl")) await logs.allowLogDeliveryByAcl();
        if (wants("accesslogging_bucket_ssencryption")) await logs.encrypt("AES256", "", areLogsNew);
        if (!keepsPolicy && wants("accesslogging_bucket_enforced_tls")) await logs.enforceTls();
        if (disablesAcls && !keepsPolicy && wants("accesslogging_bucket_policy")) await logs.allowLogDeliveryByPolicy();
        if (wants("bucket_versioning")) await logs.enableVersioning();
        const dateSource = given.text("accesslogging_target_object_partition_date_source");
        await bucket.logTo(logsName, given.text("accesslogging_target_prefix"), dateSource);
      }
    }
  } catch (error) {
    if (!(error instanceof SetupFailure)) throw error;
    if (!(isUpdateOptional && error instanceof ReadFailure)) return bootstrapFailure(error.message, changes);
  }
  if (locks.table === "") return { value: changes, diagnostics: [] };
  const table = {
    tags: given.textMap("dynamodb_table_tags"),
    isEncrypted: given.flag("enable_lock_table_ssencryption"),
  };
  const created = await createLockTable(session, locks.table, table);
  if (isAwsProblem(created)) return bootstrapFailure(`The table ${locks.table}: ${created.message}`, changes);
  return { value: created ? [...changes, `Created the lock table ${locks.table}`] : changes, diagnostics: [] };
}
