import { compareStrings } from "@landform/cty";
import type { WithDiagnostics } from "@landform/diagnostics";
import { type AwsSession, isAwsProblem, openAwsSession } from "@landform/http";
import type { StateStore } from "@landform/state";
import type { DeleteOptions, ListOptions } from "../backend.js";
import { type Backend, type BackendContext, type CreatedBackend, defaultWorkspace } from "../backend.js";
import { makeWorkspace } from "../make-workspace.js";
import { lockedStates } from "../object-storage/storage.js";
import { problem } from "../remote-problems.js";
import { readStateBytes } from "../state-size.js";
import type { DynamoTable } from "./dynamo-table.js";
import { LockObject } from "./lock-object.js";
import { cleanKey, OtherSpelling } from "./other-spelling.js";
import { S3Bucket } from "./s3-bucket.js";
import { stateKey } from "./s3-locator.js";
import { exportsKeys, type S3Settings } from "./s3-settings.js";
import { bucketProblem, S3StateStore } from "./s3-state-store.js";

export async function createS3Backend(settings: S3Settings, context: BackendContext): Promise<CreatedBackend> {
  const session = await openAwsSession(settings.aws, {
    ...context,
    validates: settings.validatesCredentials,
    readBody: readStateBytes,
  });
  if (session.kind === "awsSession") return { value: new S3Backend(settings, session, context), diagnostics: [] };
  const skipsKeys = session.kind === "noCredentials" && settings.aws.profile !== "" && exportsKeys(context.env);
  const detail = skipsKeys ? `${session.detail}\n\n${profileBeforeKeys}` : session.detail;
  return { value: undefined, diagnostics: [{ ...problem(session.summary), detail }] };
}

const profileBeforeKeys =
  'The "profile" argument takes precedence over the keys in the environment. To use those keys, pass -backend-config=profile= to init. Releases before 1.7 prefer the keys: if your team runs one, pin it in landform.hcl, as in dialect = "terraform-1.5".';

class S3Backend implements Backend {
  readonly hasWorkspaces = true;
  readonly #settings: S3Settings;
  readonly #session: AwsSession;
  readonly #context: BackendContext;
  readonly #bucket: S3Bucket;

  constructor(settings: S3Settings, session: AwsSession, context: BackendContext) {
    this.#settings = settings;
    this.#session = session;
    this.#context = context;
    this.#bucket = new S3Bucket(session, settings, context.patience);
  }

  async workspaces({ withLocked }: ListOptions = {}): ReturnType<Backend["workspaces"]> {
    const { workspacePrefix, bucket } = this.#settings;
    const prefix = workspacePrefix === "" ? "" : `${workspacePrefix}/`;
    const keys = await this.#bucket.list(prefix);
    if (isAwsProblem(keys)) {
      // The default workspace does not need permission to list.
      if (keys.code === "AccessDenied") return { value: [defaultWorkspace], diagnostics: [], isDenied: true };
      return { value: [defaultWorkspace], diagnostics: [problem(bucketProblem(keys, bucket))] };
    }
    const states = new Set([...keys, ...(withLocked ? lockedStates(keys, ".tflock") : [])]);
    const names = [...states].flatMap((key) => this.#workspaceOf(key, prefix));
    return { value: [defaultWorkspace, ...names.sort(compareStrings)], diagnostics: [] };
  }

  async open(workspace: string): Promise<WithDiagnostics<StateStore | undefined>> {
    const store = await this.#storeOf(workspace);
    if (workspace === defaultWorkspace) return { value: store, diagnostics: [] };
    const { value: names, diagnostics } = await this.workspaces();
    if (diagnostics.length > 0) return { value: undefined, diagnostics };
    if (names.includes(workspace)) return { value: store, diagnostics: [] };
    return makeWorkspace(store, this.#context, store.withoutDigest());
  }

  async deleteWorkspace(workspace: string, { evenDefault }: DeleteOptions = {}) {
    if ((workspace === defaultWorkspace && !evenDefault) || workspace === "")
      return [problem("can't delete default state")];
    return (await this.#storeOf(workspace)).delete();
  }

  #workspaceOf(key: string, prefix: string): readonly string[] {
    const rest = key.startsWith(prefix) ? key.slice(prefix.length) : "";
    const slash = rest.indexOf("/");
    return slash > 0 && rest.slice(slash + 1) === this.#settings.key ? [rest.slice(0, slash)] : [];
  }

  async #storeOf(workspace: string): Promise<S3StateStore> {
    const { locks, object, workspacePrefix, spelling, key: configured } = this.#settings;
    const literal = stateKey(configured, workspacePrefix, workspace);
    const cleaned = cleanKey(literal);
    const key = spelling.isCleaned ? cleaned : literal;
    const bucket = this.#bucket;
    const lockObject = locks.inBucket ? new LockObject(bucket, key, object.lockTags) : undefined;
    // No release cleans the IDs in DynamoDB.
    const path = `${bucket.name}/${literal}`;
    const table = locks.table === "" ? undefined : await this.#tableFor(path);
    const otherSpelling = cleaned === literal ? undefined : new OtherSpelling(bucket, { literal, cleaned }, spelling);
    const place = { bucket, key, path, tags: object.stateTags, lockObject, table, otherSpelling };
    return new S3StateStore(place, this.#context.log);
  }

  async #tableFor(path: string): Promise<DynamoTable> {
    const loaded = await import("./dynamo-table.js");
    return new loaded.DynamoTable(this.#session, this.#settings.locks.table, path, this.#context.patience);
  }
}
