import { memberAt } from "../../json-document.js";
import type { ApiResource } from "../json-api.js";
import { isTfeError, type TfeClient, type TfeError } from "../tfe-client.js";

/** Ends the copy of one object. The others go on. */
export class CopyError extends Error {}

export interface CopyListener {
  /** Something has been created, or would be. */
  readonly onChange: (text: string) => void;
  /** Something is left for a person to do. */
  readonly onTask: (text: string) => void;
  readonly onFailure: (text: string) => void;
}

export interface Copy extends CopyListener {
  readonly source: Side;
  readonly target: Side;
  /** Why the target would refuse a variable. A dry run cannot ask it. */
  readonly variableRefusal: (variable: {
    key: string;
    value: string;
    category: string;
    isHcl: boolean;
  }) => string | undefined;
}

/** In a dry run, the ID of what would have been created. */
export const imagined = "imagined";

/** One organization on one server. Its requests throw a `CopyError`. */
export class Side {
  readonly host: string;
  readonly name: string;
  readonly path: string;
  /** It skips every write. */
  readonly isDry: boolean;
  readonly #client: TfeClient;

  constructor(client: TfeClient, { host, name, isDry }: Pick<Side, "host" | "name" | "isDry">) {
    this.#client = client;
    this.host = host;
    this.name = name;
    this.isDry = isDry;
    this.path = `organizations/${encodeURIComponent(name)}`;
  }

  /** Undefined if it does not exist, or the token may not see it. */
  async find(path: string): Promise<ApiResource | undefined> {
    const found = this.#isImagined(path) ? undefined : await this.#client.resource("GET", path);
    return found === undefined || (isTfeError(found) && found.status === 404) ? undefined : this.#checked(found, path);
  }

  async list(path: string, filter: Readonly<Record<string, string>> = {}): Promise<readonly ApiResource[]> {
    return this.#isImagined(path) ? [] : this.#checked(await this.#client.list(path, filter), path);
  }

  /** For what some servers lack. They answer as they do when a permission is missing, so undefined means either. */
  async listIfOffered(path: string): Promise<readonly ApiResource[] | undefined> {
    const found = this.#isImagined(path) ? [] : await this.#client.list(path);
    return isTfeError(found) && found.status === 404 ? undefined : this.#checked(found, path);
  }

  async create(path: string, type: string, attributes: object, relationships: object = {}): Promise<ApiResource> {
    if (this.isDry) return { id: imagined, attributes: { ...attributes }, relationships: {} };
    return this.#checked(await this.#client.resource("POST", path, { type, attributes, relationships }), path);
  }

  /** Resolves to the changed object. */
  async update(
    path: string,
    before: ApiResource,
    type: string,
    attributes: object,
    relationships: object,
  ): Promise<ApiResource> {
    if (this.isDry) return { ...before, attributes: { ...before.attributes, ...attributes } };
    return this.#checked(await this.#client.resource("PATCH", path, { type, attributes, relationships }), path);
  }

  async post(path: string, document: object = {}): Promise<void> {
    if (!this.isDry) this.#checked(await this.#client.call("POST", path, document), path);
  }

  async download(url: string): Promise<Buffer> {
    return this.#checked(await this.#client.download(url), "a state").body;
  }

  async upload(url: string, content: Buffer): Promise<void> {
    if (!this.isDry) this.#checked(await this.#client.upload(url, content), "a state");
  }

  #isImagined(path: string): boolean {
    return this.isDry && path.split("/")[1] === imagined;
  }

  #checked<Result extends object>(result: Result | TfeError, subject: string): Result {
    if (isTfeError(result)) throw new CopyError(`${this.host} answered for ${subject}: ${result.message}`);
    return result;
  }
}

/** Report a failure under `name`, and go on. */
export async function attempt<T>(copy: Copy, name: string, work: () => Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof CopyError)) throw error;
    copy.onFailure(`${name}: ${error.message}`);
    return undefined;
  }
}

/** Those of the attributes that have a value. */
export function attributesOf({ attributes }: ApiResource, names: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(
    names.map((name) => [name, attributes[name]]).filter(([, value]) => (value ?? null) !== null),
  );
}

export function linkedIds({ relationships }: ApiResource, name: string): readonly string[] {
  const ids = [memberAt(relationships, name, "data")].flat().map((each) => memberAt(each, "id"));
  return ids.filter((id) => typeof id === "string");
}
