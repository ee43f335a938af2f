// A service with the habits for which the additions exist: children vanish with their parent, and some updates are ignored.
import { type Diagnostic, hasErrors, invariant } from "@landform/diagnostics";
import { attr, createProvider, defineProvider, withClient } from "@landform/provider-sdk";
import { emptyState, type State } from "@landform/state";
import type { OperationContext, PlanRequest } from "../operation.js";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { contextFor, type Files, formatDiagnostics, planRequest } from "./engine-fixture.js";
import { TestCloud } from "./test-provider.js";

type Item = Record<"label" | "name" | "parent" | "fixed" | "size" | "member", string | null> & { port: number | null };

/** Calls name an object by its `label`. */
class Service extends TestCloud {
  readonly items = new Map<string, Item>();
  readonly reads: string[] = [];
  onCall: (call: string) => void = () => {};
  /** A read waits for the result. */
  onRead: (label: string) => Promise<void> | void = () => {};
  #seconds = 0;

  /** In milliseconds. No two calls give the same second. */
  now(): number {
    this.#seconds += 1;
    return this.#seconds * 1000;
  }

  override does(what: string): boolean {
    const fails = super.does(what);
    this.onCall(what);
    return fails;
  }

  remove(id: string): void {
    const label = this.items.get(id)?.label;
    this.items.delete(id);
    for (const [other, item] of this.items) {
      if (item.member === label) item.member = null;
      if (item.parent === label) this.remove(other);
    }
  }
}

const item = withClient<Service>().defineResource({
  type: "svc_item",
  schema: {
    id: attr.string({ computed: true, useStateForUnknown: true, neverNull: true }),
    label: attr.string({ optional: true }),
    name: attr.string({ optional: true }),
    parent: attr.string({ optional: true, onChange: "replace" }),
    fixed: attr.string({ optional: true, onChange: "replace" }),
    size: attr.string({ optional: true }),
    member: attr.string({ optional: true }),
    port: attr.integer({ optional: true }),
  },
  create({ planned, client, error }) {
    if (client.does(`create ${planned.label}`)) return error("Creation failed", "");
    const made = { ...planned, id: planned.name === null ? client.newId() : `${planned.parent}/${planned.name}` };
    client.items.set(made.id, { ...made });
    return made;
  },
  update({ prior, planned, client, error }) {
    if (client.does(`update ${planned.label}`)) return error("Update failed", "");
    const { size } = client.items.get(prior.id ?? "") ?? prior;
    client.items.set(prior.id ?? "", { ...planned, size });
    return { ...planned, id: prior.id };
  },
  async read({ prior, client, error }) {
    client.reads.push(`${prior.label}`);
    await client.onRead(`${prior.label}`);
    if (client.failing.has(`read ${prior.label}`)) return error("Read failed", "");
    const found = client.items.get(prior.id ?? "");
    return found && { ...found, id: prior.id };
  },
  delete({ prior, client, error }) {
    if (client.does(`destroy ${prior.label}`)) error("Destruction failed", "");
    else client.remove(prior.id ?? "");
  },
});

export function block(label: string, ...lines: readonly string[]): string {
  const own = lines.some((line) => line.startsWith("label")) ? [] : [`label = "${label}"`];
  return `\nresource "svc_item" "${label}" {\n${[...own, ...lines].join("\n")}\n}\n`;
}

/** Every edit updates `site`, so `later(text)` is unknown in the plan. */
export const site = 'resource "test_object" "site" {\nname = "site"\nvalue = $V\n}\n';
export const later = (text: string): string => `"${text}\${test_object.site.result == 0 ? "?" : ""}"`;

interface EditOptions {
  readonly exact?: boolean;
  readonly signal?: AbortSignal;
  readonly request?: Partial<PlanRequest>;
  readonly failing?: readonly string[];
  /** What happens between the plan and its apply. */
  readonly between?: (service: Service) => void;
}

export interface Edited {
  readonly calls: string;
  /** The objects that the apply has read. */
  readonly reads: string;
  /** Those of the plan and of the apply. */
  readonly diagnostics: readonly Diagnostic[];
  readonly messages: readonly string[];
  readonly state: State;
  /** Plan and apply once more, from `state`. */
  readonly again: (options?: AgainOptions) => Promise<Edited>;
}

interface AgainOptions extends EditOptions {
  /** In place of the last source. */
  readonly source?: string;
  /** The value of `$V`, by default 2. */
  readonly version?: number;
  /** What happens before the plan. */
  readonly before?: (service: Service) => void;
}

/** Apply `source` with `$V` as 1, and then as 2. The result is about the second apply. */
export async function edit(source: Files | string, options: EditOptions = {}): Promise<Edited> {
  const service = new Service();
  const first = await run(source, emptyState, service, { version: 1 });
  return first.again(options);
}

async function contextAt(source: Files | string, version: string, service: Service): Promise<OperationContext> {
  const files = Object.entries(typeof source === "string" ? { "main.tf": source } : source);
  const context = await contextFor(
    Object.fromEntries(files.map(([name, text]) => [name, text.replaceAll("$V", version)])),
    service,
  );
  const schema = {
    host: attr.string({ optional: true }),
    region: attr.string({ optional: true }),
    role_arn: attr.string({ optional: true }),
    user: attr.string({ optional: true }),
  };
  const provider = createProvider(
    defineProvider({ name: "svc", version: "1.0.0", schema, configure: () => service, resources: [item] }),
  );
  return {
    ...context,
    functionAccess: { now: () => service.now() },
    providers: { get: (address) => context.providers.get(address) ?? provider },
  };
}

async function run(
  source: Files | string,
  priorState: State,
  service: Service,
  options: AgainOptions,
): Promise<Edited> {
  const { exact, signal, version = 2 } = options;
  const context = { ...(await contextAt(source, String(version), service)), exact, ...(signal && { signal }) };
  service.failing.clear();
  options.before?.(service);
  const planned = await plan(context, { ...planRequest, priorState, ...options.request });
  invariant(planned.value !== undefined && !hasErrors(planned.diagnostics), formatDiagnostics(planned.diagnostics));
  service.log.length = 0;
  service.reads.length = 0;
  for (const call of options.failing ?? []) service.failing.add(call);
  options.between?.(service);
  const applied = await apply(context, { plan: planned.value, variables: new Map() });
  const diagnostics = [...planned.diagnostics, ...applied.diagnostics];
  return {
    calls: service.log.join(", "),
    reads: service.reads.toSorted().join(" "),
    diagnostics,
    messages: diagnostics.map(({ severity, summary }) => `${severity}: ${summary}`),
    state: applied.state,
    again: (next = {}) => run(next.source ?? source, applied.state, service, next),
  };
}
