import { parseVersion } from "@landform/addrs";
import {
  type Diagnostic,
  DiagnosticList,
  formatMebibytes,
  limits,
  lookalikeOf,
  quoted,
  utf16Of,
  type WithDiagnostics,
} from "@landform/diagnostics";
import { type Dialect, isSameDialect } from "@landform/dialect";
import { encodingProblem, firstInvalidByte, plainUtf8 } from "@landform/system";
import { decodeDocument } from "./decode-document.js";
import { readDocument, type StateDocument } from "./document.js";
import type { JsonFailure } from "./json-reader.js";
import { isUpgradeError, upgradeDocument } from "./legacy/upgrade-document.js";
import type { StateFile } from "./state.js";

/**
 * Read a state snapshot of format 4, or of 1 to 3, which are upgraded. It may be in UTF-16 or have a byte order mark.
 * An empty `source` is no snapshot: undefined,
 * as after an error. Attributes of objects are not decoded, only checked to be JSON.
 */
export function readStateFile(source: Uint8Array, dialect: Dialect): WithDiagnostics<StateFile | undefined> {
  if (source.length === 0) return { value: undefined, diagnostics: [] };
  if (source.length > limits.stateBytes) return { value: undefined, diagnostics: [tooLarge] };
  const bytes = plainUtf8(source);
  const text = new TextDecoder().decode(bytes);
  const earlier = cleanReads.get(source);
  if (earlier?.text === text && isSameDialect(earlier.dialect, dialect))
    return { value: earlier.value, diagnostics: [] };
  const diags = new DiagnosticList();
  const value = readText(text, dialect, diags);
  const problem = diags.hasErrors ? encodingProblem(bytes) : undefined;
  // Other binary data, such as a plan file, keeps its own error.
  if (problem !== undefined && (utf16Of(bytes) !== undefined || text.replaceAll("\0", "").startsWith("{"))) {
    const detail = `The state cannot be decoded: ${problem}.`;
    return { value: undefined, diagnostics: [{ severity: "error", summary: "Invalid character encoding", detail }] };
  }
  const invalid = diags.hasErrors ? undefined : firstInvalidByte(bytes);
  if (invalid !== undefined) {
    const detail = `The state is not valid UTF-8 at byte offset ${invalid}, so its invalid bytes are read as U+FFFD. If an editor saved it in Windows-1252 or a similar encoding, convert it to UTF-8 before the next apply.`;
    diags.add({ severity: "warning", summary: "Invalid character encoding", detail });
  }
  if (value !== undefined && diags.items.length === 0) cleanReads.set(source, { dialect, text, value });
  return { value: diags.hasErrors ? undefined : value, diagnostics: diags.items };
}

interface CleanRead {
  readonly dialect: Dialect;
  /** Shows whether the buffer has been reused. It takes no memory, because the objects' attributes are slices of it. */
  readonly text: string;
  readonly value: StateFile;
}

/** A store that keeps its snapshot in memory gives the same bytes to `init` and to the plan that follows. */
const cleanReads = new WeakMap<Uint8Array, CleanRead>();

const tooLarge: Diagnostic = {
  severity: "error",
  summary: "State too large",
  detail: `The state is larger than the limit of ${formatMebibytes(limits.stateBytes)}. Split it between several configurations.`,
};

function readText(text: string, dialect: Dialect, diags: DiagnosticList): StateFile | undefined {
  if (text.startsWith("tfstate")) {
    const detail =
      "This state is in the binary format of early Terraform releases. Convert it to JSON by refreshing it with Terraform 0.6.16.";
    diags.add(unsupportedFormat(detail));
    return undefined;
  }
  const { document, failure } = readDocument(text);
  const version = checkVersion(text, document, failure, diags);
  if (version === undefined) return undefined;
  if (failure !== undefined) {
    diags.add(invalidFormat(failure));
    return undefined;
  }
  const current = version === 4 ? document : upgradeOlder(document, version, dialect, diags);
  if (current === undefined) return undefined;
  checkTerraformVersion(current.terraformVersion, dialect, diags);
  const { terraformVersion, serial, lineage, marksJson } = current;
  const state = decodeDocument(current, dialect, diags);
  return { terraformVersion, serial, lineage, state, ...(marksJson && { marks: `${marksJson}\n` }) };
}

