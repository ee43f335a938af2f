import { readFile } from "node:fs/promises";
import { fileProblem } from "@landform/diagnostics";
import { readCertificateFolder, type TlsSettings } from "@landform/http";
import { located } from "@landform/system";
import { firstNonEmpty, type KeyProviderContext } from "../key-service.js";

/** `BAO_NAME`, or else `VAULT_NAME`. */
export function openbaoVariable(env: KeyProviderContext["env"], name: string): string {
  return firstNonEmpty(env[`BAO_${name}`], env[`VAULT_${name}`]);
}

/** The TLS settings that OpenBao's client takes from the environment. A string says what is wrong. */
export async function openbaoTls({ env, directory }: KeyProviderContext): Promise<TlsSettings | string> {
  const variable = (name: string) => openbaoVariable(env, name);
  const file = async (name: string) => variable(name) && readFile(located(directory, variable(name)), "utf8");
  const authorities = async (): Promise<string | undefined> => {
    if (variable("CACERT")) return file("CACERT");
    if (variable("CACERT_BYTES")) return variable("CACERT_BYTES");
    return variable("CAPATH") ? readCertificateFolder(located(directory, variable("CAPATH"))) : undefined;
  };
  const pems = await Promise.all([authorities(), file("CLIENT_CERT"), file("CLIENT_KEY")]).catch(fileProblem);
  if (typeof pems === "string") return `cannot read the TLS files for OpenBao: ${pems}`;
  const [ca, certificate, key] = pems;
  if (Boolean(certificate) !== Boolean(key)) return "BAO_CLIENT_CERT and BAO_CLIENT_KEY must be set together";
  const serverName = variable("TLS_SERVER_NAME");
  return {
    verifies: !/^(1|t|true)$/i.test(variable("SKIP_VERIFY")),
    ...(ca !== undefined && { ca }),
    ...(certificate && { certificate, key }),
    ...(serverName && { serverName }),
  };
}
