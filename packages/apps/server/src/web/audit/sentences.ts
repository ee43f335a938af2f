// An entry of the audit log stores its request, and no words. So the entries of every release read alike.
//
// A sentence starts with a verb. `{noun:source}` becomes "the noun NAME", or "a noun" if the entry has no such name, and
// `{:source}` only the name. A part in brackets is left out if one of its names is missing. describe-event.ts has the sources.

/** By the request without `/api/v2`. `*` is one segment of the path, and `(a|b)` either text. */
type Sentences = Readonly<Record<string, string>>;

const workspace = "(/workspaces/*|/organizations/*/workspaces/*)";
const module = "(/organizations/*/registry-modules/private/*|/registry-modules/*)/*/*";

const runs: Sentences = {
  "POST /runs": "start {run:run} in {workspace:first}",
  "POST /runs/*/actions/apply": "approve {run:run} in {workspace:first}",
  "POST /runs/*/actions/discard": "discard {run:run} in {workspace:first}",
  "POST /runs/*/actions/cancel": "cancel {run:run} in {workspace:first}",
  "POST /runs/*/actions/force-cancel": "force the end of {run:run} in {workspace:first}",
  "POST /runs/*/actions/force-execute": "move {run:run} to the front of the queue in {workspace:first}",
  "POST /runs/*/actions/retry": "retry {run:run} in {workspace:first}",
  "POST /runs/*/actions/plan-again": "repeat the plan of a pull request in {workspace:first}",
  "apply run-*": "start the apply of {run:run} in {workspace:first} without an approval",
  "POST /workspaces/*/actions/catch-up": "start a run that catches up {workspace:first}",
  "POST /runs/*/comments": "comment on {run:run} in {workspace:first}",
  "POST /run-groups/*/actions/apply": "approve {group of runs:group}[ in {workspace:ws}]",
  "POST /run-groups/*/actions/discard": "discard {group of runs:group}[ in {workspace:ws}]",
  "POST /workspaces/*/actions/check-drift": "start a drift check in {workspace:first}",
  "POST /workspaces/*/actions/fix-drift": "start a run that fixes drift in {workspace:first}",
  "POST /workspaces/*/configuration-versions": "prepare the upload of a configuration to {workspace:first}",
  "PUT /signed/uploads/*": "upload a configuration to {workspace:first}",
  "POST /configuration-versions/*/actions/archive": "delete the files of a configuration in {workspace:first}",
};

const states: Sentences = {
  "POST /workspaces/*/actions/accept-objects": "accept the unconfirmed objects of {workspace:first}",
  "POST /workspaces/*/actions/dismiss-interruption": "dismiss an interrupted apply in {workspace:first}",
  "DELETE /workspaces/*/journal-entries/*": "delete a part of the journal of {workspace:first}",
  "POST /workspaces/*/actions/lock": "lock {workspace:first}",
  "POST /workspaces/*/actions/unlock": "unlock {workspace:first}",
  "POST /workspaces/*/actions/force-unlock": "force open the lock of {workspace:first}",
  "POST /workspaces/*/state-versions": "create a state version in {workspace:first}",
  "PATCH /workspaces/*/state-versions": "restore an earlier state of {workspace:first}",
  "PUT /signed/state-uploads/*": "upload a state to {workspace:first}",
  "PUT /signed/json-uploads/*": "upload the JSON form of a state to {workspace:first}",
};

const workspaces: Sentences = {
  "POST /organizations/*/workspaces": "create {workspace:result} in {project:scope}",
  [`PATCH ${workspace}`]: "change {workspace:first}[, and named it {:result}]",
  [`DELETE ${workspace}`]: "delete {workspace:first}",
  [`POST ${workspace}/actions/safe-delete`]: "delete {workspace:first}",
  "PATCH /workspaces/*/tag-bindings": "change the tags of {workspace:first}",
  "POST /workspaces/*/relationships/tags": "add tags to {workspace:first}",
  "DELETE /workspaces/*/relationships/tags": "remove tags from {workspace:first}",
  "PATCH /workspaces/*/relationships/ssh-key": "change the SSH key of {workspace:first}",
  "POST /workspaces/*/run-triggers": "add a run trigger to {workspace:first}[, for the applies of {:ws}]",
  "DELETE /run-triggers/*": "remove a run trigger from {workspace:first}[, for the applies of {:rest}]",
  "POST /organizations/*/projects": "create {project:result}",
  "PATCH /projects/*": "change {project:scope}[, and named it {:result}]",
  "DELETE /projects/*": "delete {project:scope}",
  "PATCH /projects/*/tag-bindings": "change the tags of {project:scope}",
};

