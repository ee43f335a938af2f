import { z } from "zod";

const violation = z
  .object({ table: z.string().default(""), detail: z.string().default("") })
  .catch({ table: "", detail: "" });

/** PostgreSQL translates the words around the key, as in `Key (organization, name)=(acme, shop) already exists.` */
const keyPattern = /\((?<columns>.*?)\)=\((?<values>.*)\)/s;

/** The columns of the key that exists already, and their values. */
interface Key {
  readonly columns: string;
  readonly values: readonly string[];
}

const named =
  (noun: string) =>
  ({ values: [, ...name] }: Key): string =>
    `The organization already has a ${noun} named "${name.join(", ")}". Choose another name.`;

/** By table. Only the last value of a key can contain a comma. */
const sentences = new Map<string, (key: Key) => string>(
  Object.entries({
    organizations: ({ values }) => `An organization named "${values[0]}" already exists. Choose another name.`,
    projects: named("project"),
    workspaces: named("workspace"),
    teams: named("team"),
    variable_sets: named("variable set"),
    worker_pools: named("pool"),
    variables: ({ columns, values: [, category, ...key] }) =>
      `The ${columns.startsWith("set_id") ? "variable set" : "workspace"} already has the ${category === "env" ? "environment " : ""}variable "${key.join(", ")}". Change that one instead.`,
    team_access: ({ columns }) =>
      `The team already has access to this ${columns.startsWith("project_id") ? "project" : "workspace"}. Change that access instead.`,
    run_triggers: () => "The workspace already has a run trigger for that source.",
    registry_modules: ({ values: [, name, provider] }) =>
      `The organization already has the module "${name}/${provider}". Add a version to it, or choose another name.`,
    module_versions: ({ values: [, version] }) =>
      `The module already has the version ${version}. Publish another version, or delete that one first.`,
  }),
);

/** The refusal for a unique violation of the database. It names the object that exists. */
export function describeDuplicate(error: unknown): string {
  const { table, detail } = violation.parse(error);
  const { columns, values } = keyPattern.exec(detail)?.groups ?? {};
  const sentence = sentences.get(table);
  // A request that checks for the object first can still lose a race.
  if (sentence === undefined || columns === undefined || values === undefined)
    return "Another request has just created the same object. Check the result, and try again.";
  return sentence({ columns, values: values.split(", ") });
}
