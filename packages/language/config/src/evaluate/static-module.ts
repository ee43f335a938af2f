import type { Module as ModulePath } from "@landform/addrs";
import type { Value } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import type { Attribute, Body, FunctionTable } from "@landform/hcl";
import type { DecodeContext } from "../decode/decode-context.js";
import type { LocalConfig } from "../module.js";
import type { VariableConfig } from "../variable.js";

/** What a module can know before anything is planned: its inputs and locals, as far as they are made of constants. */
export interface StaticModule {
  readonly path: ModulePath;
  readonly directory: string;
  readonly variables: ReadonlyMap<string, VariableConfig>;
  readonly locals: ReadonlyMap<string, LocalConfig>;
  /** The value given for a variable; `undefined` when it could not be told, which was reported. */
  readonly inputs: (variable: VariableConfig, diags: DiagnosticSink) => Value | undefined;
}

/** What is the same in all modules. */
export interface StaticSurroundings extends Pick<DecodeContext, "dialect"> {
  /** Undefined if it is not known. */
  readonly workspace: string | undefined;
  readonly rootDirectory: string;
  /** Undefined if it is not known. */
  readonly workingDirectory: string | undefined;
  readonly functions?: FunctionTable;
}

/** Evaluates what the loader needs of one module to find the modules that it calls. */
export interface CallEvaluator {
  /** The `source` or `version` of a call. `undefined` when it failed, which was reported. */
  callArgument(callName: string, attribute: Attribute, diags: DiagnosticSink): Value | undefined;
  /** Inputs for the module that a call with this body makes, from its arguments. */
  inputsFromCall(callName: string, body: Body): StaticModule["inputs"];
  /** `subject` as messages have it. */
  inModule(subject: string): string;
}
