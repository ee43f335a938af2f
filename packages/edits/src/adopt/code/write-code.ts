import path from "node:path";
import { formatAbsResourceInstance } from "@landform/addrs";
import { withoutMarksDeep } from "@landform/cty";
import { abridge, type Diagnostic, type DiagnosticList, hasErrors } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { Plan, ResourceInstanceChange } from "@landform/plan";
import { openRepository } from "@landform/repository";
import { Draft } from "../../files/draft.js";
import { writeDraft } from "../../files/write-draft.js";
import type { SkippedObject, WrittenCode } from "../adoption.js";
import type { FoundObject } from "../objects/find-objects.js";
import { firstError } from "../objects/read-object.js";
import type { AdoptSession, DraftPlan } from "../session.js";
import { type CodeInput, chooseBlocks } from "./choose-blocks.js";
import { managedTargets } from "./managed-targets.js";
import { type Adoptee, type RenderedCode, renderFiles } from "./render-files.js";
import { differences } from "./trials.js";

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
    diags.addAll(await writeDraft(saved));
    if (diags.hasErrors) break;
    diags.addAll(await sharedModuleWarning(session));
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

/** `adopted.tf` and `adopted_imports.tf`, with a number if the module has either. OpenTofu would prefer a `.tofu` file. */
async function newFiles({ project }: AdoptSession): Promise<{ readonly resources: string; readonly imports: string }> {
  const present = new Set(
    ((await project.files.list(project.directory)) ?? []).map((name) => name.toLowerCase().split(".")[0]),
  );
  for (let number = 1; ; number++) {
    const stem = number === 1 ? "adopted" : `adopted_${number}`;
    const fileOf = (name: string): string => path.resolve(project.directory, `${name}.tf`);
    if (!present.has(stem) && !present.has(`${stem}_imports`))
      return { resources: fileOf(stem), imports: fileOf(`${stem}_imports`) };
  }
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
    if (error !== undefined) return `its plan fails: ${firstError([error])}`;
    if (planned === undefined) return undefined;
    if (planned.change.importing === undefined) return "the plan does not import it";
    const isKept = planned.change.action === "no-op" || planned.change.action === "update";
    const causes = planned.requiredReplace.flatMap(([first]) => (first?.kind === "attribute" ? first.name : []));
    return isKept ? undefined : `the plan would replace it, because of ${[...new Set(causes)].join(", ")}`;
  };
  return new Map(adoptees.flatMap((each) => [reasonFor(each) ?? []].flat().map((reason) => [each, reason] as const)));
}

function unproved(reasons: ReadonlyMap<Adoptee, string>): Diagnostic {
  const lines = abridge(
    Array.from(reasons, ([{ address }, reason]) => `${address}: ${reason}`),
    10,
  );
  const detail = `Nothing was written. Leave these objects out with -name or -tag.\n\n${lines.join("\n")}`;
  return { severity: "error", summary: "The plan does not keep the objects", detail };
}

function changedMembers(planned: ResourceInstanceChange | undefined): readonly string[] {
  if (planned === undefined || planned.change.action === "no-op") return [];
  const { before, after } = planned.change;
  const changed = [...differences(withoutMarksDeep(before).value, withoutMarksDeep(after).value).keys()];
  return changed.length > 0 ? changed : ["(a value becomes sensitive)"];
}

function countsOf({ changes }: Plan): WrittenCode["plan"] {
  const managed = changes.filter(({ address }) => address.resource.mode === "managed");
  const count = (word: string): number => managed.filter(({ change }) => change.action.includes(word)).length;
  const imported = managed.filter(({ change }) => change.importing !== undefined).length;
  return { import: imported, add: count("create"), change: count("update"), destroy: count("delete") };
}

/** The objects exist for one environment, but a resource block is for all that run the module. */
async function sharedModuleWarning({ project, root: { roots } }: AdoptSession): Promise<readonly Diagnostic[]> {
  const environments = roots ? await openRepository(roots).environmentsOf(project.directory) : [];
  if (environments.length < 2) return [];
  const names = abridge(
    environments.map(({ name }) => name),
    5,
  ).join(", ");
  const detail = `This module runs as ${names}. Each would import the same objects. Before you apply another one, give the new blocks a count that limits them to this one.`;
  return [{ severity: "warning", summary: "The new code is for one environment", detail }];
}
