import {
  configResourceOf,
  formatAbsResourceInstance,
  formatConfigResource,
  formatModule,
  moduleOf,
} from "@landform/addrs";
import { moduleAt } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import { commandFor, type Dialect, shellWord } from "@landform/dialect";
import { errorAt, warningAt } from "../../diagnostics.js";
import { removalOf, removedBlocks } from "../../refactoring/removed-blocks.js";
import { type Collision, findCollisions } from "./find-collisions.js";
import type { ManagedObject, PlannedRoot } from "./managed-objects.js";

export interface SharedObjectProblem {
  readonly root: PlannedRoot;
  readonly diagnostic: Diagnostic;
}

/**
 * Report the addresses that manage the same remote object.
 *
 * Each block that is proven to destroy an object which another address still manages gets an error. If there is no such
 * error, each pair of blocks that share an object gets a warning. A plan with `exact = true` gets only warnings. If
 * several `roots` are given, only pairs from different root modules are reported.
 */
export function sharedObjectProblems(roots: readonly PlannedRoot[], dialect: Dialect): readonly SharedObjectProblem[] {
  const all = findCollisions(roots);
  const losses = all.filter(({ kind }) => kind === "loss");
  const isRefused = losses.some(({ touched }) => touched.root.plan.exact !== true);
  // Each pair of addresses gets only one message. Sort deletions first, so that the message is about the deletion if
  // there is one.
  const deletionsFirst = all.toSorted(
    (a, b) => Number(b.touched.fate === "destroyed") - Number(a.touched.fate === "destroyed"),
  );
  return [...Map.groupBy(isRefused ? losses : deletionsFirst, mistakeOf).values()].flatMap((collisions) => {
    const [first] = collisions;
    if (first === undefined) return [];
    const diagnostic = first.kind === "loss" ? refusal(first, collisions, dialect) : warning(first);
    return [{ root: first.touched.root, diagnostic }];
  });
}

/**
 * The key by which collisions are grouped into one message. All instances of a block share a key, as do all objects of
 * a deleted module, and both directions of a pair.
 */
function mistakeOf({ touched, other, kind }: Collision): string {
  if (kind === "loss") return `${touched.root.name}:${deletedModuleOf(touched) ?? blockName(touched)}`;
  return JSON.stringify([touched, other].map((managed) => `${managed.root.name}:${blockName(managed)}`).toSorted());
}

function warning(collision: Collision): Diagnostic {
  const { touched, other, kind } = collision;
  const relation =
    kind === "unproved" ? "may be the same remote object, although their values differ" : "are the same remote object";
  const detail = `${described(touched)} and ${described(other)} ${relation}. ${adviceFor(collision)}`;
  return warningAt(touched.block?.range, "Two addresses hold one object", detail);
}

function adviceFor({ touched, other, kind }: Collision): string {
  const check = "The apply then checks that the object at the second address still exists.";
  if (kind === "allowed")
    return `allow_shared_destroy in landform.hcl lets this plan destroy the object at the first address. ${check}`;
  if (kind === "replaced")
    return `Replacing the first deletes the object and its data for both. ${check} To avoid this, declare the object only once.`;
  if (touched.fate === "destroyed")
    return `This plan destroys the first. ${check} If they are the same object, remove the first address with "state rm" instead.`;
  return touched.fate === "created" || other.fate === "created"
    ? "The creation will fail or overwrite the other. Give each its own name, or declare the object only once."
    : "Each can undo the changes of the other. Remove one of them, and the next plan shows how to keep the object.";
}

function refusal({ touched, other }: Collision, all: readonly Collision[], dialect: Dialect): Diagnostic {
  const module = deletedModuleOf(touched);
  const group = module === undefined ? "its block's instances" : `the objects in ${module}`;
  const rest = all.length > 1 ? ` The same holds for ${all.length - 1} more of ${group}.` : "";
  const problem = `This plan would destroy ${described(touched)}, but ${described(other)} is the same remote object and is still in the configuration.${rest}`;
  const place = touched.root.name === undefined ? "" : ` in ${touched.root.name}`;
  const addresses = all.map((each) => shellWord(formatAbsResourceInstance(each.touched.previousAddress)));
  const command = commandFor({ ...dialect.target, root: touched.root.name ?? dialect.target?.root });
  const kept = module === undefined ? "it" : "it and the module's other objects, which may be shared too";
  const remedy = fitsRemovedBlock(touched, all.length, dialect)
    ? `${kept}, add this block to the root module${place}:\n\n  removed {\n    from = ${module ?? blockName(touched)}\n    lifecycle {\n      destroy = false\n    }\n  }`
    : `it, run this command and plan again:\n\n  ${command} state rm ${addresses.join(" ")}`;
  const labels = all.map((each) => JSON.stringify(formatAbsResourceInstance(each.touched.address)));
  const rules = labels.map((label) => `  lifecycle ${label} { allow_shared_destroy = true }`).join("\n");
  const override = `If you know that nothing would be lost, add this to landform.hcl${place}:\n\n${rules}`;
  const advice = `To destroy the object, remove both. To keep ${remedy}`;
  const subject = touched.block ?? (other.root === touched.root ? other.block : undefined);
  const summary = "Object is still declared at another address";
  return touched.root.plan.exact === true
    ? warningAt(subject?.range, summary, `${problem}\n\n${advice}`)
    : errorAt(subject?.range, summary, `${problem}\n\n${override}\n\n${advice}`);
}

/**
 * Whether to suggest a `removed` block rather than `state rm`. A `removed` block keeps every instance of a deleted
 * block, so it fits only if all instances are shared, or if their whole module is deleted.
 */
function fitsRemovedBlock(managed: ManagedObject, sharedCount: number, dialect: Dialect): boolean {
  const { config, plan } = managed.root;
  if (managed.block !== undefined || plan.mode !== "normal") return false;
  if (removalOf(removedBlocks(config, dialect), configResourceOf(managed.address), dialect) !== undefined) return false;
  if (deletedModuleOf(managed) !== undefined) return true;
  const name = blockName(managed);
  return plan.changes.filter((change) => blockName(change) === name).length === sharedCount;
}

/**
 * The outermost module around the object whose `module` block has been deleted. The advice then keeps that whole
 * module: if it was a copy of another, it may also share objects that cannot be matched by ID, such as a bucket's
 * policy.
 */
function deletedModuleOf({ root, address }: ManagedObject): string | undefined {
  const names = moduleOf(address.module);
  const paths = names.map((_, index) => names.slice(0, index + 1));
  const deleted = paths.find((path) => moduleAt(root.config, path) === undefined);
  return deleted && formatModule(deleted);
}

function blockName({ address }: Pick<ManagedObject, "address">): string {
  return formatConfigResource(configResourceOf(address));
}

/** An object's address and source location, for a message. Its ID is never shown, because it may be a secret. */
function described({ root, address, block }: ManagedObject): string {
  const name = `${formatAbsResourceInstance(address)}${root.name === undefined ? "" : ` of ${root.name}`}`;
  return block === undefined ? name : `${name} (${block.range.filename} line ${block.range.start.line})`;
}
