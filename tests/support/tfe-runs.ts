import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import tar from "tar-stream";
import {
  found,
  notFound,
  one,
  type Reply,
  type Request,
  refusal,
  signature,
  type TfeServer,
  workspaceResource,
} from "./tfe-server.js";

type Attributes = Readonly<Record<string, unknown>>;

/** What the next runs do. Nothing is really planned or applied. */
export interface RunScript {
  planLog: string;
  applyLog: string;
  hasChanges: boolean;
  /** A run stays in this status until the test changes it. */
  stopsAt?: "pending" | "plan_queued" | "planning" | "applying";
  failsIn?: "plan" | "apply";
  /** The document of `json-output-redacted`. */
  redactedPlan?: string;
  waitingFor?: Attributes;
  costEstimate?: Attributes;
  policyCheck?: "passed" | "soft_failed" | "hard_failed";
  taskStage?: { readonly stage: "pre_plan" | "post_plan" | "pre_apply"; readonly status: string };
}

export interface Run {
  readonly id: string;
  readonly workspace: string;
  /** As sent by the client. */
  readonly attributes: Attributes;
  readonly configuration: Configuration;
  readonly script: RunScript;
  status: string;
  hasPlanned: boolean;
  hasApplied: boolean;
  isOverridden: boolean;
}

interface Configuration {
  readonly attributes: Attributes;
  archive?: Buffer;
}

/** The real clients drop the first three lines of an apply's log. */
export const banner = "Terraform v1.11.4\non linux_amd64\nInitializing plugins and modules...\n";
/** Small, so that lines and characters are split. */
const logChunkBytes = 61;

/** Adds scripted runs to a `TfeServer`. Terraform and OpenTofu complete runs against it. */
export class TfeRuns {
  readonly runs: Run[] = [];
  /** Each request with its query, and the attributes that it sent. */
  readonly calls: { readonly line: string; readonly attributes: Attributes | undefined }[] = [];
  readonly script: RunScript = {
    planLog: `${banner}Plan: 1 to add, 0 to change, 0 to destroy.\n`,
    applyLog: `${banner}Apply complete! Resources: 1 added, 0 changed, 0 destroyed.\n`,
    hasChanges: true,
  };
  readonly #configurations: Configuration[] = [];
  readonly #server: TfeServer;

  constructor(server: TfeServer) {
    this.#server = server;
    server.extension = (line, request) => {
      const query = line.includes("/logs/") ? "" : decodeURIComponent(String(request.query));
      this.calls.push({ line: query === "" ? line : `${line}?${query}`, attributes: one(request).attributes });
      return this.#route(line, request);
    };
  }

