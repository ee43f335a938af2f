import path from "node:path";
import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import { type AwsProblem, isAwsProblem } from "@landform/http";
import { loadingProblem } from "../remote-problems.js";
import type { S3Bucket } from "./s3-bucket.js";
import type { KeySpelling } from "./s3-settings.js";

/** The key without `./`, `../` and `//`, which is where Terraform before 1.6 stores the object. */
export function cleanKey(key: string): string {
  return path.posix.normalize(`/${key}`).slice(1) || key;
}

interface Keys {
  readonly literal: string;
  readonly cleaned: string;
}

/** The spelling of a state's key that this run does not use. Another release may have stored the state there. */
export class OtherSpelling {
  readonly #bucket: S3Bucket;
  readonly #keys: Keys;
  readonly #spelling: KeySpelling;
  #hasPassed = false;

  constructor(bucket: S3Bucket, keys: Keys, spelling: KeySpelling) {
    this.#bucket = bucket;
    this.#keys = keys;
    this.#spelling = spelling;
  }

  /** Undefined if it has no state, or if the server refuses to say. */
  async read(): Promise<WithDiagnostics<Buffer | undefined>> {
    const key = this.#spelling.isCleaned ? this.#keys.literal : this.#keys.cleaned;
    const object = await this.#bucket.get(key);
    if (!isAwsProblem(object)) return { value: object?.body.length ? object.body : undefined, diagnostics: [] };
    const failure = loadingProblem(`cannot check whether ${this.#url(key)} has the state: ${object.message}`);
    return { value: undefined, diagnostics: isRefusal(object) ? [] : [failure] };
  }

  /** An error if this run would miss a state. `own` is the content at its own spelling. One success is final. */
  async check(own: Buffer | undefined): Promise<readonly Diagnostic[]> {
    if (this.#hasPassed || (own !== undefined && !this.#spelling.refusesBoth)) return [];
    const { value: other, diagnostics } = await this.read();
    if (diagnostics.length > 0) return diagnostics;
    this.#hasPassed = other === undefined || (own?.equals(other) === true && !(await this.#listsLiteralKey()));
    if (this.#hasPassed) return [];
    return [own === undefined ? this.#onlyOtherHasState() : this.#bothHaveStates()];
  }

  /** Some servers clean paths themselves, and so give one object for both spellings. */
  async #listsLiteralKey(): Promise<boolean> {
    const keys = await this.#bucket.list(this.#keys.literal);
    return !isAwsProblem(keys) && keys.includes(this.#keys.literal);
  }

  #onlyOtherHasState(): Diagnostic {
    const [literal, cleaned] = [this.#url(this.#keys.literal), this.#url(this.#keys.cleaned)];
    const detail = this.#spelling.isCleaned
      ? `The state is at ${literal}, but Terraform before 1.6 cleans the key and uses ${cleaned}, which has none. If your team runs such a release and landform stored this state, move the object there, with any whose keys start with "${this.#keys.literal}.landform.".`
      : `There is no state at ${literal}, but there is one at ${cleaned}, where Terraform before 1.6 stores this key. If that is this configuration's state, pin your team's release in landform.hcl, as in dialect = "terraform-1.5". With a later release, set the key to "${this.#keys.cleaned}" and run init with -reconfigure.`;
    return { severity: "error", summary: "State is at another spelling of its key", detail };
  }

  #bothHaveStates(): Diagnostic {
    const detail = `There is one state at ${this.#url(this.#keys.cleaned)}, where Terraform before 1.6 stores this key, and another at ${this.#url(this.#keys.literal)}, where later releases and landform up to 0.9.0 store it. Compare them, since each may have objects that the other lacks. Keep the right one where your team's release stores it, and move the other to a key that nothing uses.`;
    return { severity: "error", summary: "Two spellings of the key have a state", detail };
  }

  #url(key: string): string {
    return `s3://${this.#bucket.name}/${key}`;
  }
}

/** Policies often allow only one key, and some servers reject or redirect a path that is not clean. An outage is no answer. */
function isRefusal({ status }: AwsProblem): boolean {
  return status >= 300 && status < 500 && status !== 408 && status !== 429;
}
