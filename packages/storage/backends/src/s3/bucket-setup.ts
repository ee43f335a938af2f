import {
  CreateBucketCommand,
  type ObjectOwnership,
  PartitionDateSource,
  type S3,
  ServerSideEncryption,
  waitUntilBucketExists,
} from "@aws-sdk/client-s3";
import { type AwsSession, awsIdentityOf, callAws, isAwsProblem } from "@landform/http";
import { memberAt, parseDocument } from "../json-document.js";

/** A step has failed, and the message says why. */
export class SetupFailure extends Error {}

/** A step could not read the setting that it is about. */
export class ReadFailure extends SetupFailure {}

/** Some S3-compatible stores reject each of these. */
export interface NewBucket {
  readonly tags: ReadonlyMap<string, string>;
  readonly ownership: ObjectOwnership | undefined;
  readonly sendsLocation: boolean;
}

/** The end of a name in an account's regional namespace: `-ACCOUNT-REGION-an`. */
const regionalSuffix = /-\d{12}-([a-z]+(?:-[a-z]+)+-\d+)-an$/;

/** Creates a bucket and gives it settings. Each step does nothing if the bucket has its setting, and rejects with a `SetupFailure`. */
export class BucketSetup {
  readonly #bucket: { readonly Bucket: string };
  readonly #client: S3;
  readonly #session: AwsSession;
  readonly #changes: string[];

  /** A line is added to `changes` for each step that changes something. */
  constructor(name: string, client: S3, session: AwsSession, changes: string[]) {
    this.#bucket = { Bucket: name };
    this.#client = client;
    this.#session = session;
    this.#changes = changes;
  }

