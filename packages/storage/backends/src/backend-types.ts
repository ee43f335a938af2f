import type { Dialect } from "@landform/dialect";
import { azurermBackendType } from "./azurerm/azurerm-backend-type.js";
import type { BackendType } from "./backend.js";
import { consulBackendType } from "./consul/consul-backend-type.js";
import { cosBackendType } from "./cos/cos-backend-type.js";
import { gcsBackendType } from "./gcs/gcs-backend-type.js";
import { httpBackendType } from "./http/http-backend-type.js";
import { inmemBackendType } from "./inmem/inmem-backend-type.js";
import { kubernetesBackendType } from "./kubernetes/kubernetes-backend-type.js";
import { localBackendType } from "./local/local-backend.js";
import { ociBackendType } from "./oci/oci-backend-type.js";
import { ossBackendType } from "./oss/oss-backend-type.js";
import { pgBackendType } from "./pg/pg-backend-type.js";
import { s3BackendType } from "./s3/s3-backend-type.js";
import { cloudBackendType, remoteBackendType } from "./tfe/tfe-backend-types.js";

/** The backend type of this name. A type's client is loaded only when a backend is created. */
export function backendTypeNamed(name: string, dialect: Dialect["name"]): BackendType | undefined {
  return types.get(name)?.(dialect);
}

/** The types to suggest for a `backend` block: those that store a state. */
export function backendTypeNames(): readonly string[] {
  return [...types.keys()].filter((name) => name !== "cloud" && name !== "inmem").sort();
}

const same = (type: BackendType) => [type.name, () => type] as const;

const types: ReadonlyMap<string, (dialect: Dialect["name"]) => BackendType> = new Map([
  same(localBackendType),
  ["azurerm", azurermBackendType],
  ["cloud", cloudBackendType],
  same(consulBackendType),
  ["cos", cosBackendType],
  ["gcs", gcsBackendType],
  ["http", httpBackendType],
  same(inmemBackendType),
  ["kubernetes", kubernetesBackendType],
  same(ociBackendType),
  ["oss", ossBackendType],
  ["pg", pgBackendType],
  ["remote", remoteBackendType],
  ["s3", s3BackendType],
]);
