import { checkServerIdentity, type PeerCertificate } from "node:tls";

/** Node links each certificate to its issuer, and a root to itself. */
interface ChainedCertificate extends PeerCertificate {
  readonly issuerCertificate?: ChainedCertificate;
}

const fewestRsaBits = 1024;
const curves: ReadonlySet<string | undefined> = new Set(["P-224", "P-256", "P-384", "P-521"]);

/** The reason why Go would refuse a certificate for `host` whose chain OpenSSL has verified. */
export function checkCertificate(host: string, certificate: PeerCertificate): Error | undefined {
  // Node falls back to the common name if there is no alternative name. Go does not.
  const withoutCommonName = { ...certificate, subject: { ...certificate.subject, CN: "" } };
  const wrongName = checkServerIdentity(host, withoutCommonName);
  if (wrongName === undefined || certificate.subjectaltname !== undefined) return wrongName ?? checkChain(certificate);
  const message = `The certificate has no subject alternative name. Issue one that lists ${host}`;
  return Object.assign(wrongName, { message });
}

/** Refuses the keys that OpenSSL's security level 1 accepts and Go does not. */
export function checkChain(leaf: ChainedCertificate): Error | undefined {
  const chain = new Set([leaf]);
  for (const { issuerCertificate, modulus, asn1Curve, nistCurve, bits = 0 } of chain) {
    if (modulus !== undefined && bits < fewestRsaBits)
      return new Error(`certificate key too weak: RSA of ${bits} bits`);
    if (asn1Curve !== undefined && !curves.has(nistCurve))
      return new Error(`certificate key too weak or unsupported: the curve ${asn1Curve}`);
    if (issuerCertificate !== undefined) chain.add(issuerCertificate);
  }
  return undefined;
}
