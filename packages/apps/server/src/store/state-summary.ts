import { DiagnosticList } from "@landform/diagnostics";
import { readRecords } from "@landform/state";
import { z } from "zod";

/** What a workspace's row repeats of its current state, so that lists need not open states. */
export interface StateSummary {
  /** The addresses of the `check` blocks and conditions that failed. */
  readonly failedChecks: readonly string[];
  /** `ORGANIZATION/NAME` for each workspace that a data source reads. The organization is empty if it is implied. */
  readonly readWorkspaces: readonly string[];
}

/** Leaves out the items that have another form. */
function those<Item>(item: z.ZodType<Item>): z.ZodType<readonly Item[]> {
  return z
    .array(z.unknown())
    .transform((items) => items.flatMap((each) => item.safeParse(each).data ?? []))
    .catch([]);
}

const text = z.string().regex(/^[^\0]{0,500}$/);
const optionalText = text.nullish().transform((given) => given ?? "");

const tfeOutputs = z
  .object({ organization: optionalText, workspace: text })
  .transform(({ organization, workspace }) => `${organization}/${workspace}`);

const named = z.object({ name: optionalText, prefix: optionalText });
const remoteConfig = z.object({
  organization: optionalText,
  workspaces: z.union([named, z.tuple([named]).transform(([only]) => only)]),
});
const remoteState = z
  .object({ backend: z.literal("remote"), workspace: optionalText, config: z.object({ value: remoteConfig }) })
  .transform(({ workspace, config: { value } }) => {
    const { name, prefix } = value.workspaces;
    return `${value.organization}/${name || prefix + workspace}`;
  });

const readerOf = (type: string, attributes: z.ZodType<string>) =>
  z.object({ type: z.literal(type), instances: those(z.object({ attributes })) });
const reader = z.union([readerOf("tfe_outputs", tfeOutputs), readerOf("terraform_remote_state", remoteState)]);

const status = z.enum(["pass", "fail", "error", "unknown"]).catch("unknown");
const checkedObject = z
  .object({ object_addr: z.string(), status, failure_messages: those(z.string()) })
  .transform((each) => ({ address: each.object_addr, status: each.status, failureMessages: each.failure_messages }));
const checkResult = z
  .object({
    object_kind: z.enum(["resource", "output", "check", "var"]).catch("check"),
    config_addr: text,
    status,
    objects: those(checkedObject),
  })
  .transform(({ object_kind: objectKind, config_addr: configAddress, ...rest }) => ({
    objectKind,
    configAddress,
    ...rest,
  }));

const state = z.object({
  check_results: those(checkResult),
  resources: those(reader),
});

/** `document` is a parsed state file. An encrypted one has an empty summary. */
export function summarizeState(document: unknown): StateSummary {
  const { check_results: checks = [], resources = [] } = state.safeParse(document).data ?? {};
  // The check results of an earlier release may hold records, which are no checks.
  const { checkResults = [] } = readRecords({ checkResults: checks }, new DiagnosticList());
  const failed = checkResults.filter((check) => check.status === "fail" || check.status === "error");
  return {
    failedChecks: failed.map((check) => check.configAddress).slice(0, 100),
    readWorkspaces: [...new Set(resources.flatMap(({ instances }) => instances.map(({ attributes }) => attributes)))],
  };
}
