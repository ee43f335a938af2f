import { formatConfigResource } from "@landform/addrs";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ResourceVertex } from "../../graph/vertex.js";
import { valueAt } from "../../resource/value-at.js";
import { argumentsAt, type ChangedBlocks } from "../common/changed-blocks.js";
import { equalAt, isChangedIn, isIdMadeOf, namesOf } from "../common/object-names.js";
import type { Sources } from "../common/value-sources.js";
import { hasSideEffects, isForcedByArguments, mayStayEqual } from "./forcing-values.js";

/**
 * The blocks whose planned replacements a replacement relies on:
 *
 * - A successor that is created first takes its new name, or the new parent in which its name is free, from them.
 * - Provisioners that run only because of them expect new objects, such as an empty database to seed.
 * - A random value with `keepers` exists to give each new object another name.
 */
export function blocksNeededBy(planned: ResourceInstanceChange, blocks: ChangedBlocks): readonly ResourceVertex[] {
  const block = blocks.blockOf(planned);
  if (block === undefined) return [];
  if (mayCollideWithItself(planned, blocks)) return blocksInNameOf(planned, blocks);
  const forcing = blocks.behind([...blocks.forcingSourcesOf(planned), ...blocks.elementSourcesOf(planned)]);
  if (hasSideEffects(block) && isForcedByArguments(planned) && mayStayEqual(planned, blocks)) return forcing;
  if (hasSideEffects(block) && planned.reason === "replace_by_triggers") {
    const triggers = blocks.sources.ofExpressions(block.module, block.config.lifecycle.replaceTriggeredBy);
    return [...forcing, ...blocks.behind([triggers])];
  }
  const hasName = namesOf(planned.change.before, blocks.schemaOf(planned)).length > 0;
  const naming = hasName ? blocks.behind(nameSourcesOf(planned, blocks)) : forcing;
  return forcing.filter((source) => {
    const [change] = blocks.changesOf(formatConfigResource(source.address));
    return naming.includes(source) && change !== undefined && blocks.schemaOf(change).attributes.has("keepers");
  });
}

/** The blocks that may give a new object its name or its parent. Without a present object to compare, any argument may. */
export function blocksInNameOf(planned: ResourceInstanceChange, blocks: ChangedBlocks): readonly ResourceVertex[] {
  const isCompared = planned.change.action !== "create" && planned.reason !== "replace_because_tainted";
  if (!isCompared) return blocks.behind(blocks.allSourcesOf(planned));
  return blocks.behind([...blocks.forcingSourcesOf(planned), ...nameSourcesOf(planned, blocks)]);
}

/** The blocks from which an update takes a name that is not known yet. Names that shift are free only if those values are new. */
export function blocksInUnknownName(planned: ResourceInstanceChange, blocks: ChangedBlocks): readonly ResourceVertex[] {
  const { before, after } = planned.change;
  const isUnknown = namesOf(before, blocks.schemaOf(planned)).some(
    ({ path }) => valueAt(after, path)?.kind === "unknown",
  );
  return isUnknown ? blocks.behind(nameSourcesOf(planned, blocks)) : [];
}

/** The ephemeral resources from which a new object gets a value that the present one cannot have. */
export function ephemeralsUsedBy(planned: ResourceInstanceChange, blocks: ChangedBlocks): readonly ResourceVertex[] {
  const inputs = blocks.inputsOf(planned);
  const used = inputs === undefined ? [] : [...inputs.ephemeralsInArguments, ...inputs.ephemeralsInProvisioners];
  return used.filter(({ config }) => !storedSecretType.test(config.type));
}

/** A type such as `vault_kv_secret_v2` reads the same value in every apply. */
const storedSecretType = /_(?:secret|parameter)(?:_version|_v\d+)?$/;

/** A name that the service generates, as with `name_prefix`, is unknown in the plan although it has no source. */
function mayCollideWithItself(planned: ResourceInstanceChange, blocks: ChangedBlocks): boolean {
  const { action, before, after } = planned.change;
  if (action !== "create-then-delete") return false;
  const schema = blocks.schemaOf(planned);
  const names = namesOf(before, schema);
  if (names.length === 0) return isIdMadeOf(before, before, schema);
  // Among several objects of a type, a new name may be the old one of another.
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
