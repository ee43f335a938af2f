// The rows of the table of secrets: for each command, its command lines, or the reason why it has none.
import type { KindName } from "./secret-kinds.js";

export interface Row {
  /** Runs in "app", or with -all above it. HOLDER stands for the resource with the secret, and INSTANCE for its instance. */
  readonly line: string;
  readonly input?: string;
  /** The secrets that it may print on purpose, outside read-only mode. Read-only mode may refuse it instead. */
  readonly reveals?: true | readonly KindName[];
  /** Read-only mode refuses it, whatever the state holds. */
  readonly isRefused?: true;
  /** Further kinds for which read-only mode may refuse it. */
  readonly mayBeRefused?: readonly KindName[];
  /** It must print the plain value. */
  readonly showsPlain?: true;
  /** It lists the outputs, and fails if it has hidden one that is not declared sensitive. */
  readonly listsOutputs?: true;
  readonly exitCode?: number;
  /** It needs a `terragrunt.hcl`. */
  readonly needsUnit?: true;
  /** It needs the output "secret". */
  readonly needsOutput?: true;
}

const keys: readonly KindName[] = ["a key", "a key in waves", "a removed key", "an unread root's key"];

const hides = (line: string, more: Partial<Row> = {}): Row => ({ line, ...more });
const view = (line: string, more: Partial<Row> = {}): Row => ({ line, showsPlain: true, ...more });
const forPrograms = (line: string, more: Partial<Row> = {}): Row => ({ line, reveals: true, ...more });
const writes = (line: string, more: Partial<Row> = {}): Row => ({ line, isRefused: true, ...more });
const onRequest = (line: string): Row => ({ line: `${line} -show-sensitive`, reveals: true, isRefused: true });

const inUnit = { needsUnit: true } as const;

const readsNoValues = "It reads no state, plan or variable.";
const needsForge = "It needs a forge. Its comments and pages are the views -markdown and -html of show.";
const needsServer = "It needs a server. See tests/e2e/server.";
const needsStack = "It needs a stack file. See tests/e2e/terragrunt/read-only-secrets.test.ts.";
const needsRegistry = "It needs a registry, and reads no state or plan.";

