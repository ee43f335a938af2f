import { DiagnosticList } from "@landform/diagnostics";
import { tofuFunctions } from "./built-ins.js";
import { earliestAllowed } from "./check-release.js";
import { evaluateSection } from "./config-file.js";
import { hasTofuFunctions, pinnedSeries, type Series } from "./pinned-release.js";
import { textIn } from "./section.js";
import { UnitScope } from "./unit-scope.js";

/** Finds, once for each unit, the release of Terragrunt whose built-in functions it gets. */
export class RequestedReleases {
  readonly #seriesByFile = new Map<string, Series | undefined>();
  #hasPrintedNotice = false;

  /** The series in which the unit of `scope` calls the function `name`. Undefined if nothing says. */
  seriesForCall(name: string, scope: UnitScope | undefined): Series | undefined {
    if (scope === undefined) return undefined;
    const { file, directory, evaluation } = scope;
    if (!this.#seriesByFile.has(file.path)) {
      // The constraint may call functions too.
      this.#seriesByFile.set(file.path, undefined);
      this.#seriesByFile.set(file.path, pinnedSeries(directory) ?? seriesOfConstraint(scope));
    }
    const series = this.#seriesByFile.get(file.path);
    if (!tofuFunctions.test(name)) return series;
    const isPinned = pinnedSeries(directory, evaluation.noteRead) !== undefined;
    if (!isPinned && !hasTofuFunctions(series) && !this.#hasPrintedNotice) {
      this.#hasPrintedNotice = true;
      evaluation.onOutput?.(
        `${name} needs Terragrunt 1.2, so the call fails, also inside try and can. Write your release in .terragrunt-version.\n`,
      );
    }
    return series;
  }
}

/** The first series that `terragrunt_version_constraint` allows. */
function seriesOfConstraint(unit: UnitScope): Series | undefined {
  if (unit.file.top.type !== "file") return undefined;
  // The unit's own scope may be in the middle of a value that the constraint needs, and would report a cycle.
  const diags = new DiagnosticList();
  const scope = new UnitScope(unit.file, { ...unit.evaluation, diags });
  const name = "terragrunt_version_constraint";
  const file = scope.mergedFiles().findLast(({ top }) => top.attributes.has(name));
  const constraint = file && textIn(evaluateSection(file.top, scope.scopeOf(file), diags, [name]), name);
  return constraint ? earliestAllowed(constraint) : undefined;
}