  /** The entries of the last upload: a file's content, `-> TARGET` for a link, and nothing for a directory. */
  async uploaded(): Promise<Record<string, string>> {
    const entries: Record<string, string> = {};
    const extract = tar.extract();
    extract.end(gunzipSync(this.#configurations.at(-1)?.archive ?? ""));
    for await (const entry of extract) {
      const content = String(await buffer(entry));
      entries[entry.header.name] = entry.header.type === "symlink" ? `-> ${entry.header.linkname}` : content;
    }
    return entries;
  }

  /** What a person does in a browser, or a client through the API. */
  act(run: Run, action: string): Reply {
    const { "is-confirmable": apply, "is-discardable": discard, "is-cancelable": cancel } = actionsOf(run);
    if (action === "apply" && apply) startApply(run);
    else if (action === "discard" && discard) run.status = "discarded";
    else if (action === "cancel" && cancel) run.status = "canceled";
    else if (action === "override") {
      run.isOverridden = true;
      this.#afterChecks(run);
    } else return refusal(409, "transition not allowed");
    return { status: 202 };
  }

  #route(line: string, request: Request): Reply | undefined {
    if (line === "POST /runs") return this.#createRun(request);
    if (/^POST .*\/configuration-versions$/.test(line))
      return this.#describeConfiguration(this.#configurations.push({ attributes: one(request).attributes ?? {} }) - 1);
    if (/^GET \/workspaces\/[^/]+\/runs$/.test(line)) return found(this.runs.toReversed().map(runResource));
    if (line === "GET /organizations/acme/runs/queue") return found(this.runs.map(runResource));
    if (line === "GET /organizations/acme/capacity")
      return found({ type: "organization-capacity", id: "acme", attributes: { pending: 3, running: 1 } });
    const [, method, kind, index, rest = ""] = /^(\w+) \/([a-z-]+)\/[a-z]+-(\d+)(.*)$/.exec(line) ?? [];
    if (kind === "configuration-versions") return this.#describeConfiguration(Number(index));
    const configuration = kind === "uploads" ? this.#configurations[Number(index)] : undefined;
    if (configuration !== undefined) {
      configuration.archive = request.bytes;
      return { status: 200 };
    }
    const run = this.runs[Number(index)];
    if (run === undefined || kind === "state-versions") return undefined;
    if (method === "POST") {
      const reply = this.act(run, rest.replace("/actions/", ""));
      return kind === "runs" ? reply : this.#read(run, kind ?? "", request);
    }
    return this.#read(run, `${kind}${rest.replace(`/${signature}`, "")}`, request);
  }

  #read(run: Run, route: string, { query }: Request): Reply | undefined {
    const { script } = run;
    switch (route) {
      case "runs": {
        const workspace = this.#server.workspaces.get(run.workspace);
        const included = [
          this.#phase(run, "plan"),
          workspace && workspaceResource(workspace),
          script.taskStage && stageResource(run),
        ];
        return {
          status: 200,
          body: { data: runResource(run), ...(query.has("include") && { included: included.filter(Boolean) }) },
        };
      }
      case "runs/run-events":
        return found([]);
      case "plans":
        return found(this.#phase(run, "plan"));
      case "applies":
        return found(this.#phase(run, "apply"));
      case "plans/json-output":
        return { status: 200, body: '{"format_version":"1.2"}' };
      case "plans/json-output-redacted":
        return script.redactedPlan === undefined ? notFound : { status: 200, body: script.redactedPlan };
      case "logs/plan":
      case "logs/apply":
        return logChunk(run, route === "logs/plan" ? "plan" : "apply", Number(query.get("offset")));
      case "cost-estimates":
        return found({ ...reference(run, "cost-estimates"), attributes: script.costEstimate });
      case "policy-checks": {
        const status = run.isOverridden ? "overridden" : script.policyCheck;
        const attributes = {
          status,
          scope: "organization",
          actions: { "is-overridable": true },
          permissions: { "can-override": true },
        };
        return found({ ...reference(run, "policy-checks"), attributes });
      }
      case "policy-checks/output":
        return { status: 200, body: `Sentinel Result: ${script.policyCheck === "passed"}\n` };
      case "task-stages":
        return { status: 200, body: { data: stageResource(run), included: [taskResult(run)] } };
      case "policy-evaluations/policy-set-outcomes": {
        const outcomes = [
          { policy_name: "tags", status: "failed", enforcement_level: "advisory", description: "Add tags" },
        ];
        return found([
          { ...reference(run, "policy-set-outcomes"), attributes: { "policy-set-name": "base", outcomes } },
        ]);
      }
      default:
        return undefined;
    }
  }

  #describeConfiguration(index: number): Reply {
    const status = this.#configurations[index]?.archive === undefined ? "pending" : "uploaded";
    const attributes = { status, "upload-url": `https://${this.#server.host}/uploads/cv-${index}/${signature}` };
    return found({ type: "configuration-versions", id: `cv-${index}`, attributes });
  }

  #createRun(request: Request): Reply {
    const { attributes = {}, relationships = {} } = one(request);
    const idOf = (name: string) => [relationships[name]?.data].flat()[0]?.id?.replace(/^\w+-/, "") ?? "";
    const configuration = this.#configurations[Number(idOf("configuration-version"))];
    if (configuration?.archive === undefined) return refusal(422, "the configuration has not been uploaded");
    const script = { ...this.script };
    const progress = { status: script.stopsAt ?? "", hasPlanned: false, hasApplied: false, isOverridden: false };
    const run = {
      id: `run-${this.runs.length}`,
      workspace: idOf("workspace"),
      attributes,
      configuration,
      script,
      ...progress,
    };
    this.runs.push(run);
    if (script.stopsAt === undefined || script.stopsAt === "applying") this.finishPlan(run);
    return { ...found(runResource(run)), status: 201 };
  }

  finishPlan(run: Run): void {
    const { failsIn, policyCheck, taskStage } = run.script;
    run.hasPlanned = true;
    const hasFailedTask = taskStage?.status === "failed" && taskStage.stage !== "pre_apply";
    if (failsIn === "plan" || policyCheck === "hard_failed" || hasFailedTask) run.status = "errored";
    else if (policyCheck === "soft_failed") run.status = "policy_override";
    else if (taskStage?.status === "awaiting_override") run.status = "post_plan_awaiting_decision";
    else this.#afterChecks(run);
  }