const variables: Sentences = {
  "POST /workspaces/*/vars": "add {variable:result} to {workspace:first}",
  "PATCH /workspaces/*/vars/*": "change {variable:rest} in {workspace:first}[, and named it {:result}]",
  "DELETE /workspaces/*/vars/*": "remove {variable:rest} from {workspace:first}",
  "POST /workspaces/*/actions/forget-secret": "ask {workspace:first} to forget a secret",
  "POST /organizations/*/varsets": "create {variable set:result}",
  "PATCH /varsets/*": "change {variable set:set}[, and named it {:result}]",
  "DELETE /varsets/*": "delete {variable set:set}",
  "POST /varsets/*/relationships/workspaces": "give {variable set:set} to {workspace:ws}",
  "DELETE /varsets/*/relationships/workspaces": "remove {variable set:set} from {workspace:ws}",
  "POST /varsets/*/relationships/projects": "give {variable set:set} to {project:prj}",
  "DELETE /varsets/*/relationships/projects": "remove {variable set:set} from {project:prj}",
  "POST /varsets/*/relationships/vars": "add {variable:result} to {variable set:set}",
  "PATCH /varsets/*/relationships/vars/*": "change {variable:last} in {variable set:setOfVariable}",
  "DELETE /varsets/*/relationships/vars/*": "remove {variable:last} from {variable set:setOfVariable}",
};

const access: Sentences = {
  "POST /organizations/*/teams": "create {team:result}",
  "PATCH /teams/*": "change {team:scope}[, and named it {:result}]",
  "DELETE /teams/*": "delete {team:scope}",
  "POST /team-workspaces": "give {team:team} [{:result} ]access to {workspace:first}",
  "PATCH /team-workspaces/*": "change the access of {team:team} to {workspace:first}[, which is now {:result}]",
  "DELETE /team-workspaces/*": "remove the access of {team:team} to {workspace:first}",
  "POST /team-projects": "give {team:team} [{:result} ]access to {project:scope}",
  "PATCH /team-projects/*": "change the access of {team:team} to {project:scope}[, which is now {:result}]",
  "DELETE /team-projects/*": "remove the access of {team:team} to {project:scope}",
  "POST /workspaces/*/relationships/remote-state-consumers": "share the state of {workspace:first} with {workspace:ws}",
  "PATCH /workspaces/*/relationships/remote-state-consumers":
    "replace the readers of the state of {workspace:first}[ by {workspace:ws}]",
  "DELETE /workspaces/*/relationships/remote-state-consumers":
    "stop sharing the state of {workspace:first} with {workspace:ws}",
  "sign-in": "sign in",
  "groups changed": "change groups at the identity provider",
};

const tokens: Sentences = {
  "POST /tokens": "issue a token for the whole server[ to {:holder}, with the role {:role}]",
  "POST /organizations/*/tokens": "issue a token for the organization[ to {:holder}, with the role {:role}]",
  "POST /workspaces/*/tokens": "issue a token for {workspace:first}[ to {:holder}, with the role {:role}]",
  "POST (/account/tokens|/users/*/authentication-tokens)": "create a copy of their token",
  "POST /app/settings/login": "authorize a command line to use a copy of their token",
  "DELETE /(tokens|authentication-tokens)/*": "revoke a token[ of {:holder}, with the role {:role}]",
  "POST /organizations/*/authentication-token": "issue the organization's token",
  "DELETE /organizations/*/authentication-token": "revoke the organization's token",
  "POST /teams/*/(authentication-token|authentication-tokens)": "issue a token for {team:scope}",
  "DELETE /teams/*/authentication-token": "revoke the token of {team:scope}",
  "server -create-token": "issue a token[ to {:holder}, with the role {:role}]",
};

const policies: Sentences = {
  "PUT /organizations/*/policies/*": "upload {policy:pathEnd}",
  "DELETE /organizations/*/policies/*": "remove {policy:pathEnd}",
};

