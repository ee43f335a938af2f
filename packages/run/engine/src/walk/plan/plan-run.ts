import type { AbsResourceInstance, AddressPattern, ConfigResource } from "@landform/addrs";
import type { ResourceConfig } from "@landform/config";
import type { Limiter } from "@landform/dag";
import type { DiagnosticSink } from "@landform/diagnostics";
import type { ResourceFacts } from "../../graph/resource-facts.js";
import type { ResourceVertex } from "../../graph/vertex.js";
import type { ConfiguredProvider } from "../../providers/provider-instances.js";
import type { DeclaredImport } from "../../refactoring/import-targets.js";
import type { Move } from "../../refactoring/move-objects.js";
import type { RemovedBlock } from "../../refactoring/removed-blocks.js";
import type { ResolvedImport } from "../../refactoring/resolved-import.js";
import type { FoundObject, ReadAhead } from "../../resource/found-object.js";
import type { InstanceFindings, InstanceHistory, PlanOptions } from "../../resource/plan-managed.js";
import type { ConfiguredInstance, ResourceInstance } from "../../resource/resource-block.js";
import type { StateIndex } from "../../state-index.js";
import type { Run } from "../run.js";
import type { PlanResults } from "./plan-results.js";

/** Refreshes objects ahead of the walk. */
export interface EarlyReader {
  /** Start on the objects of a provider that has just been configured. */
  start(provider: ConfiguredProvider): void;
  /** Hand over the read of an instance's current object, unless the walk has to read it itself. */
  take(name: string): ReadAhead | undefined;
}

/** Takes over the orphans and the new instances of a plan that only serves to search for moves. */
export interface MoveTrial {
  /** Whether to take the object at this address as an orphan, and the instance as new. */
  isDisplaced(name: string): boolean;
  meetOrphan(instance: ResourceInstance, found: FoundObject, diags: DiagnosticSink): Promise<void>;
  planNew(
    instance: ConfiguredInstance,
    history: InstanceHistory,
    run: PlanRun,
    diags: DiagnosticSink,
  ): Promise<InstanceFindings>;
}

/** What the executors of a plan walk share. */
export interface PlanRun extends Run {
  readonly options: PlanOptions;
  /** The state when planning began, after moves. */
  readonly state: StateIndex;
  readonly facts: ReadonlyMap<ResourceVertex, ResourceFacts>;
  readonly results: PlanResults;
  /** The groups of remote states that may share a download, by their dependencies. */
  readonly readGroups: Map<string, object>;
  /** For early reads: `limiter`, or a wider one around it if the context has `readParallelism` or `wideReads`. */
  readonly readLimiter: Limiter;
  readonly earlyReads?: EarlyReader | undefined;
  readonly moveTrial?: MoveTrial | undefined;
  /** `import` blocks by `formatConfigResource`. */
  readonly imports: ReadonlyMap<string, readonly DeclaredImport[]>;
  /** Blocks that are to be written from what is imported. */
  readonly placeholders: ReadonlySet<ResourceConfig>;
  /** When destroying: the results of the refresh before. */
  readonly refreshResults?: PlanResults | undefined;
  /** Imports that no block asks for. */
  readonly requestedImports: readonly ResolvedImport[];
  readonly removed: readonly RemovedBlock[];
  /** Is an instance of this block to be planned? */
  readonly isSelected: (block: ConfigResource, address: AbsResourceInstance) => boolean;
  /** Where an instance was before moves; the same address where it did not move. */
  readonly previousAddress: (address: AbsResourceInstance) => AbsResourceInstance;
  readonly moveTo: (address: AbsResourceInstance) => Move | undefined;
  /** In a destroy plan: the instances that the refreshing walk deferred, by `formatAbsResourceInstance`. */
  readonly deferredEarlier?: ReadonlySet<string>;
  /** Instances to replace in any case, by `formatAbsResourceInstance`. */
  readonly forceReplace: ReadonlySet<string>;
  /** Patterns of further instances to replace. */
  readonly replacePatterns: readonly AddressPattern[];
}
