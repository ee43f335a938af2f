// This file imports the packages' sources, so a script loads it with `importSource`.
import { serveForReattach } from "@landform/provider-protocol/serve";
import * as sdk from "@landform/provider-sdk";
import { cloudProvider } from "./provider.mjs";

/** Serve `cloud` from this process to every Terraform that has `env`. Do not start that with `spawnSync`, which blocks the server. */
export async function serveCloud(cloud) {
  const provider = cloudProvider(sdk, cloud).open();
  const { reattach, stop } = await serveForReattach(provider, "registry.terraform.io/hashicorp/cloud");
  return { env: { TF_REATTACH_PROVIDERS: reattach }, close: stop };
}
