import type { Adoption, AdoptRequest } from "@landform/edits/adopt";
import type { Call } from "./call.js";
import type { EvaluateOptions } from "./options.js";
import { withProject } from "./plan-and-apply.js";
import type { Runner } from "./runner.js";

/** The options of `project.adopt`. */
export interface AdoptSettings extends Omit<EvaluateOptions, "limits">, Omit<AdoptRequest, "types" | "providers"> {
  /** Provider configurations such as `aws.west`, to use in place of the default ones. */
  readonly providerConfigs?: readonly string[] | undefined;
}

export const adoptKeys = ["names", "tags", "exclude", "takeFrom", "notSecret", "providerConfigs", "write"] as const;

export async function adopt(
  runner: Runner,
  call: Call,
  types: readonly string[],
  options: AdoptSettings,
): Promise<Adoption> {
  const { names, tags, exclude, takeFrom, notSecret, providerConfigs: providers, write, parallelism } = options;
  const { memory, project: own } = runner.settings;
  if (!Array.isArray(types) || types.some((type) => typeof type !== "string"))
    call.fail("Invalid argument", 'The types to adopt must be an array of strings, such as ["aws_vpc"].');
  if (write && memory) call.fail("Invalid option", '"write" needs a project in a directory, without "files".');
  const [{ adoptTypes }, { repositoryTop }] = await Promise.all([
    import("@landform/edits/adopt"),
    import("@landform/repository"),
  ]);
  const { signal } = call;
  const roots = {
    directory: repositoryTop(own.directory),
    env: own.env ?? {},
    variables: [],
    units: { command: "output", args: [], print: (_: unknown, text: string) => own.log?.info?.(text), signal },
    project: () => ({ providers: own.providers ?? [] }),
  };
  return withProject(runner, call, options, ({ project, variables }, isReady) =>
    runner.withState(call, project, "read", async (state) => {
      if (!isReady(state.manager.state)) return undefined;
      const opened = runner.projectOptions(runner.variables(call, options));
      const root = {
        project,
        options: opened,
        state,
        variables,
        roots: memory ? undefined : roots,
        signal,
        parallelism,
      };
      return call.take(await adoptTypes(root, { types, names, tags, exclude, takeFrom, notSecret, providers, write }));
    }),
  );
}
