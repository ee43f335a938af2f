import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { StateStore } from "@landform/state";
import { type Backend, type BackendContext, type CreatedBackend, defaultWorkspace } from "../backend.js";
import { makeWorkspace } from "../make-workspace.js";
import { emptyBackend } from "../read-only-backend.js";
import { problem, sideObjectsRemain } from "../remote-problems.js";
import { type ConnectionConfig, connectionSettings } from "./connection-settings.js";
import { PgConnection, type PgResult, quotedName } from "./pg-connection.js";
import {
  insufficientPrivilege,
  isDuplicate,
  isPgProblem,
  type PgProblem,
  problemOf,
  undefinedTable,
} from "./pg-problem.js";
import { checkedDelete, PgSideObjects } from "./pg-side-objects.js";
import { PgStateStore } from "./pg-state-store.js";
import { type SideTable, shareSideTable } from "./share-side-table.js";

export interface PgSettings {
  /** A URL or a keyword string. The environment supplies what it omits. */
  readonly connection: string;
  readonly schema: string;
  readonly table: string;
  readonly index: string;
  /** What to create if it does not exist. */
  readonly makes: { readonly schema: boolean; readonly table: boolean; readonly index: boolean };
}

export async function createPgBackend(settings: PgSettings, context: BackendContext): Promise<CreatedBackend> {
  let configs: readonly ConnectionConfig[];
  try {
    configs = connectionSettings(settings.connection, context.env);
  } catch (error) {
    return { value: undefined, diagnostics: [problem(problemOf(error).message)] };
  }
  const connection = new PgConnection(configs);
  const failure = await prepare(connection, settings, context);
  // A reader needs no privilege to create anything. If it may not read either, its read fails.
  const isDeniedReader = context.readOnly === true && failure?.code === insufficientPrivilege && connection.isOpen;
  if (failure !== undefined && !isDeniedReader) return { value: undefined, diagnostics: [problem(failure.message)] };
  if (context.readOnly && settings.makes.table && (await lacksTable(connection, settings)))
    return { value: emptyBackend, diagnostics: [] };
  return { value: new PgBackend(connection, configs, settings, context), diagnostics: [] };
}

async function lacksTable(connection: PgConnection, { schema, table }: PgSettings): Promise<boolean> {
  const found = await connection.query(`SELECT 1 FROM ${quotedName(schema)}.${quotedName(table)} WHERE false`);
  return isPgProblem(found) && found.code === undefinedTable;
}

/** Connect, share the side table, and create the schema, table and index. */
async function prepare(
  connection: PgConnection,
  settings: PgSettings,
  context: BackendContext,
): Promise<PgProblem | undefined> {
  const schema = quotedName(settings.schema);
  const table = `${schema}.${quotedName(settings.table)}`;
  const makes = context.readOnly ? { schema: false, table: false, index: false } : settings.makes;
  if (makes.schema) {
    // `IF NOT EXISTS` needs the privilege to create schemas even if this one exists.
    const found = await connection.query("SELECT 1 FROM information_schema.schemata WHERE schema_name = $1", [
      settings.schema,
    ]);
    if (isPgProblem(found)) return found;
    const made = found.length > 0 ? found : await create(connection, `CREATE SCHEMA IF NOT EXISTS ${schema}`);
    if (isPgProblem(made)) return made;
  }
  const shared = await connection.query(context.readOnly ? "SELECT 1" : shareSideTable(sideTableOf(settings, context)));
  // Sharing can fail, as on a standby. The logins that it leaves out report that themselves.
  if (isPgProblem(shared) && !connection.isOpen) return shared;
  const statements = [
    ...(makes.table ? [makeNumbers, makeTable(table)] : []),
    ...(makes.index ? [`CREATE UNIQUE INDEX IF NOT EXISTS ${quotedName(settings.index)} ON ${table} (name)`] : []),
  ];
  for (const statement of statements) {
    const made = await create(connection, statement);
    if (isPgProblem(made)) return made;
  }
  return undefined;
}

/** `IF NOT EXISTS` fails if another session creates the object at the same moment. That session has then committed. */
async function create(connection: PgConnection, statement: string): Promise<PgResult> {
  const first = await connection.query(statement);
  return isPgProblem(first) && isDuplicate(first) ? connection.query(statement) : first;
}

