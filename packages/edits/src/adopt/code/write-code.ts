import path from "node:path";
import { formatAbsResourceInstance } from "@landform/addrs";
import { abridge, type Diagnostic, type DiagnosticList, hasErrors } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { ResourceInstanceChange } from "@landform/plan";
import { Draft } from "../../files/draft.js";
import type { SkippedObject, WrittenCode } from "../adoption.js";
import type { FoundObject } from "../objects/find-objects.js";
import { firstError } from "../objects/read-object.js";
import type { DraftPlan } from "../session.js";
import { type CodeInput, chooseBlocks } from "./choose-blocks.js";
import { managedTargets } from "./managed-targets.js";
import { newFiles, saveNewFiles, sharedModuleWarning } from "./new-files.js";
import { type Adoptee, type RenderedCode, renderFiles } from "./render-files.js";
import { changedMembers, countsOf, objectionTo } from "./verdict.js";

export interface CodeResult {
  readonly adopted: readonly {
    readonly object: FoundObject;
    readonly address: string;
    readonly changes: readonly string[];
  }[];
  readonly skipped: readonly SkippedObject[];
  /** Undefined if no object is left, and after errors. */
  readonly written?: WrittenCode;
}

/** Dropping an object turns the references to it into literals, so the plan is made again. Few rounds drop any. */
const mostRounds = 5;

const limitAdvice = "Before you apply another one, give the new blocks a count that limits them to this one.";

/**
 * Write the code for some objects into new files. A plan of the whole root module proves it first: an object that the plan
 * would replace, or whose block has an error, is left out. After other errors nothing is written.
 */
export async function writeCode(input: CodeInput, diags: DiagnosticList): Promise<CodeResult> {
  const { session, managed, secrets } = input;
  const chosen = await chooseBlocks(input);
  const skipped = [...chosen.skipped];
  const targets = chosen.adoptees.length === 0 ? [] : await managedTargets(session, managed.all);
  const files = await newFiles(session);
  let { adoptees } = chosen;
  for (let round = 1; adoptees.length > 0 && !session.isAborted; round++) {
    session.root.onProgress?.({ step: "plan", done: 0, total: adoptees.length });
    const code = renderFiles(adoptees, targets, secrets, session);
    const withoutImports = Draft.empty().replace(files.resources, code.resources);
    const draft = code.imports === "" ? withoutImports : withoutImports.replace(files.imports, code.imports);
    const planned = await session.plan(draft, { variables: code.values });
    const changes = new Map(planned.value?.changes.map((each) => [formatAbsResourceInstance(each.address), each]));
    const reasons = objections(adoptees, planned, changes, code, files.resources);
    if (reasons.size > 0 && round < mostRounds) {
      for (const [{ object }, reason] of reasons) skipped.push({ type: object.type, name: object.name, reason });
      adoptees = adoptees.filter((each) => !reasons.has(each));
      continue;
    }
    diags.addAll(planned.diagnostics.filter(({ severity }) => severity === "error"));
    if (!hasErrors(planned.diagnostics) && reasons.size > 0) diags.add(unproved(reasons));
    if (planned.value === undefined || diags.hasErrors || session.isAborted) break;
    const hasImportBlocks = hasFeature(session.project.dialect, "importBlocks");
    const saved = hasImportBlocks ? draft : withoutImports;
    diags.addAll(await saveNewFiles(session, saved));
    if (diags.hasErrors) break;
    diags.addAll(await sharedModuleWarning(session, limitAdvice));
    diags.addAll(lostSettings(adoptees));
    const written = {
      files: [files.resources, files.imports]
        .filter((file) => saved.files.has(file))
        .map((file) => path.basename(file)),
      variables: code.variables,
      plan: countsOf(planned.value),
      importCommands: hasImportBlocks
        ? []
        : adoptees.flatMap(({ address, read: { source } }) => ("id" in source ? { address, id: source.id } : [])),
    };
    const adopted = adoptees.map(({ object, address }) => ({
      object,
      address,
      changes: changedMembers(changes.get(address)),
    }));
    return { adopted, skipped, written };
  }
  return { adopted: [], skipped };
}

/** Why the plan speaks against some objects. */
function objections(
  adoptees: readonly Adoptee[],
  { diagnostics }: DraftPlan,
  changes: ReadonlyMap<string, ResourceInstanceChange>,
  { ends }: RenderedCode,
  file: string,
): ReadonlyMap<Adoptee, string> {
  const errors = new Map<string | undefined, Diagnostic>();
  for (const error of diagnostics.filter(({ severity }) => severity === "error")) {
    const { subject, address } = error;
    const isInFile = subject !== undefined && path.basename(subject.filename) === path.basename(file);
    errors.set(isInFile ? ends.find(({ line }) => subject.start.line <= line)?.address : address, error);
  }
  const reasonFor = ({ address }: Adoptee): string | undefined => {
    const [error, planned] = [errors.get(address), changes.get(address)];
    return error === undefined ? objectionTo(planned) : `its plan fails: ${firstError([error])}`;
  };
  return new Map(adoptees.flatMap((each) => [reasonFor(each) ?? []].flat().map((reason) => [each, reason] as const)));
}

function lostSettings(adoptees: readonly Adoptee[]): readonly Diagnostic[] {
  const lines = adoptees.flatMap(({ address, lost = [] }) => (lost.length > 0 ? `${address}: ${lost.join(", ")}` : []));
  const detail = `The provider does not accept these values as it has returned them. The existing objects keep them, but new ones would lack them, so add them by hand.\n\n${abridge(lines, 20).join("\n")}`;
  return lines.length === 0 ? [] : [{ severity: "warning", summary: "Some settings are not in the code", detail }];
}

function unproved(reasons: ReadonlyMap<Adoptee, string>): Diagnostic {
  const lines = abridge(
    Array.from(reasons, ([{ address }, reason]) => `${address}: ${reason}`),
    10,
  );
  const detail = `Nothing was written. Leave these objects out with -name or -tag.\n\n${lines.join("\n")}`;
  return { severity: "error", summary: "The plan does not keep the objects", detail };
}
