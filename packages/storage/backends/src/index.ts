export { argumentsOfReleases, withCurrentTypes, withTypesOfRelease } from "./arguments/release-arguments.js";
export type { DeleteOptions, ListOptions } from "./backend.js";
export {
  type Backend,
  type BackendContext,
  type BackendProblem,
  type BackendType,
  type Bootstrapped,
  bootstrapFailure,
  defaultWorkspace,
  type FindService,
  type StateJson,
} from "./backend.js";
export { backendTypeNamed, backendTypeNames } from "./backend-types.js";
export { createBackend } from "./create-backend.js";
export { commandOfOperation } from "./history/lock-author.js";
export { saveErroredState } from "./local/errored-state.js";
export { LocalBackend, type LocalBackendOptions, localBackendType } from "./local/local-backend.js";
export { emptySince } from "./local/local-state-store.js";
export { newLockInfo } from "./new-lock-info.js";
export { createProviderBackend } from "./provider/provider-backend.js";
export { withExistingWorkspaces } from "./read-only-backend.js";
export { reasonOf } from "./remote-problems.js";
export { formatSeconds, longestSeconds, readSeconds } from "./seconds.js";
export {
  formerStateLocation,
  isSameLocation,
  missingArguments,
  type StateAddress,
  type StateLocation,
  shownLocation,
  stateLocation,
  statePlace,
} from "./state-location.js";
export type { RemoteWorkspace } from "./tfe/remote-workspace.js";
export { formatTags, type WorkspaceMapping, withPrefix } from "./workspace-mapping.js";
