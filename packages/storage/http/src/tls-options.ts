import type { ConnectionOptions } from "node:tls";
import type { ProcessEnvironment } from "@landform/system";
import { checkCertificate, checkChain } from "./check-certificate.js";
import type { TlsSettings } from "./http-request.js";
import { secureContextFor } from "./secure-context.js";
import { handshakeOptions } from "./tls-handshake.js";
import { trustedCertificates } from "./trusted-certificates.js";

interface ClientSettings extends TlsSettings {
  /** Accept a trusted certificate for any name, as `sslmode=verify-ca` does. */
  readonly ignoresName?: boolean;
}

/** Node's options for a TLS client of any protocol, except for the server's name. Rejects if a key or certificate is invalid. */
export async function tlsOptions(env: ProcessEnvironment, settings: ClientSettings = {}): Promise<ConnectionOptions> {
  const { certificate, key, passphrase, verifies } = settings;
  const options = {
    ca: await authorities(env, settings),
    // As in Go, every trusted certificate is an anchor, even an intermediate one.
    allowPartialTrustChain: true,
    ...handshakeOptions(env),
    ...(certificate !== undefined && { cert: certificate }),
    ...(key !== undefined && { key }),
    ...(passphrase !== undefined && { passphrase }),
  };
  return {
    secureContext: secureContextFor(options),
    rejectUnauthorized: verifies !== false,
    checkServerIdentity: settings.ignoresName ? (_, shown) => checkChain(shown) : checkCertificate,
  };
}

/** Always a list, because Node would replace an empty text with its own roots. */
async function authorities(env: ProcessEnvironment, { ca, verifies }: TlsSettings): Promise<string[]> {
  if (ca !== undefined) return [ca];
  return verifies === false ? [] : [...(await trustedCertificates(env))];
}
