import { readFileSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import tls from "node:tls";
import type { ProcessEnvironment } from "@landform/system";

/** Where distributions of Linux keep the certificates that the machine's owner trusts. */
const systemBundles = [
  "/etc/ssl/certs/ca-certificates.crt",
  "/etc/pki/tls/certs/ca-bundle.crt",
  "/etc/ssl/ca-bundle.pem",
  "/etc/pki/tls/cacert.pem",
  "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
  "/etc/ssl/cert.pem",
];

const systemDirectories = ["/etc/ssl/certs", "/etc/pki/tls/certs"];

/**
 * The trusted certificates, as PEM. As in Go, `SSL_CERT_FILE` replaces the system's bundle and `SSL_CERT_DIR` its
 * directories, so either one alone leaves the public roots trusted. `NODE_EXTRA_CA_CERTS` adds to them.
 */
export async function trustedCertificates(env: ProcessEnvironment): Promise<readonly string[]> {
  const [bundle, directories, extra] = await Promise.all([
    firstReadable(env.SSL_CERT_FILE ? [env.SSL_CERT_FILE] : systemBundles),
    inDirectories(env.SSL_CERT_DIR ? env.SSL_CERT_DIR.split(path.delimiter) : systemDirectories),
    firstReadable(env.NODE_EXTRA_CA_CERTS ? [env.NODE_EXTRA_CA_CERTS] : []),
  ]);
  const system = [...(env.SSL_CERT_FILE ? [] : bundle), ...(env.SSL_CERT_DIR ? [] : directories)];
  const others = env.SSL_CERT_FILE && env.SSL_CERT_DIR ? [] : platformRoots(system.flatMap(certificatesIn).length > 0);
  // The same certificate is often found twice, and parsing one is slow.
  return [...new Set([...bundle, ...directories, ...others, ...extra].flatMap(certificatesIn))];
}

/** The text of all files below a folder such as `CONSUL_CAPATH`. Rejects if one cannot be read. */
export async function readCertificateFolder(folder: string): Promise<string> {
  // A volume of Kubernetes has a second copy of its files in folders such as `..data`.
  const entries = (await readdir(folder, { withFileTypes: true })).filter(({ name }) => !name.startsWith(".."));
  const texts = entries.map((entry) => {
    const place = path.join(folder, entry.name);
    return entry.isDirectory() ? readCertificateFolder(place) : readFile(place, "utf8");
  });
  return (await Promise.all(texts)).join("\n");
}

/** The store of macOS or Windows, and Node's own roots where files provide none. */
function platformRoots(hasSystemFiles: boolean): readonly string[] {
  if (process.platform !== "darwin" && process.platform !== "win32") return hasSystemFiles ? [] : tls.rootCertificates;
  return [...tls.rootCertificates, ...tls.getCACertificates("system")];
}

function certificatesIn(text: string): readonly string[] {
  return text.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [];
}

async function firstReadable(files: readonly string[]): Promise<readonly string[]> {
  for (const file of files) {
    const text = await readFile(file, "utf8").catch(() => undefined);
    if (text !== undefined) return [text];
  }
  return [];
}

async function inDirectories(directories: readonly string[]): Promise<readonly string[]> {
  const texts: string[] = [];
  for (const directory of directories.filter((one) => one !== "")) {
    const names = await readdir(directory).catch(() => []);
    texts.push(...names.map((name) => textOf(path.join(directory, name))));
  }
  return texts;
}

/** Empty if it cannot be read. A system has hundreds of these small files, and asynchronous reads take several times as long. */
function textOf(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}
