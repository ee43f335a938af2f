import { serveProvider } from "@landform/provider-sdk/serve";
import { actProvider } from "./provider.js";

void serveProvider(actProvider, "registry.terraform.io/hashicorp/act");
