import { formatAbsResourceInstance } from "@landform/addrs";
import { formatPath, type Path, type PathStep, stringValue } from "@landform/cty";
import { abridge, escapeLine, formatCount, memoize, type SourceLookup, type SourceRange } from "@landform/diagnostics";
import { isValidIdentifier } from "@landform/hcl";
import type {
  Action,
  ActionReason,
  AttributeCause,
  Cause,
  DataPlace,
  Explanation,
  Origin,
  OutputChange,
  OutputExplanation,
  ReadObstacles,
  ResourceInstanceChange,
  Written,
} from "@landform/plan";
import { formatRuleSettings } from "@landform/plan";
import type { CauseStep } from "@landform/plan-view/review";
import { withDoubtedSettings } from "./doubted-settings.js";
import { likelyOrigins } from "./likely-origins.js";
import { sourceExcerpt } from "./source-excerpt.js";

/** An explanation as a tree of sentences: the root is the change, and its descendants are the causes. */
export function causeSteps(explanation: Explanation | OutputExplanation, sources: SourceLookup): CauseStep {
  if (!("causes" in explanation)) return outputStep(explanation, sources);
  const steps = explanation.causes.map((cause) => ({
    ...causeStep(cause, sources),
    ...(cause.kind === "attribute" && { attribute: escapeLine(attributeName(cause.path)) }),
    ...(isDecisive(cause) && { isDecisive: true }),
    ...outsideOf(cause),
  }));
  return { steps, ...changeStep(explanation.change) };
}

function step(text: string, steps: readonly CauseStep[] = []): CauseStep {
  return { text: escapeLine(text), ...(steps.length > 0 && { steps }) };
}

function outputStep({ change, written }: OutputExplanation, sources: SourceLookup): CauseStep {
  const name = `output.${change.name}`;
  if (change.action === "no-op") return step(`${name} stays as it is`);
  const steps = written === undefined ? [step("it is not declared any more")] : writtenSteps(written, sources);
  return step(`${name} ${outputWords(change)}`, steps);
}

function outputWords({ action, after }: OutputChange): string {
  if (action === "delete") return "will be removed";
  const verb = action === "create" ? "will be new" : "will change";
  return after.kind === "unknown" ? `${verb} (known after apply)` : verb;
}

function changeStep(change: ResourceInstanceChange): CauseStep {
  const address = escapeLine(nameOf(change));
  return { text: `${address} ${actionWords[change.change.action]}`, address };
}

const actionWords: Readonly<Record<Action, string>> = {
  "no-op": "stays as it is",
  create: "will be created",
  read: "will be read during apply",
  update: "will be updated in-place",
  delete: "will be destroyed",
  "delete-then-create": "must be replaced",
  "create-then-delete": "must be replaced",
  forget: "will no longer be managed, but not destroyed",
  "create-then-forget": "must be replaced",
  "forget-then-create": "must be replaced",
};

function nameOf({ address, deposedKey }: ResourceInstanceChange): string {
  const name = formatAbsResourceInstance(address);
  return deposedKey === undefined ? name : `${name} (deposed object ${deposedKey})`;
}

function isDecisive(cause: Cause): boolean {
  if (cause.kind === "attribute") return cause.forcesReplacement;
  return ["tainted", "requested", "triggered", "noPlace", "leftOver", "destroyAll"].includes(cause.kind);
}

function outsideOf(cause: Cause): Pick<CauseStep, "outside"> {
  if (cause.kind === "vanished") return { outside: "undone" };
  if (cause.kind !== "attribute" || !cause.changedOutside) return {};
  return { outside: cause.undoesOutside ? "undone" : "overwritten" };
}

function causeStep(cause: Cause, sources: SourceLookup): CauseStep {
  const at = (written: Written | undefined) => writtenSteps(written, sources);
  switch (cause.kind) {
    case "new":
      return step("the object does not exist yet", [...at(cause.declared), ...at(cause.repetition)]);
    case "vanished":
      return step("the object was deleted or replaced outside");
    case "moved":
      return cause.statement === undefined
        ? step(`it was ${cause.from} before its count was changed`)
        : step(`it was ${cause.from} before it was moved`, [sourceStep(cause.statement, sources)]);
    case "imported":
      return step("an existing object is imported");
    case "tainted":
      return step('the object is tainted: its creation failed or was interrupted, or "taint" was run on it');
    case "requested":
      return step("-replace asks for it");
    case "triggered":
      return step("replace_triggered_by names something that changes", at(cause.trigger));
    case "attribute":
      return step(attributeWords(cause), [
        ...withDoubtedSettings(writtenSteps(cause.written, cause.isSensitive ? noSources : sources)),
        ...rivalAdvice(cause),
      ]);
    case "sensitivity":
      return step("different attributes are now sensitive");
    case "computed":
      return step(`the provider recomputes ${cause.paths.map(attributeName).join(", ")}`);
    case "noPlace":
      return step(
        cause.reason === undefined ? "it is no longer in the configuration" : reasonWords[cause.reason],
        at(cause.written),
      );
    case "rule":
      return step(
        `the lifecycle rule ${cause.rule.pattern.text} applies: ${formatRuleSettings(cause.rule)}`,
        cause.range === undefined ? [] : [sourceStep(cause.range, sources)],
      );
    case "leftOver":
      return step("it is left over from an unfinished replacement");
    case "readLater":
      return step(reasonWords[cause.reason], [
        ...(cause.isUntraced ? [notTraced] : originSteps(cause.waitsFor, sources)),
        ...readAdvice(cause.heldBy),
      ]);
    case "destroyAll":
      return step("the plan destroys everything");
  }
}

