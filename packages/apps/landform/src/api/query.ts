import { formatAbsResourceInstance } from "@landform/addrs";
import type { Value } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import { isJsonObject, sensitiveJson, valueJson } from "@landform/json-output";
import type { FoundResource } from "@landform/plan";
import { lacksProviders, openProject, type PlainObject, readVariables, runQuery } from "@landform/project";
import type { Call } from "./call.js";
import type { EvaluateOptions } from "./options.js";
import { runOptions, undeclaredVariables } from "./plan-and-apply.js";
import type { Runner } from "./runner.js";
import { plainAttributes } from "./stored-values.js";

/** The options of `project.query`. */
export interface QuerySettings extends EvaluateOptions {
  /** Give each found object its `code` and its `values`. */
  readonly generateConfig?: boolean | undefined;
}

export interface QueryOutcome {
  /** In the order of the `list` blocks' addresses, and then in the provider's order. */
  readonly found: readonly FoundObject[];
  readonly warnings: readonly Diagnostic[];
}

export interface FoundObject {
  /** The address of the `list` block's instance that has found it. */
  readonly list: string;
  readonly displayName: string;
  readonly identity: PlainObject;
  /** With `include_resource` or `generateConfig`. Sensitive attributes are not enumerable. */
  readonly values?: PlainObject;
  /** With `generateConfig`: a `resource` and an `import` block that bring the object under management. */
  readonly code?: string;
}

export async function query(runner: Runner, call: Call, options: QuerySettings): Promise<QueryOutcome> {
  runner.checkInputs(call);
  const given = runner.variables(call, options);
  // As on the command line, initializing does not read the query files.
  const initialized = await runner.load(call, given);
  const state = await runner.withState(call, initialized, "read", async ({ manager }) => manager.state);
  if (runner.mayInit && lacksProviders(initialized, state)) await runner.init(call, given);

  const opened = await openProject({ ...runner.projectOptions(given), queryFiles: true });
  call.sources = opened.value.lookup;
  const project = call.take(opened);
  call.check(undeclaredVariables(project, runner.settings.options, options));
  const results = call.take(
    await runQuery(project, state, {
      ...runOptions(call, project, options),
      variables: call.take(await readVariables(project, given)),
      generateConfig: options.generateConfig === true,
      secrets: call.secrets,
    }),
  );
  const found = results.flatMap((each) =>
    each.found.map((object) => foundObject(formatAbsResourceInstance(each.address), object)),
  );
  return { found, warnings: call.warnings };
}

function foundObject(list: string, { displayName, identity, state, generated }: FoundResource): FoundObject {
  return {
    list,
    displayName,
    identity: attributesOf(identity),
    ...(state && { values: attributesOf(state) }),
    ...(generated && { code: `${generated.resource}\n\n${generated.import}\n` }),
  };
}

function attributesOf(object: Value): PlainObject {
  const json = valueJson(object);
  return plainAttributes(isJsonObject(json) ? json : {}, sensitiveJson(object));
}