export const commandRows: Readonly<Record<string, readonly Row[] | string>> = {
  adopt: "It needs a cloud to list, whose values have no marks.",
  apply: [
    writes("apply -auto-approve", { showsPlain: true }),
    writes("apply -auto-approve -summary"),
    writes("apply -auto-approve -target=terraform_data.plain"),
    writes("apply tfplan", { showsPlain: true }),
    writes("apply -auto-approve -json", { reveals: true }),
    writes("apply -all -auto-approve", { showsPlain: true }),
    writes("apply -all all.tfplan"),
  ],
  "backend bootstrap": readsNoValues,
  "backend migrate": "It needs a second place for the state, and prints only the names of directories.",
  "ci apply": needsForge,
  "ci drift": needsForge,
  "ci plan": needsForge,
  "ci replan": needsForge,
  compare: "It needs Terraform or OpenTofu.",
  console: [
    hides("console", { input: "HOLDER", reveals: keys }),
    hides("console -plan", { input: "HOLDER", reveals: keys }),
    view("console", { input: "terraform_data.plain.output", mayBeRefused: keys }),
  ],
  destroy: [writes("destroy -auto-approve", { showsPlain: true })],
  drift: [hides("drift"), hides("drift -json")],
  find: [hides("find -json -dependencies", inUnit)],
  fmt: [hides("fmt -diff")],
  "force-unlock": readsNoValues,
  get: [hides("get")],
  graph: [hides("graph"), hides("graph -plan=tfplan"), hides("graph -all")],
  "hcl validate": [hides("hcl validate", inUnit)],
  import: [writes("import terraform_data.imported some-id")],
  init: [hides("init")],
  lint: [hides("lint", { exitCode: 2 }), hides("lint -all", { exitCode: 2 })],
  list: [hides("list", inUnit)],
  login: readsNoValues,
  logout: readsNoValues,
  lsp: "It needs an editor. See packages/apps/language-server.",
  "metadata functions": readsNoValues,
  migrate: needsServer,
  modules: [hides("modules -json"), hides("modules -all")],
  "modules lock": needsRegistry,
  moves: [hides("moves"), hides("moves -all"), hides("moves -json", { reveals: keys })],
  new: readsNoValues,
  output: [
    view("output", { listsOutputs: true }),
    view("output -all"),
    view("output -all -root=app"),
    view("output plain"),
    view("output -raw plain"),
    view("output -json plain"),
    forPrograms("output secret", { needsOutput: true }),
    forPrograms("output -raw secret", { needsOutput: true }),
    forPrograms("output -json"),
    forPrograms("output -all -json"),
    onRequest("output"),
  ],
  plan: [
    view("plan"),
    view("plan -destroy"),
    hides("plan -refresh-only"),
    hides("plan -summary"),
    view("plan -explain"),
    hides("plan -json", { reveals: keys }),
    view("plan -all"),
    forPrograms("plan -all -json"),
    onRequest("plan"),
  ],
  providers: [hides("providers"), hides("providers -all")],
  "providers docs": readsNoValues,
  "providers lock": needsRegistry,
  "providers mirror": needsRegistry,
  "providers new": readsNoValues,
  "providers pack": readsNoValues,
  "providers schema": [hides("providers schema -json")],
  "providers test": readsNoValues,
  push: readsNoValues,
  query: "It needs a cloud to list, whose values have no marks.",
  refresh: [writes("refresh", { showsPlain: true })],
  render: [hides("render", inUnit), forPrograms("render -json", inUnit)],
  server: needsServer,
  show: [
    view("show"),
    view("show terraform.tfstate"),
    view("show tfplan"),
    hides("show -summary tfplan"),
    view("show -markdown tfplan"),
    view("show -html tfplan"),
    view("show -all all.tfplan"),
    view("show -all -markdown all.tfplan"),
    view("show -all -html all.tfplan"),
    forPrograms("show -json"),
    forPrograms("show -json terraform.tfstate"),
    forPrograms("show -json tfplan"),
    forPrograms("show -all -json all.tfplan"),
    onRequest("show"),
  ],
  "stack clean": needsStack,
  "stack generate": needsStack,
  "stack output": needsStack,
  "state diff": [view("state diff"), view("state diff -json"), hides("state diff terraform.tfstate")],
  "state history": [
    hides("state history"),
    hides("state history -json"),
    hides("state history -all HOLDER"),
    hides("state history HOLDER"),
    hides("state history -json HOLDER"),
    hides("state history output.secret", { needsOutput: true }),
    view("state history terraform_data.plain"),
  ],
  "state locks": readsNoValues,
  "state identities": [hides("state identities -json", { reveals: keys })],
  "state list": [hides("state list", { reveals: keys }), hides("state list -all", { reveals: keys })],
  "state mv": [
    hides("state mv -dry-run HOLDER HOLDER_2", { reveals: keys }),
    writes("state mv HOLDER HOLDER_2", { reveals: keys }),
  ],
  "state pull": [forPrograms("state pull")],
  "state push": [writes("state push terraform.tfstate")],
  "state recover": [hides("state recover")],
  "state replace-provider": [writes("state replace-provider -auto-approve terraform.io/builtin/terraform acme/other")],
  "state rm": [hides("state rm -dry-run HOLDER", { reveals: keys }), writes("state rm HOLDER", { reveals: keys })],
  "state show": [hides("state show INSTANCE"), view("state show terraform_data.plain")],
  synth: "It needs a TypeScript program, and writes its constants on purpose.",
  taint: [writes("taint INSTANCE")],
  test: [
    view("test -verbose -filter=plan.tftest.hcl"),
    view("test -verbose -filter=apply.tftest.hcl", { mayBeRefused: ["a schema's"] }),
    forPrograms("test -verbose -json -filter=plan.tftest.hcl"),
  ],
  types: readsNoValues,
  untaint: [writes("untaint -allow-missing terraform_data.missing")],
  upgrade: "It needs a registry. Its report is a view of a plan.",
  uses: [hides("uses terraform_data.plain"), hides("uses -json terraform_data.plain")],
  validate: [hides("validate")],
  version: readsNoValues,
  why: [
    hides("why HOLDER"),
    hides("why -json HOLDER"),
    hides("why HOLDER tfplan"),
    hides("why -json HOLDER tfplan"),
    hides("why output.secret", { needsOutput: true }),
    hides("why output.secret tfplan", { needsOutput: true }),
  ],
  worker: needsServer,
  "worker-job": needsServer,
  "workspace delete": [writes("workspace delete -force copy")],
  "workspace list": [hides("workspace list")],
  "workspace new": [writes("workspace new -state=terraform.tfstate other")],
  "workspace select": [hides("workspace select default")],
  "workspace show": [hides("workspace show")],
};
