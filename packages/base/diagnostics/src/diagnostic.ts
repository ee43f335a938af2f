import type { ErrorInputs } from "./error-inputs.js";
import type { SourceRange } from "./source-range.js";

export type Severity = "error" | "warning";

/**
 * An error or warning for the user. `summary` is a fixed name for the kind of problem; `detail` explains it and says
 * what to do. Lines of `detail` that start with a space are never re-wrapped.
 */
export interface Diagnostic {
  readonly severity: Severity;
  readonly summary: string;
  readonly detail: string;
  /** Extra advice that Terraform does not give. Shown after `detail` in text output, and omitted from JSON. */
  readonly note?: string;
  /** Where it failed, and where the user wrote the value. Shown after `note`. */
  readonly inputs?: ErrorInputs;
  /** The source range of the problem. */
  readonly subject?: SourceRange;
  /** A wider range to show in the snippet. Contains `subject`. */
  readonly context?: SourceRange;
  /** The lines that together cause a problem without a single `subject`, such as the references of a cycle. */
  readonly related?: readonly SourceRange[];
  /** The object this is about, such as a resource instance address. */
  readonly address?: string;
  /** Descriptions of the values that the failed expression refers to. */
  readonly values?: readonly ExpressionValue[];
  /** The operands of a failed comparison. They are cty values, a type that this package cannot import. */
  readonly compared?: readonly [left: unknown, right: unknown];
  /** Terraform: the operands of a failed test assertion. */
  readonly operands?: Operands;
  /** The call during which an expression failed, such as `upper(str)`. */
  readonly functionCall?: FunctionCallContext;
  /** The stable name of the lint rule that found it. */
  readonly code?: string;
  readonly fix?: Fix;
  /** Structured details for other code, discriminated by `kind`. */
  readonly extra?: DiagnosticExtra;
}

/** Edits that solve a problem. */
export interface Fix {
  /** An order, such as `Remove the variable`. */
  readonly title: string;
  readonly edits: readonly TextEdit[];
  /** The edits cannot change a plan, so they may be made without asking. */
  readonly isSafe: boolean;
}

