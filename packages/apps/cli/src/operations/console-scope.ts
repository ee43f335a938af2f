import { dynamicUnknown } from "@landform/cty";
import type { FunctionTable, Scope } from "@landform/hcl";
import {
  concealedState,
  findReceivedSecrets,
  type Project,
  SchemaCatalog,
  type StateSession,
  withRecordedMarks,
} from "@landform/project";
import type { State } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import { refusesSecret } from "../views/refuse-secret.js";
import type { ViewContext } from "../views/view-context.js";

/** The state that expressions see, with its recorded marks. In read-only mode, it is concealed wherever `show` hides a value. */
export async function storedState(project: Project, { manager: { state } }: StateSession): Promise<State> {
  if (!isReadOnlyMode(project.env)) return withRecordedMarks(state, project);
  await findReceivedSecrets(project, state);
  return concealedState(state, project, await SchemaCatalog.forState(project, state));
}

/** A key carries no mark, so an expression could print it in any form. Returns true, after an error, if read-only mode forbids that. */
export function refusesKeys(
  context: ViewContext,
  { root, otherStates }: Project,
  { manager }: StateSession,
  { isPlanned = false } = {},
): boolean {
  const findSecret = (): string | undefined =>
    otherStates?.marks?.mayHaveSecretKeys(root, manager.state, isPlanned) ? "the key of an instance" : undefined;
  return refusesSecret(context, findSecret, 'The console cannot hide it. Use "show" or "plan", which do.');
}

/** `scope` in which no function removes a mark. The configuration's own calls are not affected. */
export function keepingMarks(scope: Scope): Scope {
  const { functions: table, parent } = scope;
  const functions: FunctionTable | undefined = table && {
    ...table,
    get(name, dialect) {
      const found = table.get(name, dialect);
      if (found === undefined) return undefined;
      if (/^(?:core::)?nonsensitive$/.test(name)) return { ...found, call: (args) => args[0] ?? dynamicUnknown };
      // A template can call `nonsensitive` too. Without `allowMarked`, the marks of its variables go to its result.
      if (!/^(?:core::)?templatestring$/.test(name)) return found;
      return { ...found, parameters: found.parameters.map((each) => ({ ...each, allowMarked: false })) };
    },
  };
  return { ...scope, ...(functions && { functions }), ...(parent && { parent: keepingMarks(parent) }) };
}
