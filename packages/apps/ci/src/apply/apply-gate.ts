import path from "node:path";
import { hasChanges, type RootPlan } from "@landform/multi-root";
import { markdownCode as code, markdownProse as prose } from "@landform/plan-view/review";
import {
  allValues,
  changesBeyondReview,
  type Difference,
  displayValue,
  shortenValue,
  unknownText,
} from "../compare/compare-changes.js";
import { allowsSelfApproval, ignoredAttributes, suggestReviewBlocks } from "../compare/review-rules.js";
import type { ShownChange, ShownRoot } from "../record/record.js";
import type { PullReview } from "../record/recorded-comment.js";
import { usesSameStateAsReviewedPlan } from "../record/root-state.js";
import { reviewedChangesFromVersion1 } from "../record/version-1.js";
import { type AffectedPlan, changesOfRoot, type RootChanges } from "../roots/plan-affected.js";
import { readsFile } from "../roots/reads-file.js";
import { checkoutDirectoryOf, currentAndFormerNames, formerDirectories } from "../roots/root-names.js";
import { type ApplyJob, rootStatuses } from "./apply-statuses.js";
import { type Approvals, type Authors, approvedPrefix, findApproval } from "./approval.js";
import { hashApprovalReasons, type Objection } from "./approval-codes.js";
import type { BranchHistory } from "./branch-history.js";

/** The inputs for deciding whether one root's plan may be applied. */
export interface GateInput {
  readonly history: BranchHistory;
  readonly affected: AffectedPlan;
  /** The number of commits since the root was last applied. */
  readonly backlog: number;
  /** Whether an earlier job or round may already have applied some of the changes. */
  readonly hasStarted: boolean;
  /** The plan that a person approved in an earlier round of this job, if any. */
  readonly approved: ShownRoot | undefined;
  readonly codes: readonly string[];
}

export interface Refusal extends Pick<Approvals, "approvers" | "unproven"> {
  readonly kind: "refused";
  readonly root: string;
  readonly objections: readonly Objection[];
  /** The full approval code that would allow this root to be applied. */
  readonly code: string;
  /** The authors of the changes. Set only if the root forbids self-approval. */
  readonly authors: Authors | undefined;
  /** The pull requests on which an approving comment counts, the most relevant first. */
  readonly pulls: readonly number[];
  /** The lines of suggested `review` blocks that would ignore the differing attributes. */
  readonly rules: readonly string[];
  readonly directory: string;
}

export type Judgement =
  | { readonly kind: "accepted" }
  | {
      readonly kind: "approved";
      readonly changes: RootChanges;
      readonly code: string;
      readonly approvers: readonly string[];
    }
  | Refusal;

/**
 * Decide whether a root's plan may be applied. It may if its addresses, actions and known values match the reviewed
 * plans, and every change to its files came through a planned pull request. Anything else needs an approval.
 */