/** Replaces the bytes from `start` up to `end` of a source file. */
export interface TextEdit {
  readonly filename: string;
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** `traversal` as written in the source, `statement` as in "is a string, known only after apply". */
export interface ExpressionValue {
  readonly traversal: string;
  readonly statement: string;
}

/** `left` and `right` are indented JSON without secrets. */
export interface Operands {
  readonly left: string;
  readonly right: string;
  /** Empty if there is none. */
  readonly warning: string;
  /** Show both in full, and the diagnostic's `values`, besides the difference. */
  readonly verbose: boolean;
}

export interface FunctionCallContext {
  readonly name: string;
  /** The signature as shown to a person: `upper(str)`. */
  readonly signature?: string;
  /** The function object if it is not built in, from which higher layers read its signature. */
  readonly callee?: unknown;
  /** Whose function it is: signatures differ a little. */
  readonly dialect?: "terraform" | "tofu" | `${"terraform" | "tofu"}-1.${string}`;
}

/** A provider call that may have changed the object at `address`. */
export interface UnknownOutcome {
  readonly address: string;
  readonly deposedKey?: string;
  readonly action: string;
}

/** An object that a provider may have created, but that is not in the state. `root` is set in a run of many roots. */
export interface LostObject {
  readonly address: string;
  readonly root?: string;
}

export type CheckedKind = "resource" | "output" | "check" | "var";

export type DiagnosticExtra =
  /** The problem exists because a value is unknown or confidential. */
  | { readonly kind: "expression"; readonly causedByUnknown?: boolean; readonly causedBySensitive?: boolean }
  /** A check (condition) failed; `address` of what was checked. */
  | { readonly kind: "check"; readonly address: string; readonly objectKind: CheckedKind }
  /** A function's argument is probably a mistake. A warning says why in its detail, an error in its note. */
  | { readonly kind: "suspiciousInput" }
  /** A TypeScript program failed, but where the state is does not depend on the rest of it. */
  | { readonly kind: "programFailure" }
  /** A module is empty because the dialect does not read its `.tofu` files. */
  | { readonly kind: "onlyTofuFiles" }
  /** A fallback would be a wrong value, as when a function lacks a result that the reference has. `try` and `can` pass it on. */
  | { readonly kind: "refusedCall"; readonly isDamagedString?: boolean }
  /** A round taints objects, which a later round replaces. Its plan may not list them. */
  | { readonly kind: "carriedReplacement" }
  /** A test run expected a failure that did not occur. */
  | { readonly kind: "missingFailure" }
  /** A module's `required_version` excludes this release. `isIncompatible`: OpenTofu found that while reading the module. */
  | { readonly kind: "requiredVersion"; readonly isIncompatible: boolean }
  /** The argument or block `name` is not allowed where it is written. */
  | { readonly kind: "unexpectedName"; readonly name: string }
  /** An expression refers to a variable where only constants are allowed, or overflows the stack. */
  | { readonly kind: "variablesNotAllowed" | "nestedTooDeeply" }
  /** A value, resource, module call, provider or function is used but not declared. */
  | { readonly kind: "undeclared" }
  /** A value that `init` needs, such as the source of a module or a provider, is not known. */
  | { readonly kind: "unknownConstant" }
  /** A search has found no root module. */
  | { readonly kind: "noRoots" }
  /** The backend's settings differ from those of the last `init`. */
  | { readonly kind: "backendChanged" }
  /** The directory of a called module does not exist. */
  | { readonly kind: "missingModule" }
  /** The module calls are past their limit. `largeModules` are the real paths of the modules that make many of them. */
  | { readonly kind: "tooManyCalls"; readonly largeModules: readonly string[] }
  /** A required variable of the root module has no value. */
  | { readonly kind: "missingInput" }
  /** The value of a variable does not fit its type. `filename` is where the value is written. */
  | { readonly kind: "unsuitableInput"; readonly filename: string }
  /** The condition of a test's `assert` block is false. */
  | { readonly kind: "assertionFailed" }
  /** A plugin may have done what a failed call asked for: only its answer is missing or unreadable. */
  | { readonly kind: "lostAnswer" }
  /** The provider configuration `provider` could not read `object`, or has lost the instance that manages it. */
  | { readonly kind: "failedRead" | "missingProviderInstance"; readonly provider: string; readonly object: string }
  /** A plugin's schemas could not be loaded. */
  | { readonly kind: "missingSchema"; readonly reason: string }
  /** A failed create may have left an object that is not in the state. `object` is set while the note advises on it. */
  | { readonly kind: "lostObject"; readonly object?: LostObject }
  /** The apply left these objects unchanged, but they vanished or were emptied when it replaced what they refer to. */
  | { readonly kind: "lost-objects"; readonly addresses: readonly string[] }
  /** The provider accepted an update of these objects, but a read afterwards did not find the new values. */
  | { readonly kind: "ineffective-update"; readonly addresses: readonly string[] }
  /** A plan names the objects that an earlier apply found wrong. With `checksAll`, its apply settles or reports each. */
  | { readonly kind: "unconfirmedObjects"; readonly checksAll: boolean }
  /** Another run holds the state lock. `id` is what releases it by force. */
  | { readonly kind: "lockHeld"; readonly id: string; readonly who: string }
  /** Somebody has stopped all applies with `state locks -freeze`. */
  | { readonly kind: "stateFrozen"; readonly reason: string; readonly who: string }
  /** A write was refused because the stored state is newer than the one that the run read. */
  | { readonly kind: "stateConflict" }
  /** The stored bytes are no state, or contradict their checksum. */
  | { readonly kind: "damagedState" }
  /** The server does not let this token read the state. */
  | { readonly kind: "stateForbidden" }
  /** The run no longer holds the state lock, the backend stopped answering, or a journal could not be written or read. */
  | { readonly kind: "lockLost" | "backendTimeout" | "journalFailure" }
  /** A journal or the state's records exist, but this run cannot use them. An apply stops for that. */
  | { readonly kind: "unusableJournal" }
  /** The objects beside the state may not be listed or read, so they may hide a journal. */
  | { readonly kind: "journalDenied" }
  /** A state is deleted, but the objects beside it could not be. */
  | { readonly kind: "sideObjectsRemain" }
  /** No problem: the summary says what a command has done, and is shown as a plain line. */
  | { readonly kind: "information" }
  /** The apply was asked to start no further change, and has left some. */
  | { readonly kind: "drained" }
  /** An earlier run was killed. `unknown` lists its operations whose results are not in the state. */
  | { readonly kind: "interruptedRun"; readonly unknown: readonly UnknownOutcome[] }
  /** An apply refuses to repeat interrupted creates. `command` is `state recover` for that state. `canAdopt`: a journal has some of the objects. */
  | { readonly kind: "repeatedCreates"; readonly command: string; readonly canAdopt: boolean }
  /** A finding or a failure of the policy with this name. `isInformation`: it is no problem, and is shown as plain lines. */
  | { readonly kind: "policy"; readonly policy: string; readonly isInformation?: boolean }
  /** Terraform: a value comes from `origin`, a deprecated output or resource attribute. */
  | { readonly kind: "deprecatedValue"; readonly origin: string }
  /**
   * A use of the deprecated item `cause`, shown once however often it occurs. Warnings with one `mergeKey` are
   * consolidated. `isRemote`: the item is declared in a remote module.
   */
  | { readonly kind: "deprecation"; readonly cause: string; readonly mergeKey: string; readonly isRemote: boolean };
