import { formatAbsResourceInstance } from "@landform/addrs";
import { type Path, plainKey } from "@landform/cty";
import { type Diagnostic, isRecord } from "@landform/diagnostics";
import { commandFor, commandOf, type Dialect } from "@landform/dialect";
import { canExistTwice } from "@landform/engine";
import { quoteText } from "@landform/hcl";
import { copyFinder } from "@landform/plan";
import { identityOf, type StoredObject, type UntrackedObject } from "@landform/state";
import type { PendingRun } from "./assess-journals.js";
import { listOperations, warning } from "./interrupted-run.js";

/** An object that an interrupted run created, and that the state lacks. */
export interface PendingObject {
  readonly address: string;
  /** Undefined if it has no ID, or that holds a secret. */
  readonly id: string | undefined;
  /** Why it cannot be adopted. */
  readonly conflict: string | undefined;
  /** False for an object such as a `random_id`, whose values only the journal has. Adopt it: an import would lose them. */
  readonly canExistTwice: boolean;
  /** Undefined with a conflict, if it cannot exist twice, and if nothing that may be shown identifies it. */
  readonly importBlock: string | undefined;
}

export function pendingObject({ record, conflict: other }: UntrackedObject): PendingObject {
  const address = formatAbsResourceInstance(record.address);
  const id = visibleId(record.object);
  const identifier = id === undefined ? identityArgument(record.object) : `id = ${literal(id)}`;
  const conflict = other && (other === address ? "the state has another object there" : `${other} has the same ID`);
  const isRemote = canExistTwice(record.provider.config.provider);
  const isImportable = isRemote && conflict === undefined && identifier !== undefined;
  const importBlock = isImportable ? `import {\n  to = ${address}\n  ${identifier}\n}` : undefined;
  return { address, id, conflict, canExistTwice: isRemote, importBlock };
}

/** Paragraphs about these objects. Each line of a block is indented, which keeps views from wrapping it. */
export function describeObjects(objects: readonly PendingObject[]): readonly string[] {
  const blocks = objects.flatMap(({ importBlock }) => importBlock?.replaceAll(/^/gm, "  ") ?? []);
  const { local = [], others = [] } = Object.groupBy(
    objects.filter(({ importBlock }) => importBlock === undefined),
    (object) => (object.canExistTwice || object.conflict !== undefined ? "others" : "local"),
  );
  const reasons = others.map(({ address, id, conflict = "it has no ID that can be shown" }) => {
    return `  - ${address}${id === undefined ? "" : ` (id ${literal(id)})`}: ${conflict}`;
  });
  const imports = `The interrupted apply created these objects, which the state lacks. Import those that still belong here; some resource types expect another form of ID:`;
  const adoptions = `The interrupted apply created these objects, whose values are only in its journal, the log of its changes. If they still belong here, add them with "state recover -adopt":`;
  return [
    ...(blocks.length === 0 ? [] : [imports, ...blocks]),
    ...(local.length === 0 ? [] : [[adoptions, ...local.map(({ address }) => `  - ${address}`)].join("\n")]),
    ...(reasons.length === 0
      ? []
      : [
          `The interrupted apply created these objects, for which no import block can be suggested:\n${reasons.join("\n")}`,
        ]),
  ];
}

/** About a journal that cannot be proved to continue the state. */
export function notAdopted({ objects, open }: PendingRun, dialect: Dialect): Diagnostic {
  // The reader of a server's log may use Terraform or OpenTofu, which lack this command.
  const command = `${commandFor(dialect.target)} state recover`;
  const advice = objects.some(({ conflict }) => conflict === undefined)
    ? "Its option -adopt adds the objects to the state, and -discard ends this warning."
    : "Once you have dealt with these objects, its option -discard ends this warning.";
  const parts = [
    "An earlier apply stopped before it could save the state, and the state may have been changed since. Somebody may have deleted that apply's objects or moved them elsewhere, so nothing has been added to the state.",
    ...describeObjects(objects.map(pendingObject)),
    ...(open.length === 0 ? [] : [`These objects may have been created:\n${listOperations(open)}`]),
    `"${command}" shows this list again. ${advice}`,
  ];
  const created = objects.map(({ record: { address }, conflict }) => {
    return { kind: "begin", address, action: conflict === undefined ? "create" : "replace" } as const;
  });
  return warning(parts.join("\n\n"), [...created, ...open]);
}

/** For a pending journal in the backend that a migration would leave. */
export function notMigrated(workspace: string, dialect: Dialect): Diagnostic {
  const detail = `The workspace "${workspace}" has objects of an interrupted run that wait for a decision. Their journal would stay in the previous backend, so nothing was migrated.\n\nRestore the previous backend configuration, run "${commandOf(dialect)} state recover" in that workspace with -adopt or -discard, and migrate again. If both configurations name the same state, use -reconfigure instead.`;
  return { severity: "error", summary: "Cannot migrate a state with a pending journal", detail };
}

function visibleId(object: StoredObject): string | undefined {
  const isSensitive = secretPaths(object).some(([step]) => step === undefined || plainKey(step) === "id");
  const id: unknown = JSON.parse(identityOf(object));
  if (isSensitive || (typeof id !== "string" && typeof id !== "number")) return undefined;
  // A journal has no schema, which would tell a name from a credential.
  const isCopy = copyFinder([{ secrets: sensitiveTexts(object), derived: [] }]);
  return isCopy(String(id)) ? undefined : String(id);
}

function secretPaths({ sensitivePaths, concealed = [] }: StoredObject): readonly Path[] {
  return [...sensitivePaths, ...concealed.map(({ path }) => path)];
}

/** The texts at each marked place. A path skips the `value` in which an attribute of any type is stored. */
function sensitiveTexts(object: StoredObject): readonly (readonly string[])[] {
  const memberOf = (value: unknown, key: string | number | undefined): unknown => {
    if (Array.isArray(value)) return typeof key === "number" ? value[key] : value;
    return isRecord(value) ? (value[String(key)] ?? memberOf(value.value, key)) : value;
  };
  const textsIn = (value: unknown): readonly string[] => {
    if (typeof value === "string" || typeof value === "number") return [String(value)];
    return isRecord(value) || Array.isArray(value) ? Object.values(value).flatMap(textsIn) : [];
  };
  const attributes: unknown = JSON.parse(object.attributesJson ?? "{}");
  return secretPaths(object).map((path) => textsIn(path.map(plainKey).reduce(memberOf, attributes)));
}

/** An identity repeats attributes without their marks, so it is shown only for an object without secrets. */
function identityArgument(object: StoredObject): string | undefined {
  const identity: unknown = JSON.parse(object.identityJson ?? "null");
  if (!isRecord(identity) || secretPaths(object).length > 0) return undefined;
  const members = Object.entries(identity).map(
    ([name, value]) => `${literal(name)} = ${JSON.stringify(value).replaceAll(/([$%])\{/g, "$1$1{")}`,
  );
  return `identity = { ${members.join(", ")} }`;
}

function literal(text: string): string {
  return `"${quoteText(text)}"`;
}