export async function judgeRootPlan(job: ApplyJob, root: RootPlan, evidence: GateInput): Promise<Judgement> {
  const { history, affected, backlog, approved } = evidence;
  const { name } = root;
  const planned = await changesOfRoot(job, root);
  const reviews = await history.reviewsWithin(backlog);
  const names = currentAndFormerNames(affected.set, name);
  const counted = reviews.filter(({ record }) => record?.reviewed?.some((each) => names.includes(each.name)));
  const shown = counted.flatMap((review) => reviewedRootsOf(review, names, planned));
  const directory = checkoutDirectoryOf(job.checkout, affected.rootNamed(name));
  let differences = changesBeyondReview(shown, planned);
  const isIgnored = differences.length > 0 ? await ignoredAttributes(job.checkout, directory, history) : undefined;
  if (isIgnored) differences = changesBeyondReview(shown, planned, isIgnored);
  if (approved && changesBeyondReview([...shown, approved], planned, isIgnored).length === 0)
    return { kind: "accepted" };

  // Look back to the oldest base of the reviewed plans, because those plans did not include later pushes.
  const reach = Math.max(
    backlog,
    ...counted.map(({ record }) => history.indexOf(record?.base) ?? history.commits.length),
  );
  const touching = await commitsChangingInputs(job, evidence, [name], reach);
  const objections = [
    ...(hasChanges(root) ? await findUnreviewedCommits(job, evidence, name, touching) : []),
    ...(hasChanges(root) ? await findStateMismatch(job, root, counted) : []),
    ...(hasChanges(root) && root.content?.project.deployment?.manualStart ? [manualStart] : []),
    ...differences.map(describeDifference),
    ...(await findDroppedChanges(job, evidence, planned, counted, reach)),
  ];
  if (objections.length === 0) return { kind: "accepted" };
  const [touched] = [...touching.keys()].filter((index) => index < backlog);
  const subject = [name, touched === undefined ? "" : history.idAt(touched), history.idAt(backlog)];
  const tokens = hashApprovalReasons(job, subject, objections);
  const descriptions: string[] = [];
  for (let index = 0; index < backlog; index++)
    descriptions.push(...(await rootStatuses(job, history, index, names)).map(({ description }) => description));
  // Check the root's old directories and last applied commit too, so that a change cannot turn off its own restriction.
  const places = [directory, ...formerDirectories(job.checkout, affected.set, affected.rootNamed(name))];
  const mayApproveOwn = await allowsSelfApproval(job.checkout, places, [history.idAt(backlog), job.checkout.head]);
  const authors = mayApproveOwn ? undefined : await authorsOf(job, evidence, name, counted, objections);
  const sources = { given: evidence.codes, descriptions, reviews };
  const { isApproved, approvers, unproven } = await findApproval(job, tokens, sources, authors);
  if (isApproved) return { kind: "approved", changes: planned, code: tokens.code, approvers };
  const relative = path.relative(job.checkout.top, directory).replaceAll(path.sep, "/");
  return {
    kind: "refused",
    root: name,
    objections,
    code: tokens.code,
    authors,
    approvers,
    unproven,
    pulls: [...reviews, ...counted].map(({ pull }) => pull.number).reverse(),
    rules: suggestReviewBlocks(differences),
    directory: relative,
  };
}

/** A merge does not start such a deployment of a Terraform Stack. The approval does. */
const manualStart: Objection = {
  id: ["eager_plan"],
  text: `Its deployment group has ${code('eager_plan = "off"')}, so somebody must start it`,
};

function reviewedRootsOf({ record }: PullReview, names: readonly string[], planned: RootChanges): readonly ShownRoot[] {
  const roots = record?.reviewed?.filter(({ name }) => names.includes(name)) ?? [];
  const text = record?.shownText;
  return text === undefined ? roots : roots.map((root) => reviewedChangesFromVersion1(root, text, planned));
}

/**
 * Among the latest `count` commits, those that change a file read by the named roots: a map from commit index to one
 * such file.
 */
async function commitsChangingInputs(
  job: ApplyJob,
  { history, affected }: GateInput,
  names: readonly string[],
  count: number,
) {
  const commits = history.commits.slice(0, count);
  const roots = names.map(affected.rootNamed);
  const left = roots.flatMap((root) => formerDirectories(job.checkout, affected.set, root));
  const wasRead = (file: string): boolean =>
    !file.endsWith(".md") && left.some((place) => path.join(job.checkout.top, file).startsWith(place + path.sep));
  const reads = await readsFile(
    job.checkout,
    roots,
    affected.first.roots,
    commits.flatMap(({ files }) => files),
  );
  return new Map(
    commits.flatMap(({ files }, index) =>
      files
        .filter((file) => reads(file) || wasRead(file))
        .slice(0, 1)
        .map((file) => [index, file] as const),
    ),
  );
}

/** The authors of a root's unapplied changes, and of the commits named in `objections`. */
async function authorsOf(
  job: ApplyJob,
  evidence: GateInput,
  name: string,
  counted: readonly PullReview[],
  objections: readonly Objection[],
): Promise<Authors> {
  const { history, affected, backlog } = evidence;
  const waiting = await commitsChangingInputs(job, evidence, [name, ...affected.dependenciesOf(name)], backlog);
  const unshown = objections.flatMap(({ id: [kind, commit] }) => (kind === "commit" && history.indexOf(commit)) || []);
  const introducingPulls: (readonly PullReview[])[] = [];
  for (const index of new Set([...waiting.keys(), ...unshown]))
    introducingPulls.push(await history.pullsIntroducing(index));
  const accounts = new Set([...counted, ...introducingPulls.flat()].map(({ pull }) => pull.author));
  return { accounts: [...accounts], hasUnknown: introducingPulls.some((reviews) => reviews.length === 0) };
}

/**
 * Find the changes to a root's files, since its last approval, that no pull request's plan included. Each needs an
 * approval.
 */
