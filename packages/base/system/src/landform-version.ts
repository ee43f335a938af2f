import manifest from "../../../../package.json" with { type: "json" };

/** The version of landform itself. It is written only in the workspace's manifest, and each build inlines it. */
export const landformVersion: string = manifest.version;

/** The oldest major version of Node that runs landform and its provider SDK. */
export const requiredNodeMajor: number = Number.parseInt(manifest.engines.node.replace(">=", ""), 10);