const modules: Sentences = {
  "POST (/organizations/*/registry-modules|/organizations/*/registry-modules/vcs|/registry-modules)":
    "create {module:result}",
  [`PATCH ${module}`]: "change {module:first}",
  [`DELETE ${module}`]: "delete {module:first}",
  "DELETE /organizations/*/registry-modules/private/*/*": "delete {module:pathEnd} for all its providers",
  [`POST ${module}/versions`]: "add a version to {module:first}",
  [`DELETE ${module}/*`]: "delete {version:pathEnd} of {module:first}",
  "PUT /signed/module-uploads/*": "upload a version of {module:first}",
};

const settings: Sentences = {
  restore: "notice that its database had a restore or a failover, so entries before this one may be missing",
  "server -end-restore": "allow automatic applies again after a restore or a failover",
  "POST /organizations/*/actions/end-restore": "allow automatic applies again after a restore or a failover",
  "POST /organizations": "create {organization:scope}",
  "PATCH /organizations/*": "change the organization's settings",
  "DELETE /organizations/*": "delete {organization:pathEnd}",
  "POST /organizations/*/notification-configurations": "add {notification:result} for all workspaces",
  "POST /workspaces/*/notification-configurations": "add {notification:result} to {workspace:first}",
  "PATCH /notification-configurations/*": "change {notification:result}[ of {workspace:first}]",
  "DELETE /notification-configurations/*": "remove {notification:result}[ from {workspace:first}]",
  "POST /notification-configurations/*/actions/verify": "test {notification:result}[ of {workspace:first}]",
  "POST /organizations/*/oauth-clients": "connect {forge:result}",
  "PATCH /oauth-clients/*": "change the connection to {forge:result}",
  "narrow .+": "narrow the readable repositories of {forge:result} in an upgrade",
  "PATCH /oauth-tokens/*": "change the credentials for {forge:result}",
  "DELETE /(oauth-clients|oauth-tokens)/*": "remove the connection to {forge:result}",
  "POST /organizations/*/ssh-keys": "add {SSH key:result}",
  "PATCH /ssh-keys/*": "change {SSH key:scope}[, and named it {:result}]",
  "DELETE /ssh-keys/*": "remove {SSH key:scope}",
  "POST /organizations/*/known-hosts": "add {known host:result}",
  "DELETE /known-hosts/*": "remove {known host:scope}",
  "POST /organizations/*/agent-pools": "create {pool:result}",
  "PATCH /agent-pools/*": "change {pool:scope}[, and named it {:result}]",
  "POST /agent-pools/*/authentication-tokens": "issue a token for the workers of {pool:scope}",
  "PATCH /organizations/*/shared-workers": "change which workspaces may use the workers without a pool",
  "DELETE /agent-pools/*": "delete {pool:scope}",
};

const fetches: Sentences = { "fetch .+": "fetch {repository:rest} for {workspace:first}" };

/** By the value in the page's query. */
export const topics: ReadonlyMap<string, readonly [text: string, sentences: Sentences]> = new Map([
  ["runs", ["Runs and uploads", runs]],
  ["states", ["States and locks", states]],
  ["workspaces", ["Workspaces and projects", workspaces]],
  ["variables", ["Variables", variables]],
  ["access", ["Teams and access", access]],
  ["tokens", ["Tokens", tokens]],
  ["policies", ["Policies", policies]],
  ["modules", ["Modules", modules]],
  ["settings", ["Other settings", settings]],
  ["fetches", ["Fetched repositories", fetches]],
]);

/** A regular expression for stored requests, which JavaScript and PostgreSQL read alike. */
export function requestPattern(requests: readonly string[]): string {
  const patterns = requests.map((each) => each.replaceAll("*", "[^/]+").replace(/^[A-Z]+ /, "$&(/api/v2)?"));
  return `^(${patterns.join("|")})$`;
}

const irregularPasts: Readonly<Record<string, string>> = {
  cancel: "canceled",
  give: "gave",
  retry: "retried",
  stop: "stopped",
};

export function inPastTense(sentence: string): string {
  return sentence.replace(/^\w+/, (verb) => irregularPasts[verb] ?? `${verb.replace(/e$/, "")}ed`);
}
