import type { Route } from "../http/route.js";
import { configurationRoutes, uploadRoute } from "./configuration-routes.js";
import { organizationRoutes } from "./organization-routes.js";
import { logRoute, runRoutes } from "./run-routes.js";
import { signedStateRoutes, stateRoutes } from "./state-routes.js";
import { tokenRoutes } from "./token-routes.js";
import { variableRoutes } from "./variable-routes.js";
import { webhookRoutes } from "./webhook-routes.js";
import { workspaceRoutes } from "./workspace-routes.js";

/** These take a bearer token. Their paths are below `/api/v2`. */
export const apiRoutes: readonly Route[] = [
  ...organizationRoutes,
  ...workspaceRoutes,
  ...variableRoutes,
  ...stateRoutes,
  ...configurationRoutes,
  ...runRoutes,
  ...tokenRoutes,
  ...webhookRoutes,
];

/** These take the ticket at the end of their path. */
export const signedRoutes: readonly Route[] = [uploadRoute, logRoute, ...signedStateRoutes];