async function findUnreviewedCommits(
  job: ApplyJob,
  evidence: GateInput,
  name: string,
  touching: ReadonlyMap<number, string>,
) {
  const { history, affected, backlog } = evidence;
  const modified = await job.checkout.modifiedFiles();
  const objections: Objection[] = modified
    .filter(await readsFile(job.checkout, [affected.rootNamed(name)], affected.first.roots, modified))
    .map((file) => ({ id: ["modified", file], text: `${code(file)} is modified in the checkout` }));
  let checked = backlog;
  for (const [index, file] of touching) {
    const introducing = await history.pullsIntroducing(index);
    if (introducing.some(({ problem }) => problem === undefined)) continue;
    for (; checked <= index; checked++) {
      const statuses = await rootStatuses(job, history, checked, currentAndFormerNames(affected.set, name));
      if (statuses.some(({ description }) => description.startsWith(approvedPrefix))) return objections;
    }
    const [review] = introducing;
    const cause = review
      ? `pull request ${review.pull.number}, which ${prose(review.problem ?? "")}`
      : `commit ${history.idAt(index).slice(0, 10)}, which no pull request brought.`;
    objections.push({ id: ["commit", history.idAt(index)], text: `${code(file)} was changed by ${cause}` });
  }
  return objections;
}

/**
 * Check that the reviewed plan used this root's state, and not another workspace or bucket. A mismatch needs an
 * approval.
 */
async function findStateMismatch(
  job: ApplyJob,
  root: RootPlan,
  counted: readonly PullReview[],
): Promise<readonly Objection[]> {
  if (await usesSameStateAsReviewedPlan(job, root, counted)) return [];
  return [{ id: ["state"], text: "The plan that was shown is of another state. Give each pipeline its own `-name`." }];
}

function describeDifference({ address, attribute, shown, planned }: Difference): Objection {
  if (attribute === undefined) {
    const text = shown === undefined ? `${planned} was not shown` : `was shown as ${shown}, and is now ${planned}`;
    return { id: [address, planned], text: `${code(address)}: ${text}` };
  }
  const before = shown && displayValue(shown);
  const after = displayValue(planned);
  const now = before === after ? "has another value now" : `is now ${code(after)}`;
  const text =
    attribute === allValues
      ? "differs from what was shown, which was too large to record its values"
      : `${code(attribute)} was shown ${before ? `as ${code(before)}` : "unchanged"}, and ${now}`;
  return { id: [address, "value", attribute], text: `${code(address)}: ${text}` };
}

/**
 * Find the reviewed changes that are now neither planned nor applied, as when the job lacks a variable. Each needs an
 * approval, unless a later commit has changed the root and so may have reverted them.
 */
async function findDroppedChanges(
  job: ApplyJob,
  evidence: GateInput,
  planned: RootChanges,
  counted: readonly PullReview[],
  reach: number,
) {
  const { history, affected, hasStarted } = evidence;
  const { pull, record } = counted.at(-1) ?? {};
  if (record === undefined || record.shownText !== undefined || planned.isUnfinished) return [];
  const addresses = new Set(planned.changes.map(({ address }) => address));
  const dropped = (record.reviewed?.find(({ name }) => name === planned.name)?.changes ?? []).filter(
    (change) =>
      !change.isDeferred &&
      !addresses.has(change.address) &&
      !isAlreadyApplied(change, planned.unchanged(change.address), hasStarted),
  );
  if (dropped.length === 0) return [];
  const since = history.indexOf(record.base) ?? reach;
  for (const index of (
    await commitsChangingInputs(job, evidence, [planned.name, ...affected.dependenciesOf(planned.name)], since)
  ).keys())
    if (!(await history.pullsIntroducing(index)).some((each) => each.pull.number === pull?.number)) return [];
  return dropped.map(({ address, action }): Objection => {
    return { id: [address, "dropped"], text: `${code(address)}: ${action} was shown, and is no longer planned` };
  });
}

/**
 * Whether a reviewed change has already been applied. After a partial apply only the object's existence is checked,
 * because providers may normalize values.
 */
function isAlreadyApplied(
  { action, values }: ShownChange,
  current: ReadonlyMap<string, string> | undefined,
  hasStarted: boolean,
): boolean {
  if (action === "invoke" || action.endsWith("-deposed")) return true;
  if (action === "delete" || action === "forget") return current === undefined;
  if (current === undefined) return false;
  const isSet = ([at, text]: readonly [string, string]): boolean =>
    text === unknownText || at.startsWith("(") || shortenValue(current.get(at) ?? "null") === text;
  return hasStarted || action === "create" || values.every(isSet);
}
