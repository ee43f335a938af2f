import { formatAbsResourceInstance } from "@landform/addrs";
import { commandFor, commandOf, type Dialect } from "@landform/dialect";
import { mayHaveCreated, type OpenOperation, type State } from "@landform/state";
import { type Assessment, distinct } from "./assess-journals.js";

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

/** Paragraphs with the commands that settle `creates`. Their lines are indented, which keeps views from wrapping them. */
export function settlingSteps(creates: readonly UnknownCreate[], dialect: Dialect): readonly string[] {
  // The reader of a server's log may use Terraform or OpenTofu, which lack this command.
  const recover = `${commandFor(dialect.target)} state recover`;
  const { create = [], replace = [], adoptable = [] } = Object.groupBy(creates, ({ kind }) => kind);
  const imports = create.map(
    ({ address, plannedAddress = address }) => `${commandOf(dialect)} import ${quote(plannedAddress)} ID`,
  );
  const adoptions = adoptable.map(({ address }) => `${recover} -adopt ${quote(address)}`);
  const replacements = replace.map(({ address }) => `- ${address}`);
  const discards = creates.map(({ address }) => `${recover} -discard ${quote(address)}`);
  return [
    ...step("If an object exists, import it by its ID:", imports),
    ...step("The journal has these objects. If they still belong here, add them:", adoptions),
    ...step(
      "These were being replaced. Look for a second object beside the state's, and delete it by hand:",
      replacements,
    ),
    ...step("If an object does not exist, or you have deleted it, discard its record:", discards),
  ];
}

function step(text: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [[text, ...lines].join("\n  ")];
}

function quote(address: string): string {
  return `'${address.replaceAll("'", "'\\''")}'`;
}
