import process from "node:process";
import { serveProvider } from "@landform/provider-sdk/serve";
import { cloudProvider } from "./provider.js";

void serveProvider(
  cloudProvider({ generatesConfig: process.env.CLOUD_GENERATES === "1" }),
  "landform.test/fixtures/cloud",
);