/** Advisory lock keys are global to the database, so all state tables share one sequence. */
const makeNumbers = "CREATE SEQUENCE IF NOT EXISTS public.global_states_id_seq AS bigint";

function makeTable(table: string): string {
  return `CREATE TABLE IF NOT EXISTS ${table} (
    id bigint NOT NULL DEFAULT nextval('public.global_states_id_seq') PRIMARY KEY,
    name text UNIQUE,
    data text
  )`;
}

class PgBackend implements Backend {
  readonly hasWorkspaces = true;
  readonly #connection: PgConnection;
  readonly #configs: readonly ConnectionConfig[];
  readonly #settings: PgSettings;
  readonly #context: BackendContext;

  constructor(
    connection: PgConnection,
    configs: readonly ConnectionConfig[],
    settings: PgSettings,
    context: BackendContext,
  ) {
    this.#connection = connection;
    this.#configs = configs;
    this.#settings = settings;
    this.#context = context;
  }

  async workspaces(): Promise<WithDiagnostics<readonly string[]>> {
    const rows = await this.#connection.query(`SELECT name FROM ${this.#table} WHERE name != 'default' ORDER BY name`);
    if (isPgProblem(rows)) return { value: [defaultWorkspace], diagnostics: [problem(rows.message)] };
    return { value: [defaultWorkspace, ...rows.map(({ name }) => String(name))], diagnostics: [] };
  }

  async open(workspace: string): Promise<WithDiagnostics<StateStore | undefined>> {
    const target = {
      table: this.#table,
      workspace,
      creationKey: creationKey(this.#settings, this.#context),
      application: this.#configs[0]?.parameters.application_name ?? "landform",
    };
    const store = new PgStateStore(new PgConnection(this.#configs, this.#context.patience), target, this.#sideTable);
    if (workspace === defaultWorkspace) return { value: store, diagnostics: [] };
    const { value: names, diagnostics } = await this.workspaces();
    if (diagnostics.length > 0) return { value: undefined, diagnostics };
    if (names.includes(workspace)) return { value: store, diagnostics: [] };
    return makeWorkspace(store, this.#context);
  }

  async deleteWorkspace(workspace: string): Promise<readonly Diagnostic[]> {
    if (workspace === defaultWorkspace || workspace === "") return [problem("can't delete default state")];
    // Side objects go first, because policies may look up the state's row. A state that must stay still needs them.
    const allowed = await this.#connection.query(`EXPLAIN DELETE FROM ${this.#table}`);
    if (isPgProblem(allowed)) return [problem(allowed.message)];
    const cleared = await new PgSideObjects(this.#connection, this.#sideTable, workspace).deleteAll();
    if (cleared.kind === "failed") return [problem(cleared.message)];
    const kept = await this.#connection.query(checkedDelete(`FROM ${this.#table} WHERE name = $1`), [workspace]);
    if (isPgProblem(kept)) return [problem(kept.message)];
    return kept.length > 0
      ? [problem(`row-level security forbids deleting from ${this.#table}`)]
      : sideObjectsRemain(cleared);
  }

  get #sideTable(): SideTable {
    return sideTableOf(this.#settings, this.#context);
  }

  get #table(): string {
    return `${quotedName(this.#settings.schema)}.${quotedName(this.#settings.table)}`;
  }
}

function sideTableOf({ schema, table, makes }: PgSettings, { onNotice }: BackendContext): SideTable {
  const inSchema = (name: string) => `${quotedName(schema)}.${quotedName(name)}`;
  return {
    name: inSchema(`landform_${table}`),
    stateTable: inSchema(table),
    mayCreate: makes.table,
    onCreated: (summary) => onNotice?.({ severity: "warning", summary, detail: "", extra: { kind: "information" } }),
  };
}

/** OpenTofu 1.10 and later have one for each table; the two tools must not take turns with one table at the same time. */
export function creationKey({ schema, table }: PgSettings, { dialect }: BackendContext): string {
  return hasFeature(dialect, "pgCreationLockPerTable") ? String(-fnv32(`${schema}\0${table}`)) : "-1";
}

/** The hash function FNV-1 of 32 bits. */
function fnv32(text: string): number {
  return Buffer.from(text).reduce((hash, byte) => (Math.imul(hash, 0x01000193) ^ byte) >>> 0, 0x811c9dc5);
}
