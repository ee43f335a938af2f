import { createCipheriv, createDecipheriv, createHmac, hkdfSync, randomBytes, timingSafeEqual } from "node:crypto";
import { promisify } from "node:util";
import { constants, gunzip, gzip } from "node:zlib";
import { SetupError } from "../errors.js";

interface Key {
  readonly id: Buffer;
  readonly encryption: Buffer;
  readonly signing: Buffer;
}

const formatVersion = 1;
const [headerBytes, nonceBytes, tagBytes] = [5, 12, 16];

/**
 * The server's keys. The first encrypts and signs; the others only decrypt and verify, so that a key can be replaced.
 * A sealed value is a version byte, four bytes of key ID, a nonce, the gzipped data under AES-256-GCM, and the tag.
 */
export class Keyring {
  readonly #current: Key;
  readonly #all: readonly Key[];

  /** `text` has keys of 64 hexadecimal digits, separated by commas or white space. */
  constructor(text: string) {
    const secrets = text.split(/[\s,]+/).filter((each) => each !== "");
    const [first] = secrets;
    if (first === undefined || !secrets.every((each) => /^[0-9a-f]{64}$/i.test(each))) {
      const detail =
        'Each key in LANDFORM_SERVER_KEYS must have 64 hexadecimal digits. "openssl rand -hex 32" makes one.';
      throw new SetupError("Invalid server key", detail);
    }
    this.#current = deriveKey(first);
    this.#all = secrets.map(deriveKey);
  }

  /** `place` names where the value is stored. A copy in another row does not open. */
  async seal(place: string, data: Uint8Array | string): Promise<Buffer> {
    const nonce = randomBytes(nonceBytes);
    const cipher = createCipheriv("aes-256-gcm", this.#current.encryption, nonce).setAAD(Buffer.from(place));
    const encrypted = [
      cipher.update(await promisify(gzip)(data, { level: 1, chunkSize: chunkSizeFor(data) })),
      cipher.final(),
    ];
    return Buffer.concat([Buffer.of(formatVersion), this.#current.id, nonce, ...encrypted, cipher.getAuthTag()]);
  }

  /** Throws if the value has been altered, or its key is missing. */
  async open(place: string, sealed: Buffer): Promise<Buffer> {
    const key = this.#keyOf(sealed);
    if (key === undefined) throw new Error(`${place} is encrypted with a key that LANDFORM_SERVER_KEYS lacks`);
    const dataStart = headerBytes + nonceBytes;
    const decipher = createDecipheriv("aes-256-gcm", key.encryption, sealed.subarray(headerBytes, dataStart));
    decipher.setAAD(Buffer.from(place)).setAuthTag(sealed.subarray(-tagBytes));
    const zipped = Buffer.concat([decipher.update(sealed.subarray(dataStart, -tagBytes)), decipher.final()]);
    // A gzip file ends with the size of its content. With room for all of that, no chunks have to be joined.
    const size = zipped.readUInt32LE(zipped.length - 4);
    return promisify(gunzip)(zipped, { chunkSize: size + constants.Z_MIN_CHUNK });
  }

  /** Identifies the keys without revealing them. The current one comes first. */
  get ids(): readonly string[] {
    return this.#all.map(({ id }) => id.toString("hex"));
  }

  sign(message: string): string {
    return signature(this.#current, message);
  }

  verify(message: string, given: string): boolean {
    const bytes = Buffer.from(given);
    return this.#all
      .map((key) => Buffer.from(signature(key, message)))
      .some((expected) => expected.length === bytes.length && timingSafeEqual(expected, bytes));
  }

  #keyOf(sealed: Buffer): Key | undefined {
    return this.#all.find(({ id }) => sealed[0] === formatVersion && id.equals(sealed.subarray(1, headerBytes)));
  }
}

/** Each chunk is a round trip to a thread, and a large state would have a thousand of the default size. */
function chunkSizeFor({ length }: Uint8Array | string): number {
  return Math.min(Math.max(length, constants.Z_DEFAULT_CHUNK), 2 * 1024 * 1024);
}

function deriveKey(secret: string): Key {
  const derive = (purpose: string, bytes: number): Buffer =>
    Buffer.from(hkdfSync("sha256", Buffer.from(secret, "hex"), "", `landform server ${purpose}`, bytes));
  return {
    id: derive("key id", headerBytes - 1),
    encryption: derive("encryption", 32),
    signing: derive("signing", 32),
  };
}

function signature(key: Key, message: string): string {
  return createHmac("sha256", key.signing).update(message).digest("base64url");
}
