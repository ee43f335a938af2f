import { isLongNumber } from "@landform/state/exact-numbers";
import { RequestError } from "../errors.js";
import type { AuthenticatedRequest } from "../http/route.js";
import { signedUrl } from "../http/signed-urls.js";
import { withPrefix } from "../ids.js";
import { inspectState, outputsOfState, type StateOutput } from "../store/state-file.js";
import { readState, type StateVersion } from "../store/state-versions.js";
import { link, type Resource } from "./resource.js";

export function versionResource(request: AuthenticatedRequest, version: StateVersion): Resource {
  const { id, serial, size, createdAt, createdBy, runId, restoredFrom } = version;
  const urls =
    size > 0
      ? { "hosted-state-download-url": signedUrl(request, "states", id) }
      : {
          "hosted-state-upload-url": signedUrl(request, "state-uploads", id),
          "hosted-json-state-upload-url": signedUrl(request, "json-uploads", id),
        };
  return {
    type: "state-versions",
    id,
    attributes: {
      status: size > 0 ? "finalized" : "pending",
      "resources-processed": size > 0,
      serial,
      size,
      "created-at": createdAt,
      "created-by": createdBy,
      "only-moves": version.onlyMoves,
      "writer-excerpt-v1": version.writerExcerpt,
      ...urls,
    },
    relationships: {
      workspace: link("workspaces", version.workspaceId),
      run: link("runs", runId),
      "rollback-state-version": link("state-versions", restoredFrom),
    },
    onRequest: { outputs: () => outputResources(request, id, { hidesSecrets: false }) },
  };
}

interface OutputOptions {
  readonly hidesSecrets: boolean;
  readonly type?: string;
  /** The client is OpenTofu, and may read the state. */
  readonly canDecrypt?: boolean;
}

/** A client reads a hidden value by the output's ID. In a workspace's document, outputs have another type. */
export async function outputResources(
  { database }: AuthenticatedRequest,
  versionId: string | null,
  { hidesSecrets, type = "state-version-outputs", canDecrypt = false }: OutputOptions,
): Promise<readonly Resource[]> {
  const content = await readState(database, versionId);
  if (content === undefined || versionId === null) return [];
  const outputs = Object.entries(outputsOfState(content));
  if (outputs.length === 0 && inspectState(content).isEncrypted) {
    // An output without a `detailed-type` makes `tofu output` download the state and decrypt it.
    if (canDecrypt) return [{ type, id: withPrefix("wsout", versionId), attributes: { name: "(encrypted)" } }];
    const advice = "Read the state itself with its key, as terraform_remote_state does";
    throw new RequestError(422, `The state is encrypted, so the server cannot list its outputs. ${advice}.`);
  }
  return outputs.map(([name, output]) => ({
    type,
    id: `${withPrefix("wsout", versionId)}-${Buffer.from(name).toString("hex")}`,
    attributes: {
      name,
      value: hidesSecrets && output.sensitive ? null : output.value,
      sensitive: output.sensitive,
      type: kindOf(output),
      "output-type": kindOf(output),
      "detailed-type": output.type,
    },
  }));
}

function kindOf({ value }: StateOutput): string {
  if (isLongNumber(value)) return "number";
  return Array.isArray(value) ? "array" : typeof value;
}
