import type { Value } from "@landform/cty";
import { HttpClient, isSignInProblem, readCredentialFile, type SignInProblem, type TlsSettings } from "@landform/http";
import type { BackendContext, CreatedBackend } from "../backend.js";
import { notConfigured, StorageBackend } from "../object-storage/storage-backend.js";
import { isSwitchedOn, ociVariable, readOciArguments } from "./oci-arguments.js";
import { OciBucket } from "./oci-bucket.js";
import { storageOrigin } from "./oci-endpoint.js";
import { signInToOci } from "./oci-sign-in.js";
import { ociStorage } from "./oci-storage.js";

export async function createOciBackend(config: Value, context: BackendContext): Promise<CreatedBackend> {
  const { env, dialect, directory, log, patience } = context;
  const given = readOciArguments(config, env);
  const tls = await readTls(context);
  if (isSignInProblem(tls)) return notConfigured("oci", tls);
  const session = await signInToOci(given, { env, directory, http: new HttpClient({ dialect, env, tls }) });
  if (isSignInProblem(session)) return notConfigured("oci", session);
  const namespace = given.text("namespace");
  const origin = storageOrigin(session, namespace, env);
  if (isSignInProblem(origin)) return notConfigured("oci", origin);
  const bucket = new OciBucket({ origin, namespace, name: given.text("bucket"), send: session.send }, log, patience);
  return { value: new StorageBackend(ociStorage(bucket, given), context), diagnostics: [] };
}

async function readTls(context: BackendContext): Promise<TlsSettings | SignInProblem> {
  const verifies = !isSwitchedOn("accept_local_certs", context.env);
  const file = ociVariable("custom_cert_location", context.env);
  if (file === "") return { verifies };
  const authorities = await readCredentialFile(file, "custom_cert_location", context);
  return isSignInProblem(authorities) ? authorities : { verifies, ca: authorities.toString() };
}
