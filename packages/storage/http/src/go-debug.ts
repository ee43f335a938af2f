import type { ProcessEnvironment } from "@landform/system";

/**
 * A post-quantum key makes the TLS hello larger than one packet, and some firewalls drop that. Go's switch for it was
 * called `tlskyber` in Go 1.23.
 */
export function wantsPostQuantumKeys(env: ProcessEnvironment): boolean {
  return isSwitchedOn(env, /^tls(?:mlkem|kyber)=/);
}

/** Whether to offer the cipher suites without forward secrecy that Go offered until 1.21. */
export function wantsRsaKeyExchange(env: ProcessEnvironment): boolean {
  return isSwitchedOn(env, /^tlsrsakex=/);
}

/** As in Go, the last setting counts. */
function isSwitchedOn({ GODEBUG = "" }: ProcessEnvironment, name: RegExp): boolean {
  const setting = GODEBUG.split(",").findLast((each) => name.test(each));
  return setting?.endsWith("=1") ?? false;
}