  #afterChecks(run: Run): void {
    const { attributes, configuration, script } = run;
    if (configuration.attributes.speculative || !script.hasChanges) run.status = "planned_and_finished";
    else if (attributes["auto-apply"] ?? this.#server.workspaces.get(run.workspace)?.attributes["auto-apply"])
      startApply(run);
    else run.status = attributes["save-plan"] ? "planned_and_saved" : "planned";
  }

  #phase(run: Run, phase: "plan" | "apply") {
    const attributes = {
      status: phaseStatus(run, phase),
      "has-changes": run.script.hasChanges,
      "generated-configuration": run.attributes["allow-config-generation"] === true,
      "log-read-url": `https://${this.#server.host}/logs/${run.id}/${signature}/${phase}`,
    };
    return { ...reference(run, phase === "plan" ? "plans" : "applies"), attributes };
  }
}

function startApply(run: Run): void {
  const { stopsAt, failsIn } = run.script;
  run.hasApplied = true;
  run.status = stopsAt === "applying" ? stopsAt : failsIn === "apply" ? "errored" : "applied";
}

function phaseStatus({ status, script, hasPlanned, hasApplied }: Run, phase: "plan" | "apply"): string {
  const hasRun = phase === "plan" ? hasPlanned : hasApplied && (status === "applied" || status === "errored");
  if (hasRun) return script.failsIn === phase ? "errored" : "finished";
  if (status === "canceled") return status;
  if (["errored", "discarded", "planned_and_finished"].includes(status)) return "unreachable";
  return (phase === "plan" ? status === "planning" : hasApplied) ? "running" : "pending";
}

function logChunk(run: Run, phase: "plan" | "apply", offset: number): Reply {
  const status = phaseStatus(run, phase);
  const text = `\x02${run.script[`${phase}Log`]}${status === "running" ? "" : "\x03"}`;
  const log = Buffer.from(status === "pending" || status === "unreachable" ? "" : text);
  return { status: 200, body: log.subarray(offset, offset + logChunkBytes) };
}

function actionsOf({ status }: Run) {
  const isConfirmable = status === "planned" || status === "planned_and_saved";
  return {
    "is-confirmable": isConfirmable,
    "is-discardable": isConfirmable || ["pending", "policy_override", "post_plan_awaiting_decision"].includes(status),
    "is-cancelable": ["pending", "plan_queued", "planning", "applying"].includes(status),
  };
}

/** Everything that belongs to a run has the run's number. */
function reference({ id }: Run, type: string) {
  return { type, id: id.replace("run", type.replaceAll("-", "")) };
}

function runResource(run: Run) {
  const { id, status, script, attributes } = run;
  return {
    type: "runs",
    id,
    attributes: {
      status,
      actions: actionsOf(run),
      permissions: { "can-apply": true },
      "has-changes": run.hasPlanned && script.hasChanges,
      "waiting-for": script.waitingFor ?? null,
      "is-destroy": attributes["is-destroy"] === true,
      "position-in-queue": status === "plan_queued" ? 3 : 0,
    },
    relationships: {
      workspace: { data: { type: "workspaces", id: `ws-${run.workspace}` } },
      plan: { data: reference(run, "plans") },
      apply: { data: reference(run, "applies") },
      ...(script.costEstimate && { "cost-estimate": { data: reference(run, "cost-estimates") } }),
      ...(script.policyCheck && { "policy-checks": { data: [reference(run, "policy-checks")] } }),
      ...(script.taskStage && { "task-stages": { data: [reference(run, "task-stages")] } }),
    },
  };
}

function stageResource(run: Run) {
  return {
    ...reference(run, "task-stages"),
    attributes: { ...run.script.taskStage, ...(run.isOverridden && { status: "passed" }) },
    relationships: {
      "task-results": { data: [reference(run, "task-results")] },
      "policy-evaluations": { data: [reference(run, "policy-evaluations")] },
    },
  };
}

function taskResult(run: Run) {
  const status = run.script.taskStage?.status === "passed" ? "passed" : "failed";
  const attributes = {
    "task-name": "scan",
    status,
    message: "Scanned 1 resource",
    "workspace-task-enforcement-level": "mandatory",
  };
  return { ...reference(run, "task-results"), attributes };
}
