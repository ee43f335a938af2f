import { formatVersion, type Provider, parseVersion, type Version } from "@landform/addrs";
import { memoize } from "@landform/diagnostics";
import { AnswerCache } from "../../answer-cache.js";
import { type FetchProblem, isFetchProblem } from "../../modules/fetch-problem.js";
import { formatDigest } from "../../oci/digest.js";
import { findProviderLayer } from "../../oci/find-provider-layer.js";
import { listTags } from "../../oci/list-tags.js";
import type { Descriptor } from "../../oci/manifest.js";
import { pullBlob } from "../../oci/pull.js";
import type { RegistrySession } from "../../oci/registry-session.js";
import { expandRepositoryTemplate } from "../../oci/repository-template.js";
import type { ServiceHosts } from "../../services/service-hosts.js";
import type { RemoteArchive } from "../provider-package.js";
import type { PackageSource } from "./package-source.js";
import { failed, type SourceProblem } from "./source-problem.js";

const place = "OCI registry provider mirror";

/** A mirror in an OCI registry, with a repository for each provider and a tag for each version. */
export function ociMirrorSource(repositoryTemplate: string, hosts: ServiceHosts): PackageSource {
  const open = async (provider: Provider): Promise<Repository | SourceProblem> => {
    const address = expandRepositoryTemplate(repositoryTemplate, provider);
    if (isFetchProblem(address)) return failed(`selecting OCI repository address: ${address.message}`);
    return listRepository(await hosts.ociSession(address));
  };
  return {
    place,
    async listVersions(provider) {
      const repository = await open(provider);
      if (repository.kind !== "repository") return repository;
      return { kind: "versions", versions: repository.tags.flatMap((tag) => versionOf(tag) ?? []), warnings: [] };
    },
    async findPackage(provider, version, platform) {
      const repository = await open(provider);
      if (repository.kind !== "repository") return repository;
      // The version may have been listed by another installation method.
      if (!repository.tags.includes(tagOf(version))) return { kind: "notFound", places: [place] };
      const layer = await findProviderLayer(repository.session, tagOf(version), platform);
      if (layer === undefined) return { kind: "noPlatform", platform };
      if (isFetchProblem(layer)) return failed(layer.message);
      // The digest becomes a `zh:` hash in the lock file.
      if (layer.digest.algorithm !== "sha256")
        return failed(`unsupported digest algorithm "${layer.digest.algorithm}"`);
      return { provider, version, platform, location: remoteArchive(repository.session, layer) };
    },
  };
}

interface Repository {
  readonly kind: "repository";
  readonly session: RegistrySession;
  readonly tags: readonly string[];
}

const tagCacheOf = memoize(
  (_: RegistrySession) =>
    new AnswerCache<readonly string[] | FetchProblem>({ keeps: (tags) => !isFetchProblem(tags) && tags.length > 0 }),
);

async function listRepository(session: RegistrySession): Promise<Repository | SourceProblem> {
  const tags = await tagCacheOf(session).get(session.address.name, () => listTags(session));
  return isFetchProblem(tags)
    ? failed(`listing tags from OCI repository: ${tags.message}`)
    : { kind: "repository", session, tags };
}

/** A tag cannot contain `+`. */
function tagOf(version: Version): string {
  return formatVersion(version).replace("+", "_");
}

/** Aliases such as `latest`, `v1.2.3` and `1.2` are not versions. */
function versionOf(tag: string): Version | undefined {
  const version = parseVersion(tag.replace("_", "+"));
  return version?.segments.length === 3 && tagOf(version) === tag ? version : undefined;
}

function remoteArchive(session: RegistrySession, layer: Descriptor): RemoteArchive {
  return {
    kind: "remote",
    check: { kind: "hashes", hashes: [`zh:${layer.digest.hex}`], others: [] },
    async download(file) {
      const problem = await pullBlob(session, layer, file);
      if (problem) throw new Error(`fetching provider package blob ${formatDigest(layer.digest)}: ${problem.message}`);
    },
  };
}
