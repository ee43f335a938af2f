import { formatConfigResource } from "@landform/addrs";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ResourceVertex } from "../../graph/vertex.js";
import { valueAt } from "../../resource/value-at.js";
import { argumentsAt, type ChangedBlocks } from "../common/changed-blocks.js";
import { equalAt, isChangedIn, isIdMadeOf, namesOf } from "../common/object-names.js";
import type { Sources } from "../common/value-sources.js";
import { hasSideEffects, isForcedByArguments, mayStayEqual } from "./forcing-values.js";

/**
 * The blocks whose replacements must not be skipped if the replacement `planned` is made. There are three cases:
 *
 * - With `create_before_destroy`, the new object needs a new name or a new parent from them, or it would collide with
 *   the old object.
 * - `planned` has provisioners and is replaced only because of them. The provisioners expect new objects, such as an
 *   empty database to seed.
 * - They are random values with `keepers`, which exist to give each new object a different name.
 */
export function blocksNeededBy(planned: ResourceInstanceChange, blocks: ChangedBlocks): readonly ResourceVertex[] {
  const block = blocks.blockOf(planned);
  if (block === undefined) return [];
  if (mayCollideWithItself(planned, blocks)) return blocksInNameOf(planned, blocks);
  const forcing = blocks.suppliersOf([...blocks.forcingSourcesOf(planned), ...blocks.elementSourcesOf(planned)]);
  if (hasSideEffects(block) && isForcedByArguments(planned) && mayStayEqual(planned, blocks)) return forcing;
  if (hasSideEffects(block) && planned.reason === "replace_by_triggers") {
    const triggers = blocks.sources.ofExpressions(block.module, block.config.lifecycle.replaceTriggeredBy);
    return [...forcing, ...blocks.suppliersOf([triggers])];
  }
  const hasName = namesOf(planned.change.before, blocks.schemaOf(planned)).length > 0;
  const naming = hasName ? blocks.suppliersOf(nameSourcesOf(planned, blocks)) : forcing;
  return forcing.filter((source) => {
    const [change] = blocks.changesOf(formatConfigResource(source.address));
    return naming.includes(source) && change !== undefined && blocks.schemaOf(change).attributes.has("keepers");
  });
}

/**
 * The blocks from which a new object may get its name or its parent. For a creation or a tainted object, the plan does
 * not show which arguments matter, so the blocks behind all arguments count.
 */
export function blocksInNameOf(planned: ResourceInstanceChange, blocks: ChangedBlocks): readonly ResourceVertex[] {
  const isCompared = planned.change.action !== "create" && planned.reason !== "replace_because_tainted";
  if (!isCompared) return blocks.suppliersOf(blocks.allSourcesOf(planned));
  return blocks.suppliersOf([...blocks.forcingSourcesOf(planned), ...nameSourcesOf(planned, blocks)]);
}

/**
 * The blocks from which an update takes a new name that is still unknown. If the names shift between the instances of a
 * list, the new name is free only if those blocks are really replaced.
 */
export function blocksInUnknownName(planned: ResourceInstanceChange, blocks: ChangedBlocks): readonly ResourceVertex[] {
  const { before, after } = planned.change;
  const isUnknown = namesOf(before, blocks.schemaOf(planned)).some(
    ({ path }) => valueAt(after, path)?.kind === "unknown",
  );
  return isUnknown ? blocks.suppliersOf(nameSourcesOf(planned, blocks)) : [];
}

/**
 * The ephemeral resources that give a new object a value which the existing object cannot have, such as a newly
 * generated password.
 */
export function ephemeralsUsedBy(planned: ResourceInstanceChange, blocks: ChangedBlocks): readonly ResourceVertex[] {
  const inputs = blocks.inputsOf(planned);
  const used = inputs === undefined ? [] : [...inputs.ephemeralsInArguments, ...inputs.ephemeralsInProvisioners];
  return used.filter(({ config }) => !storedSecretType.test(config.type));
}

/**
 * Ephemeral types that read a stored secret, such as `vault_kv_secret_v2`. They return the same value in every apply.
 */
const storedSecretType = /_(?:secret|parameter)(?:_version|_v\d+)?$/;

/**
 * Whether the new object of a `create_before_destroy` replacement may get a name that is still in use. A name that the
 * service generates, as with `name_prefix`, cannot collide: it is unknown in the plan, but refers to no other block.
 */
function mayCollideWithItself(planned: ResourceInstanceChange, blocks: ChangedBlocks): boolean {
  const { action, before, after } = planned.change;
  if (action !== "create-then-delete") return false;
  const schema = blocks.schemaOf(planned);
  const names = namesOf(before, schema);
  if (names.length === 0) return isIdMadeOf(before, before, schema);
  // A changed name is safe only if the other changing objects of the type keep theirs. Otherwise the new name may be
  // the old name of one of them.
  const keepsName = ({ change }: ResourceInstanceChange): boolean =>
    change.action === "update" && names.every(({ path }) => equalAt(path, change.before, change.after));
  const isRenamed = names.every((name) => isChangedIn(after, name));
  if (isRenamed && blocks.changesOfType(planned).every((other) => other === planned || keepsName(other))) return false;
  return (
    names.some(({ path }) => valueAt(after, path)?.kind === "known") ||
    nameSourcesOf(planned, blocks).some(({ attributes }) => attributes.size > 0)
  );
}

function nameSourcesOf(planned: ResourceInstanceChange, blocks: ChangedBlocks): readonly Sources[] {
  const names = namesOf(planned.change.before, blocks.schemaOf(planned));
  return [
    ...blocks.sourcesOf(planned, argumentsAt(names.map(({ path }) => path))),
    ...blocks.elementSourcesOf(planned),
  ];
}
