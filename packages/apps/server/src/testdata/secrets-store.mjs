import { encodeRecord } from "@landform/plan/marks";
import { marksWith } from "../../../../../tests/support/marks-notation.js";
import { buildQueries } from "../database/queries.js";

/** Nothing is encrypted, and the content `damaged` does not open. */
const keys = {
  seal: async (_, data) => Buffer.from(data),
  async open(place, sealed) {
    if (String(sealed) === "damaged") throw new Error(`${place} is damaged`);
    return Buffer.from(sealed);
  },
};

/**
 * A store without PostgreSQL, for the rules about a workspace's secrets. A `select` compares only the columns that its
 * outermost conditions test for equality. It writes only known secrets and side objects.
 */
export function secretsStore(given) {
  const tables = { knownSecrets: [], journalEntries: [], ...given };
  const query = buildQueries(async (text, values) => {
    if (text.startsWith("select")) return { rows: select(tables, text, values) };
    if (text.includes('"journal_entries"')) {
      const [workspaceId, name, content] = values;
      tables.journalEntries = [{ workspaceId, name, content }];
    } else writeSecrets(tables.knownSecrets, text, values);
    return { rows: [] };
  });
  /** Each as its workspace, its origin, its text, and the run or the version that it is linked to. */
  const secrets = () =>
    tables.knownSecrets.map(({ workspaceId, value, runId, holdingStateId }) => {
      const { origin, text } = JSON.parse(value);
      return [workspaceId, origin, text, runId, holdingStateId].filter(Boolean).join(" ");
    });
  return { keys, query, tables, secrets };
}

function select(tables, text, values) {
  // A workspace's `setIds` are the variable sets that it uses.
  if (text.includes('"sets"."id"')) return tables.workspaces.filter(({ setIds }) => setIds?.includes(values[0]));
  let outer = text.replace(/any\((\$\d+)\)/g, "$1");
  while (outer.includes("(")) outer = outer.replace(/\([^()]*\)/g, "");
  const [, table, conditions] = / from "(\w+)"(.*)/s.exec(outer);
  const tests = [...conditions.matchAll(/"(\w+)" = \$(\d+)/g)];
  const isReadable = (row) => !text.includes('"shares_state" =') || row.sharesState;
  return (tables[camelCase(table)] ?? [])
    .filter((row) => tests.every(([, name, index]) => [values[index - 1]].flat().includes(row[camelCase(name)])))
    .filter(isReadable);
}

function writeSecrets(rows, text, values) {
  const [, column] = /"(run_id|holding_state_id)"/.exec(text) ?? [];
  const linkTo = (id) => column && { [camelCase(column)]: id };
  if (text.startsWith("update"))
    for (const row of rows) if (values.at(-1).includes(row.id)) Object.assign(row, linkTo(values[0]));
  for (const [index, value] of values.entries()) {
    const [id, workspaceId] = values.slice(index - 2);
    const row = { id, workspaceId, value, runId: null, holdingStateId: null, searchedStateId: null };
    if (Buffer.isBuffer(value)) rows.push({ ...row, ...linkTo(values[index + 1]) });
  }
}

function camelCase(name) {
  return name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
}

export function workspaceRow(id, columns = {}) {
  const usual = { organization: "org", projectId: "project", stateVersionId: null, latestRunId: null };
  return { id, name: id, codeReads: [], sharesState: true, ...usual, ...columns };
}

/** A sensitive input of the workspace `app`. */
export function variableRow(value, columns = {}) {
  const usual = { workspaceId: "app", setId: null, category: "terraform", isSensitive: true, isHcl: false };
  return { id: value, key: value, value, ...usual, ...columns };
}

/** A version whose state has these values as sensitive outputs. */
export function versionRow(id, workspaceId, values, columns = {}) {
  const outputs = values.map((value, index) => [`o${index}`, { value, type: "string", sensitive: true }]);
  const content = JSON.stringify({ outputs: Object.fromEntries(outputs) });
  return { id, workspaceId, content, lineage: "l", serial: 1, size: 1, secretSpans: [], ...columns };
}

/** The record of marks of the workspace `app`. */
export function recordRow(version, marks = {}, spans = []) {
  return { workspaceId: "app", name: "marks", content: encodeRecord({ latest: marksWith(marks), version, spans }) };
}
