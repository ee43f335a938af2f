import { createHash } from "node:crypto";
import { attr } from "@landform/provider-sdk";

const hash = (name: string) => attr.string({ computed: true, description: `${name} of the file's content.` });

/** What is computed of a file's content, in resources and data sources. */
export const contentHashes = {
  id: attr.string({ computed: true, description: "SHA1 of the file's content, in hexadecimal." }),
  content_md5: hash("MD5"),
  content_sha1: hash("SHA1"),
  content_sha256: hash("SHA256"),
  content_base64sha256: hash("SHA256, in base64,"),
  content_sha512: hash("SHA512"),
  content_base64sha512: hash("SHA512, in base64,"),
};

export type ContentHashes = Readonly<Record<keyof typeof contentHashes, string>>;

/** Computes the hashes of a content that comes in parts. */
export class ContentHasher {
  readonly #md5 = createHash("md5");
  readonly #sha1 = createHash("sha1");
  readonly #sha256 = createHash("sha256");
  readonly #sha512 = createHash("sha512");

  add(part: Uint8Array): this {
    for (const hash of [this.#md5, this.#sha1, this.#sha256, this.#sha512]) hash.update(part);
    return this;
  }

  finish(): ContentHashes {
    const sha1 = this.#sha1.digest("hex");
    const sha256 = this.#sha256.digest();
    const sha512 = this.#sha512.digest();
    return {
      id: sha1,
      content_md5: this.#md5.digest("hex"),
      content_sha1: sha1,
      content_sha256: sha256.toString("hex"),
      content_base64sha256: sha256.toString("base64"),
      content_sha512: sha512.toString("hex"),
      content_base64sha512: sha512.toString("base64"),
    };
  }
}