function rivalAdvice({ path, rivals }: AttributeCause): readonly CauseStep[] {
  if (rivals === undefined) return [];
  const name = attributeName(path.slice(0, 1));
  return advice(
    `the change of ${name} undoes the work of ${abridge(rivals, 3).join(", ")}. Manage ${name} in only one of these blocks, or add it to ignore_changes here`,
  );
}

function readAdvice(heldBy: ReadObstacles | undefined): readonly CauseStep[] {
  if (heldBy === undefined) return [];
  const { references, dependsOn } = heldBy;
  const edits = [
    ...(references.length > 0 ? [`move its references to ${references.join(", ")} into local values`] : []),
    ...(dependsOn.length > 0 ? [`remove depends_on from ${dependsOn.join(", ")}`] : []),
  ];
  return advice(`its arguments are known. If it need not wait, ${edits.join(" and ")}, and the plan shows its result`);
}

function advice(text: string): readonly CauseStep[] {
  return [{ isAdvice: true, ...step(text) }];
}

const noSources: SourceLookup = { source: () => undefined };

/** Format a path as an expression would: `tags["a.b"]`, even if `tags` is an object. */
function attributeName(path: Path): string {
  const steps = path.map(
    (step): PathStep =>
      step.kind === "attribute" && !isValidIdentifier(step.name)
        ? { kind: "index", key: stringValue(step.name) }
        : step,
  );
  return formatPath(steps).replace(/^\./, "");
}

function attributeWords({
  path,
  forcesReplacement,
  isUnknown,
  changedOutside,
  rivals,
  written,
  isFromProvider,
}: AttributeCause): string {
  const notes = [
    ...(isUnknown ? ["known after apply"] : []),
    ...(changedOutside && rivals === undefined ? ["changed outside since the last run"] : []),
    ...(written === undefined ? ["not set by the configuration"] : []),
    ...(isFromProvider ? ["set by the provider block"] : []),
  ];
  const change = forcesReplacement ? "can't be changed in place" : "changes";
  return `${attributeName(path)} ${change}${notes.length === 0 ? "" : ` (${notes.join("; ")})`}`;
}

const reasonWords: Readonly<Record<ActionReason, string>> = {
  replace_because_tainted: "the object is tainted",
  replace_by_request: "-replace asks for it",
  replace_because_cannot_update: "it can't be changed in place",
  replace_by_triggers: "replace_triggered_by names something that changes",
  delete_because_no_resource_config: "its block is not in the configuration",
  delete_because_wrong_repetition: "the block has other instance keys: count or for_each was added or removed",
  delete_because_count_index: "its index is out of the range of count",
  delete_because_each_key: "its key is not in for_each",
  delete_because_no_module: "its module instance is not in the configuration",
  delete_because_no_move_target: "it was moved to a place that is not in the configuration",
  delete_because_enabled_false: "enabled is false",
  read_because_config_unknown: "its configuration is not known before apply",
  read_because_dependency_pending: "something that it depends on changes first",
  read_because_check_nested: "it is read again to verify a check block",
  forgot_because_lifecycle_destroy_in_state: "it was last applied with lifecycle { destroy = false }",
  forgot_because_lifecycle_destroy_in_config: "the configuration says lifecycle { destroy = false }",
};

function writtenSteps(written: Written | undefined, lookup: SourceLookup): readonly CauseStep[] {
  if (written === undefined) return [];
  const sources = written.mayBeSecret ? noSources : lookup;
  return [
    sourceStep(written.range, sources, written.hideStrings),
    ...(written.isUntraced ? [notTraced] : originSteps(likelyOrigins(written.origins), sources)),
  ];
}

/** It stands in place of the settings where the cause begins, so the short views show it too. */
const notTraced: CauseStep = {
  text: "not traced, because the plan is too large to follow every value to its source",
  isSetting: true,
};

/** Uncertain origins stand under one heading, which also covers everything below them. */
function originSteps(origins: readonly Origin[], sources: SourceLookup): readonly CauseStep[] {
  const isUnderHeading = ({ isUncertain = false, data }: Origin): boolean => isUncertain && data === undefined;
  const certain = siblingSteps(
    origins.filter((origin) => !isUnderHeading(origin)),
    sources,
  );
  const uncertain = origins.filter(isUnderHeading).map((origin) => originStep(origin, sources));
  return uncertain.length === 0 ? certain : [...certain, step("may come from:", uncertain)];
}

const maxListedPlaces = 20;

