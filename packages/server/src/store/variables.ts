import type { Store } from "../database/database.js";
import { assignments, columns, insertion, sql } from "../database/sql.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import type { Changes } from "./workspaces.js";

export interface VariableSettings {
  /** A variable of the root module, or of the environment. */
  readonly category: "terraform" | "env";
  readonly key: string;
  readonly value: string;
  readonly description: string;
  /** The value is an expression instead of a string. */
  readonly isHcl: boolean;
  /** Only runs can read the value. */
  readonly isSensitive: boolean;
}

export interface Variable extends VariableSettings {
  readonly id: string;
}

type Row = Omit<Variable, "value"> & { readonly value: Buffer };

const selected = columns<Row>("variables", ["id", "category", "key", "value", "description", "isHcl", "isSensitive"]);

/** With the values of sensitive variables. */
export async function listVariables(store: Store, workspaceId: string): Promise<readonly Variable[]> {
  const query = sql`SELECT ${selected} FROM variables WHERE workspace_id = ${workspaceId} ORDER BY category DESC, key`;
  const open = async (row: Row): Promise<Variable> => ({
    ...row,
    value: (await store.keys.open(`variable ${row.id}`, row.value)).toString(),
  });
  return Promise.all((await store.rows<Row>(query)).map(open));
}

export async function createVariable(store: Store, workspaceId: string, settings: VariableSettings): Promise<Variable> {
  const variable = { id: newId("var"), ...settings };
  await store.rows(sql`INSERT INTO variables ${insertion({ workspaceId, ...(await rowOf(store, variable)) })}`);
  return variable;
}

export async function updateVariable(
  store: Store,
  before: Variable,
  changes: Changes<VariableSettings>,
): Promise<Variable> {
  const given = Object.fromEntries(Object.entries(changes).filter(([, value]) => value !== undefined));
  const variable = { ...before, ...given };
  if (before.isSensitive && !variable.isSensitive)
    throw new RequestError(422, `${before.key} is sensitive and stays so. Delete it, and create it again.`);
  await store.rows(sql`UPDATE variables SET ${assignments(await rowOf(store, variable))} WHERE id = ${before.id}`);
  return variable;
}

export async function deleteVariable(store: Store, { id }: Variable): Promise<void> {
  await store.rows(sql`DELETE FROM variables WHERE id = ${id}`);
}

export const variableName = /^[\p{L}_][\p{L}\p{N}_-]{0,127}$/u;

async function rowOf(store: Store, variable: Variable): Promise<Row> {
  const { id, key, category, value } = variable;
  if (!variableName.test(key))
    throw new RequestError(422, `${JSON.stringify(key)} cannot name a variable. Use letters, digits, "_" and "-".`);
  if (category === "env" && value.includes("\0"))
    throw new RequestError(422, "An environment variable cannot contain a NUL character.");
  return { ...variable, value: await store.keys.seal(`variable ${id}`, value) };
}
