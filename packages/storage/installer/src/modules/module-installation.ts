import type { Module, ModuleSource } from "@landform/addrs";
import type { ModuleCall } from "@landform/config";
import type { Diagnostic, DiagnosticSink } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { LockedFetch } from "./locks/module-locker.js";
import type { ModuleEvent } from "./module-events.js";
import type { PinnedFetch } from "./module-sources.js";

/** A call as far as its code matters. */
export type InstallableCall = Pick<ModuleCall, "name" | "range" | "sourceAddress" | "versionConstraint"> &
  Partial<Pick<ModuleCall, "source">>;

export interface ModuleInstallRequest {
  readonly path: Module;
  readonly call: InstallableCall;
  /** Of the calling module. */
  readonly parentDirectory: string;
}

/** Is asked before a module is downloaded or kept. An error refuses it. Only a registry's modules have a version. */
export type ModuleGate = (request: ModuleInstallRequest, version: string | undefined) => readonly Diagnostic[];

/** What is known when the module of one call is installed. */
export interface ModuleInstallation extends ModuleInstallRequest {
  /** Where the call's package belongs when it has one of its own. */
  readonly packageDirectory: string;
  /** Set if the root has a module lock file. */
  readonly pin?: (LockedFetch & PinnedFetch) | undefined;
  /** Whether this version may be installed. If not, that is reported. */
  readonly admits: (version: string) => boolean;
  readonly dialect: Dialect;
  readonly tell: (event: ModuleEvent) => void;
  readonly diags: DiagnosticSink;
  /** Where the code of another call comes from; undefined for the root module. */
  readonly sourceOf: (path: Module) => ModuleSource | undefined;
}

/** Where the code of a call is now. */
export interface InstalledCode {
  readonly directory: string;
  readonly version?: string;
  /** It is not there to be loaded, which is told already. */
  readonly isMissing?: boolean;
}

/** The place of the call, as messages name it: `main.tf:3`. */
export function placeOf({ range }: InstallableCall): string {
  return `${range.filename}:${range.start.line}`;
}
