import * as openpgp from "openpgp";

/** The key that made a signature, after the signature and the key's status have been verified. */
interface VerifiedSigner {
  readonly kind: "verified";
  readonly key: openpgp.Key;
  /** The primary key or the signing subkey has expired by now. */
  readonly hasExpired: boolean;
}

export type SignerSearch =
  VerifiedSigner | { readonly kind: "unknown" } | { readonly kind: "revoked" | "invalid"; readonly message: string };

/**
 * Verify a detached signature with any of `keys`. Rejects if it cannot be parsed.
 *
 * OpenPGP.js's own `verify` requires the key to have been valid when it signed. A registry holds one copy of a key,
 * which may be older or newer than a release, so packets are verified one by one and dates are not compared.
 */
export async function findSigner(
  data: Uint8Array,
  signature: Uint8Array,
  keys: readonly openpgp.Key[],
): Promise<SignerSearch> {
  const { packets } = await openpgp.readSignature({ binarySignature: signature });
  for (const packet of packets.filter((one) => one instanceof openpgp.SignaturePacket)) {
    for (const key of keys) {
      const found = await checkSignature(data, packet, key);
      if (found.kind !== "unknown") return found;
    }
  }
  return { kind: "unknown" };
}

const types = openpgp.enums.signature;
/** SHA-1 is accepted, as in Terraform and OpenTofu. MD5 and RIPEMD-160 are not. */
const config = { ...openpgp.config, rejectMessageHashAlgorithms: openpgp.config.rejectHashAlgorithms };

async function checkSignature(
  data: Uint8Array,
  packet: openpgp.SignaturePacket,
  key: openpgp.Key,
): Promise<SignerSearch> {
  const [issuer] = key.getKeys(packet.issuerKeyID);
  if (issuer === undefined) return { kind: "unknown" };
  const primary = await primaryStatus(key);
  const status = issuer instanceof openpgp.Subkey ? await subkeyStatus(issuer) : primary;
  if (primary === undefined || status === undefined || !maySign(status.selfSignature)) return { kind: "unknown" };
  const [literal] = (await openpgp.createMessage({ binary: data })).packets;
  const type = packet.signatureType === types.text ? types.text : types.binary;
  if (literal === undefined || !(await isValid(packet, issuer.keyPacket, type, literal))) {
    return { kind: "invalid", message: `invalid signature: ${algorithmName(issuer)} verification failure` };
  }
  if (primary.isRevoked || status.isRevoked) return { kind: "revoked", message: "signature made by revoked key" };
  return { kind: "verified", key, hasExpired: hasExpired(key, primary) || hasExpired(issuer, status) };
}

/** What a key's owner has certified about it. */
interface KeyStatus {
  readonly selfSignature: openpgp.SignaturePacket;
  readonly isRevoked: boolean;
}

/** Taken from the primary user ID, preferring one that is not revoked. Undefined if no user ID is certified. */
async function primaryStatus({
  keyPacket: key,
  users,
  revocationSignatures,
}: openpgp.Key): Promise<KeyStatus | undefined> {
  const identities: KeyStatus[] = [];
  for (const user of users.filter(({ userID }) => userID !== null)) {
    const data = { key, userID: user.userID };
    const selfSignature = await newestValid(user.selfCertifications, key, types.certGeneric, data);
    const revocation = await newestValid(user.revocationSignatures, key, types.certRevocation, data);
    if (selfSignature !== undefined) identities.push({ selfSignature, isRevoked: revocation !== undefined });
  }
  const [identity] = identities.sort(
    (a, b) =>
      Number(a.isRevoked) - Number(b.isRevoked) ||
      Number(b.selfSignature.isPrimaryUserID) - Number(a.selfSignature.isPrimaryUserID) ||
      newestFirst(a.selfSignature, b.selfSignature),
  );
  const revocation = await newestValid(revocationSignatures, key, types.keyRevocation, { key });
  return identity && { ...identity, isRevoked: identity.isRevoked || revocation !== undefined };
}

/** Undefined unless the primary key and the subkey have each signed the binding between them. */
async function subkeyStatus(subkey: openpgp.Subkey): Promise<KeyStatus | undefined> {
  const key = subkey.mainKey.keyPacket;
  const data = { key, bind: subkey.keyPacket };
  const selfSignature = await newestValid(subkey.bindingSignatures, key, types.subkeyBinding, data);
  const consent = selfSignature?.embeddedSignature;
  if (!selfSignature || !consent || !(await isValid(consent, subkey.keyPacket, types.keyBinding, data)))
    return undefined;
  const revocation = await newestValid(subkey.revocationSignatures, key, types.subkeyRevocation, data);
  return { selfSignature, isRevoked: revocation !== undefined };
}

async function newestValid(
  packets: readonly openpgp.SignaturePacket[],
  key: openpgp.AnyKeyPacket,
  type: openpgp.enums.signature,
  data: object,
): Promise<openpgp.SignaturePacket | undefined> {
  for (const packet of packets.toSorted(newestFirst)) if (await isValid(packet, key, type, data)) return packet;
  return undefined;
}

/** Verifies the signature as of its own creation, so that its age does not count. */
function isValid(
  packet: openpgp.SignaturePacket,
  key: openpgp.AnyKeyPacket,
  type: openpgp.enums.signature,
  data: object,
): Promise<boolean> {
  return packet.verify(key, type, data, packet.created ?? undefined, true, config).then(
    () => true,
    () => false,
  );
}

function newestFirst(a: openpgp.SignaturePacket, b: openpgp.SignaturePacket): number {
  return Number(b.created) - Number(a.created);
}

function maySign({ keyFlags }: openpgp.SignaturePacket): boolean {
  return keyFlags === null || ((keyFlags[0] ?? 0) & openpgp.enums.keyFlags.signData) !== 0;
}

function hasExpired(key: openpgp.Key | openpgp.Subkey, { selfSignature }: KeyStatus): boolean {
  const lifetimeSeconds = selfSignature.keyExpirationTime ?? 0;
  return lifetimeSeconds > 0 && key.getCreationTime().getTime() + lifetimeSeconds * 1000 < Date.now();
}

const algorithmNames: Readonly<Record<string, string>> = { rsa: "RSA", dsa: "DSA", ecdsa: "ECDSA", eddsa: "EdDSA" };

function algorithmName(key: openpgp.Key | openpgp.Subkey): string {
  const { algorithm } = key.getAlgorithmInfo();
  return Object.entries(algorithmNames).find(([start]) => algorithm.startsWith(start))?.[1] ?? algorithm;
}