/** The format version; undefined after reporting that it can't be told. */
function checkVersion(
  text: string,
  document: StateDocument,
  failure: JsonFailure | undefined,
  diags: DiagnosticList,
): number | undefined {
  const { version } = document;
  const broken = failure?.kind === "syntax";
  const lookalike = broken ? lookalikeOf(text.charAt(failure.offset)) : undefined;
  if (broken && lookalike !== undefined) {
    const line = text.slice(0, failure.offset).split("\n").length;
    diags.add(unsupportedFormat(`Line ${line} of the state file contains ${lookalike.name}. ${lookalike.advice}`));
    return undefined;
  }
  if (broken) {
    const offset = Buffer.byteLength(text.slice(0, failure.offset)) + (failure.atEnd ? 0 : 1);
    diags.add(
      unsupportedFormat(`The state is not valid JSON at byte offset ${offset}. Repair it there, or restore a backup.`),
    );
  } else if (typeof version === "object") {
    const detail = `The "version" of the state is ${version.found}, but must be a format number such as 4.`;
    diags.add(unsupportedFormat(detail));
  }
  if (broken || version === "absent" || (typeof version === "object" && !text.trimStart().startsWith("{"))) {
    diags.add(unsupportedFormat(isEncryptedText(text) ? encryptedDetail : missingVersionDetail));
  }
  return typeof version === "number" && !broken ? version : undefined;
}

const missingVersionDetail =
  'This JSON has no "version" member, so it is not a state. Check that it is the right file.';
const encryptedDetail =
  "The state is encrypted. Supply the encryption block or TF_ENCRYPTION that it was written with.";

/** Is it a document around an encrypted state, as OpenTofu has it? */
export function isEncryptedState(stored: Uint8Array): boolean {
  return stored.length <= limits.stateBytes && isEncryptedText(new TextDecoder().decode(stored));
}

function isEncryptedText(text: string): boolean {
  return /^\s*\{/.test(text) && /"encrypted_data"\s*:/.test(text) && /"encryption_version"\s*:/.test(text);
}

function upgradeOlder(
  document: StateDocument,
  version: number,
  dialect: Dialect,
  diags: DiagnosticList,
): StateDocument | undefined {
  if (version === 0) {
    const detail = 'The "version" of the state is 0, and format numbers start at 1. Restore a backup.';
    diags.add(unsupportedFormat(detail));
    return undefined;
  }
  if (version > 4) {
    diags.add(unsupportedFormat(newerFormatDetail(version, document.terraformVersion, dialect)));
    return undefined;
  }
  const upgraded = upgradeDocument(document, version, dialect);
  if (!isUpgradeError(upgraded)) return upgraded;
  diags.add({ severity: "error", summary: "State format upgrade failed", detail: upgraded.message });
  return undefined;
}

function newerFormatDetail(version: number, terraformVersion: string, dialect: Dialect): string {
  const { productName } = dialect;
  const fact = `The state has format version ${version}, and landform reads versions up to 4.`;
  return parseVersion(terraformVersion) === undefined
    ? `${fact} Use the program that wrote it.`
    : `${fact} Use ${productName} ${terraformVersion}, which wrote it.`;
}

function checkTerraformVersion(version: string, { productName }: Dialect, diags: DiagnosticList): void {
  if (version === "" || parseVersion(version) !== undefined) return;
  diags.add({
    severity: "error",
    summary: `Invalid ${productName} version string`,
    detail: `The "terraform_version" of the state is ${quoted(version)}, but must be a version such as "1.9.0".`,
  });
}

function invalidFormat(failure: JsonFailure): Diagnostic {
  return { severity: "error", summary: "Invalid state file format", detail: invalidFormatDetail(failure) };
}

function invalidFormatDetail(failure: JsonFailure): string {
  const shape = "This JSON does not have the structure of a state";
  if (failure.kind === "content") return `${shape}: ${failure.message}.`;
  if (failure.kind === "syntax" || failure.field === "") return `${shape}.`;
  return `The state file field "${failure.field}" has invalid value ${failure.found}`;
}

function unsupportedFormat(detail: string): Diagnostic {
  return { severity: "error", summary: "Unsupported state file format", detail };
}