function siblingSteps(origins: readonly Origin[], sources: SourceLookup): readonly CauseStep[] {
  const steps = origins.map((origin) => originStep(origin, sources));
  const places = steps.filter(({ isData }) => isData);
  if (places.length <= maxListedPlaces + 1) return steps;
  const omitted = places.slice(maxListedPlaces);
  return [
    ...places.slice(0, maxListedPlaces),
    { text: `and ${formatCount(omitted.length)} more places`, omitted },
    ...steps.filter(({ isData }) => !isData),
  ];
}

const maxListedChanges = 10;

function originStep(origin: Origin, lookup: SourceLookup): CauseStep {
  const { name, range, setBy, changes, from, hideStrings, changedOutside, isUncertain, hasNewValue, isRival } = origin;
  if (origin.data) return dataStep(origin.data, isUncertain);
  const sources = origin.mayBeSecret ? noSources : lookup;
  const line = range && (setBy ? settingStep(name, setBy, range) : sourceStep(range, sources, hideStrings));
  const named = step(`${name}${changedOutside ? " (changed outside since the last run)" : ""}`, [
    ...(line === undefined ? [] : [withDoubtOf(origin, line)]),
    ...changes.slice(0, maxListedChanges).map(changeStep),
    ...(changes.length > maxListedChanges ? [step(`and ${changes.length - maxListedChanges} more`)] : []),
    ...(isUncertain ? siblingSteps(from, sources) : originSteps(from, sources)),
  ]);
  const isDerived = line !== undefined && from.length > 0 && origin.role !== "none";
  const traced = isDerived ? { isDerived, ...named } : named;
  const judged = hasNewValue ? { hasNewValue, ...traced } : traced;
  return isRival ? { isRival, ...judged } : judged;
}

/** An uncertain origin stands under a heading that says so. The setting of a fallback states its own doubt. */
function withDoubtOf({ isUncertain, isFallback }: Origin, line: CauseStep): CauseStep {
  if (!isUncertain && !isFallback) return line;
  const text =
    line.isSetting && !isUncertain ? `${line.text} (a cause if this changed since the last apply)` : line.text;
  return { isUncertain: true, ...line, text };
}

const evidenceWords: Readonly<Record<NonNullable<DataPlace["evidence"]>, string>> = {
  "new-value": "has the new value",
  changed: "differs from the old value",
  key: "has the new key",
  missing: "does not exist",
  bundle: "is the entry of the changed bundle",
};

/** Nothing of a data file is quoted, because nothing marks the secrets in it. */
function dataStep({ filename, line, evidence }: DataPlace, isUncertain = false): CauseStep {
  return {
    location: escapeLine(line === undefined ? filename : `${filename}:${line}`),
    text: `${evidence ? evidenceWords[evidence] : ""}${isUncertain ? " (a cause if this changed since the last apply)" : ""}`.trimStart(),
    isSetting: true,
    isData: true,
    ...(evidence && { hasNewValue: true }),
  };
}

/** A server's job passes each variable in such a file, which its user never sees. */
const serverVariableFile = /\/run-\w+\/work\/variables\/(run|workspace|priority)\.([^.]+)\.tfvars(?:\.json)?$/;

/** It names the place and never the value, which can be a secret that nothing marks. */
function settingStep(name: string, setBy: NonNullable<Origin["setBy"]>, declaration: SourceRange): CauseStep {
  const variable = /\bvar\.([^.[]+)/.exec(name)?.[1] ?? name;
  const setting = (text: string, filename?: string, line?: number): CauseStep => ({
    ...step(text),
    ...(filename !== undefined && { location: `${escapeLine(filename)}:${line}` }),
    isSetting: true,
  });
  switch (setBy.kind) {
    case "file": {
      const [, owner, key] = serverVariableFile.exec(setBy.filename) ?? [];
      if (key !== variable) return setting(`sets ${variable}`, setBy.filename, setBy.line);
      return setting(`${owner === "run" ? "the run" : "the workspace"} sets ${variable}`);
    }
    case "default":
      return setting(`default of ${variable}`, declaration.filename, declaration.start.line);
    case "command-line":
      return setting(`-var sets ${variable}`);
    case "environment":
      return setBy.place
        ? setting(`sets ${variable}`, setBy.place.filename, setBy.place.line)
        : setting(`TF_VAR_${variable} sets ${variable}`);
  }
}

/** The instances of a block quote the same lines. */
const sourceSteps = memoize((sources: SourceLookup) => ({
  withStrings: memoize((range: SourceRange) => quote(range, sources, false)),
  withoutStrings: memoize((range: SourceRange) => quote(range, sources, true)),
}));

function sourceStep(range: SourceRange, sources: SourceLookup, hideStrings = false): CauseStep {
  const { withStrings, withoutStrings } = sourceSteps(sources);
  return hideStrings ? withoutStrings(range) : withStrings(range);
}

function quote(range: SourceRange, sources: SourceLookup, hideStrings: boolean): CauseStep {
  const location = `${escapeLine(range.filename)}:${range.start.line}`;
  // Without the blanks that align the argument with its neighbours.
  return { location, ...step(sourceExcerpt(range, sources, hideStrings).replace(/^(\S+) +=/, "$1 =")) };
}
