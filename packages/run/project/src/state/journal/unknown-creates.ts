import { formatAbsResourceInstance } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { commandFor, commandOf, quotedWord } from "@landform/dialect";
import { mayHaveCreated, type OpenOperation, type State } from "@landform/state";
import type { Project } from "../../project.js";
import { type Assessment, distinct } from "./assess-journals.js";
import { repeatRiskAt } from "./repeat-risk.js";

/** An address for which an interrupted run may have created an object that the state lacks. */
export interface UnknownCreate {
  readonly address: string;
  /** Where the configuration declares the object now, if a plan has told. */
  readonly plannedAddress?: string | undefined;
  /**
   * - `create`: the outcome is unknown
   * - `replace`: the same, and the state has another object at the address
   * - `adoptable`: the object was created, and a pending journal has it
   */
  readonly kind: "create" | "replace" | "adoptable";
}

/** The creates that belong in the state's records. Those of pending journals stay in these. */
export function createsToRecord({ proven, unresolved }: Assessment): readonly OpenOperation[] {
  return distinct([...unresolved, ...(proven?.open.filter((each) => mayHaveCreated(each, proven.state)) ?? [])]);
}

/** Everything in `found` that another create would duplicate, once for each address. */
export function unknownCreatesOf(found: Assessment, stored: State): readonly UnknownCreate[] {
  const state = found.proven?.state ?? stored;
  const open = found.pending.flatMap((run) => run.open).filter((each) => mayHaveCreated(each, state));
  const adoptable = found.pending
    .flatMap((run) => run.objects)
    .filter(({ conflict }) => conflict === undefined)
    .map(({ record }): UnknownCreate => ({ address: formatAbsResourceInstance(record.address), kind: "adoptable" }));
  const all = [...[...createsToRecord(found), ...open].map(unknownCreate), ...adoptable];
  return [...new Map(all.map((each) => [each.address, each])).values()];
}

export function unknownCreate({ address, action }: OpenOperation): UnknownCreate {
  return { address: formatAbsResourceInstance(address), kind: action === "replace" ? action : "create" };
}

/** Whether a person must settle `create` before it is repeated. The values of a finished object may be in other objects. */
export function needsDecision({ address, kind }: UnknownCreate, config: ModuleNode): boolean {
  return kind === "adoptable" || repeatRiskAt(address, config) !== "none";
}

/** Paragraphs with the commands that settle `creates`. Their lines are indented, which keeps views from wrapping them. */
export function settlingSteps(
  creates: readonly UnknownCreate[],
  { dialect, root }: Pick<Project, "dialect" | "root">,
): readonly string[] {
  // The reader of a server's log may use Terraform or OpenTofu, which lack this command.
  const recover = `${commandFor(dialect.target)} state recover`;
  const groups = Object.groupBy(creates, ({ address, kind }) =>
    kind === "adoptable" || repeatRiskAt(address, root) === "duplicate" ? kind : "sideEffect",
  );
  const { create = [], replace = [], adoptable = [], sideEffect = [] } = groups;
  const imports = create.map(
    ({ address, plannedAddress = address }) => `${commandOf(dialect)} import ${quotedWord(plannedAddress)} ID`,
  );
  const listOf = (group: readonly UnknownCreate[]) => group.map(({ address }) => `- ${address}`);
  const commandsFor = (group: readonly UnknownCreate[], option: string) =>
    group.map(({ address }) => `${recover} ${option} ${quotedWord(address)}`);
  return [
    ...step("If an object exists, import it by its ID:", imports),
    ...step(
      "The interrupted apply created these objects, but did not save them in the state. If they still belong here, add them:",
      commandsFor(adoptable, "-adopt"),
    ),
    ...step(
      "These were being replaced. Look for a second object besides the one that is in the state, and delete it by hand:",
      listOf(replace),
    ),
    ...step(
      "These cannot exist twice, but their provisioners or actions may have run. If those must not run again, apply once without them:",
      listOf(sideEffect),
    ),
    ...step(
      "If an object does not exist, or creating it again does no harm, discard its record:",
      commandsFor(creates, "-discard"),
    ),
    ...step("To discard all records that are left:", creates.length > 1 ? [`${recover} -discard`] : []),
  ];
}

function step(text: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [[text, ...lines].join("\n  ")];
}
