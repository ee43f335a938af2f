import type { BundledPackage } from "./third-party-licenses.ts";

interface Contents {
  readonly version: string;
  readonly nodeVersion: string;
  readonly packages: readonly BundledPackage[];
}

/** A CycloneDX 1.5 document. `packages` are the npm packages whose code is in the bundles. */
export function billOfMaterials({ version, nodeVersion, packages }: Contents): object {
  const node = {
    type: "platform",
    name: "node",
    version: nodeVersion,
    description: "Only in the executable",
    purl: `pkg:generic/node@${nodeVersion}`,
    licenses: [{ expression: "MIT" }],
  };
  const libraries = packages.map(({ name, version, license }) => ({
    type: "library",
    name,
    version,
    purl: `pkg:npm/${name.replace("@", "%40")}@${version}`,
    ...(license !== undefined && { licenses: [{ expression: license }] }),
  }));
  return {
    bomFormat: "CycloneDX",
    specVersion: "1.5",
    version: 1,
    metadata: {
      component: { type: "application", name: "landform", version, licenses: [{ expression: "Apache-2.0" }] },
    },
    components: [node, ...libraries],
  };
}