  /** Resolves to false if the bucket already exists. */
  async create({ tags, ownership, sendsLocation }: NewBucket): Promise<boolean> {
    const client = this.#client;
    if (await this.#read("HeadBucket", client.headBucket(this.#bucket))) return false;
    const region = await client.config.region();
    const [, namedRegion] = regionalSuffix.exec(this.#bucket.Bucket) ?? [];
    if (namedRegion !== undefined && namedRegion !== region)
      throw new SetupFailure(
        `The bucket ${this.#bucket.Bucket} cannot be created in ${region}. Correct its name or the region.`,
      );
    const creation = new CreateBucketCommand({
      ...this.#bucket,
      ...(namedRegion !== undefined && { BucketNamespace: "account-regional" }),
      ...(ownership && { ObjectOwnership: ownership }),
    });
    if (!sendsLocation) omitLocation(creation);
    await this.#change("Created the bucket", "CreateBucket", client.send(creation));
    await this.#read("HeadBucket", waitUntilBucketExists({ client, minDelay: 1, maxWaitTime: 130 }, this.#bucket));
    const Tagging = { TagSet: [...tags].map(([Key, Value]) => ({ Key, Value })) };
    if (tags.size > 0)
      await this.#change("Tagged", "PutBucketTagging", client.putBucketTagging({ ...this.#bucket, Tagging }));
    return true;
  }

  async allowRootAccess(): Promise<void> {
    await this.#addStatement("RootAccess", "Gave the account's root user access to", (partition, account) => ({
      Effect: "Allow",
      Principal: { AWS: [`arn:${partition}:iam::${account}:root`] },
    }));
  }

  async enforceTls(): Promise<void> {
    await this.#addStatement("EnforcedTLS", "Required TLS for", () => ({
      Effect: "Deny",
      Principal: "*",
      Condition: { Bool: { "aws:SecureTransport": "false" } },
    }));
  }

  async blockPublicAccess(): Promise<void> {
    const found = await this.#read("GetPublicAccessBlock", this.#client.getPublicAccessBlock(this.#bucket));
    const all = { BlockPublicAcls: true, IgnorePublicAcls: true, BlockPublicPolicy: true, RestrictPublicBuckets: true };
    const blocked = Object.values(found?.PublicAccessBlockConfiguration ?? {}).filter((each) => each === true);
    if (blocked.length === Object.keys(all).length) return;
    const request = this.#client.putPublicAccessBlock({ ...this.#bucket, PublicAccessBlockConfiguration: all });
    await this.#change("Blocked public access to", "PutPublicAccessBlock", request);
  }

  async enableVersioning(): Promise<void> {
    const found = await this.#read("GetBucketVersioning", this.#client.getBucketVersioning(this.#bucket));
    if (found?.Status === "Enabled") return;
    const request = this.#client.putBucketVersioning({
      ...this.#bucket,
      VersioningConfiguration: { Status: "Enabled" },
    });
    await this.#change("Enabled versioning for", "PutBucketVersioning", request);
  }

  /** Without `replaces`, any default encryption that the bucket has will do. */
  async encrypt(algorithm: string, key: string, replaces: boolean): Promise<void> {
    const found = await this.#read("GetBucketEncryption", this.#client.getBucketEncryption(this.#bucket));
    const current = found?.ServerSideEncryptionConfiguration?.Rules?.[0]?.ApplyServerSideEncryptionByDefault;
    const SSEAlgorithm = oneOf(ServerSideEncryption, algorithm, "bucket_sse_algorithm");
    const hasKey = key !== "" && SSEAlgorithm !== "AES256";
    const isSame = current?.SSEAlgorithm === SSEAlgorithm && (!hasKey || current.KMSMasterKeyID === key);
    if (isSame || (current !== undefined && !replaces)) return;
    const rule = {
      ApplyServerSideEncryptionByDefault: { SSEAlgorithm, ...(hasKey && { KMSMasterKeyID: key }) },
      BucketKeyEnabled: true,
    };
    const input = { ...this.#bucket, ServerSideEncryptionConfiguration: { Rules: [rule] } };
    await this.#change("Enabled encryption for", "PutBucketEncryption", this.#client.putBucketEncryption(input));
  }

  async allowLogDeliveryByPolicy(): Promise<void> {
    await this.#addStatement("AccessLogDelivery", "Allowed log delivery to", (partition, account) => ({
      Effect: "Allow",
      Principal: { Service: "logging.s3.amazonaws.com" },
      Action: "s3:PutObject",
      Resource: `arn:${partition}:s3:::${this.#bucket.Bucket}/*`,
      Condition: { StringEquals: { "aws:SourceAccount": account } },
    }));
  }

  async allowLogDeliveryByAcl(): Promise<void> {
    const group = "uri=http://acs.amazonaws.com/groups/s3/LogDelivery";
    const request = this.#client.putBucketAcl({ ...this.#bucket, GrantWrite: group, GrantReadACP: group });
    await this.#change("Allowed log delivery to", "PutBucketAcl", request);
  }

  /** The bucket that receives its access logs. */
  async logsBucket(): Promise<string | undefined> {
    const found = await this.#read("GetBucketLogging", this.#client.getBucketLogging(this.#bucket));
    return found?.LoggingEnabled?.TargetBucket;
  }

  async logTo(TargetBucket: string, TargetPrefix: string, dateSource: string): Promise<void> {
    const name = "accesslogging_target_object_partition_date_source";
    const format = dateSource && {
      PartitionedPrefix: { PartitionDateSource: oneOf(PartitionDateSource, dateSource, name) },
    };
    const LoggingEnabled = { TargetBucket, TargetPrefix, ...(format && { TargetObjectKeyFormat: format }) };
    const request = this.#client.putBucketLogging({ ...this.#bucket, BucketLoggingStatus: { LoggingEnabled } });
    await this.#change("Enabled access logs for", "PutBucketLogging", request);
  }

  /** Both tools recognize the statement by its `Sid`. The policy's other statements stay. */
  async #addStatement(
    Sid: string,
    change: string,
    rest: (partition: string, account: string) => object,
  ): Promise<void> {
    const found = await this.#read("GetBucketPolicy", this.#client.getBucketPolicy(this.#bucket));
    const others = [memberAt(parseDocument(Buffer.from(found?.Policy ?? "{}")), "Statement") ?? []].flat();
    if (others.some((each) => memberAt(each, "Sid") === Sid)) return;
    const identity = await awsIdentityOf(this.#session);
    if (isAwsProblem(identity)) throw new SetupFailure(identity.message);
    const [, partition = "aws"] = (identity.Arn ?? "").split(":");
    const arn = `arn:${partition}:s3:::${this.#bucket.Bucket}`;
    const statement = { Sid, Action: "s3:*", Resource: [arn, `${arn}/*`], ...rest(partition, identity.Account ?? "") };
    const Policy = JSON.stringify({ Version: "2012-10-17", Statement: [statement, ...others] });
    await this.#change(change, "PutBucketPolicy", this.#client.putBucketPolicy({ ...this.#bucket, Policy }));
  }

  /** Undefined if the bucket or the setting does not exist. */
  async #read<T>(operation: string, request: Promise<T>): Promise<T | undefined> {
    const result = await callAws(`S3: ${operation}`, request);
    if (!isAwsProblem(result)) return result;
    if (result.status === 404) return undefined;
    throw new ReadFailure(`The bucket ${this.#bucket.Bucket}: ${result.message}`);
  }

  async #change(change: string, operation: string, request: Promise<unknown>): Promise<void> {
    const result = await callAws(`S3: ${operation}`, request);
    if (!isAwsProblem(result)) this.#changes.push(`${change} ${this.#bucket.Bucket}`);
    // Another run may just have created it.
    else if (result.code !== "BucketAlreadyOwnedByYou")
      throw new SetupFailure(`The bucket ${this.#bucket.Bucket}: ${result.message}`);
  }
}

/** The SDK adds the client's region to the request by itself. */
function omitLocation(creation: CreateBucketCommand): void {
  creation.middlewareStack.add(
    (next) => (args) => next({ ...args, input: { ...args.input, CreateBucketConfiguration: undefined } }),
    { step: "serialize", priority: "high" },
  );
}

function oneOf<T extends string>(choices: Readonly<Record<string, T>>, given: string, name: string): T {
  const found = Object.values(choices).find((each) => each === given);
  if (found === undefined) throw new SetupFailure(`${name} must be one of ${Object.values(choices).join(", ")}`);
  return found;
}
