import { createAesGcm, DataEncryption, encryptStates } from "@landform/state/encryption";
import { expect, it } from "vitest";
import { encryptJournals } from "./journal-cipher.js";

const unencrypted = { isUnencrypted: true };

function withKey(byte) {
  const key = Buffer.alloc(32, byte);
  const method = createAesGcm({ keys: { encryptionKey: key, decryptionKey: key } });
  return { isUnencrypted: false, setUp: async () => ({ value: { method, metadata: new Map() }, diagnostics: [] }) };
}

const journals = (first, ...fallbacks) => encryptJournals(encryptStates(new DataEncryption("state", first, fallbacks)));

it("opens a line only with the state's key, in its own journal and at its own place", async () => {
  const [cipher, other] = [await journals(withKey(1)).newCipher(), await journals(withKey(1)).newCipher()];
  const sealed = cipher.seal("secret", 3);
  const reopened = await journals(withKey(1)).cipherFor(cipher.lockedKey);
  expect(reopened.unseal(sealed, 3)).toBe("secret");
  expect([reopened.unseal(sealed, 2), other.unseal(sealed, 3)]).toEqual([undefined, undefined]);
  expect(await journals(withKey(2)).cipherFor(cipher.lockedKey)).toMatchObject({ kind: "encryptionProblem" });
});

it("never encrypts twice with the same nonce", async () => {
  const cipher = await journals(withKey(1)).newCipher();
  expect(cipher.seal("secret", 0)).not.toBe(cipher.seal("secret", 0));
});

it.each([
  { what: "a key", methods: [withKey(1)], encrypts: true, acceptsPlain: false },
  { what: "two keys", methods: [withKey(1), withKey(2)], encrypts: true, acceptsPlain: false },
  { what: "an unencrypted fallback", methods: [withKey(1), unencrypted], encrypts: true, acceptsPlain: true },
  { what: "a key only as fallback", methods: [unencrypted, withKey(1)], encrypts: false, acceptsPlain: true },
])("treats a journal in the clear like such a state, with $what", async ({ methods, encrypts, acceptsPlain }) => {
  const encryption = journals(...methods);
  expect((await encryption.newCipher()) !== undefined).toBe(encrypts);
  expect(await encryption.acceptsPlain()).toBe(acceptsPlain);
});
