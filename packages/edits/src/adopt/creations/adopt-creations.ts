import path from "node:path";
import { type DiagnosticList, groupBy } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { confidentialTexts } from "@landform/hcl";
import { createSecretMasker, isPlainWord, type Plan } from "@landform/plan";
import { Draft } from "../../files/draft.js";
import { writeDraft } from "../../files/write-draft.js";
import type { AdoptedObject, Adoption, Match, OpenCreations, WrittenCode } from "../adoption.js";
import { newFiles, sharedModuleWarning } from "../code/new-files.js";
import { changedMembers, countsOf } from "../code/verdict.js";
import { importBlock } from "../objects/import-block.js";
import { managedObjects } from "../objects/read-states.js";
import { Secrets } from "../secrets.js";
import type { AdoptSession } from "../session.js";
import { creationsIn, type Pair } from "./creation.js";
import { changesByAddress, Pairing } from "./pairing.js";

/**
 * Find the objects that the plan would create although they exist. Only an identity proves which object a block means, so
 * only those objects get `import` blocks. The others that match are offered for a decision.
 */
export async function adoptCreations(
  session: AdoptSession,
  write: boolean,
  diags: DiagnosticList,
): Promise<Adoption | undefined> {
  session.root.onProgress?.({ step: "plan", done: 0, total: 0 });
  const { value: plan, diagnostics } = await session.plan(Draft.empty());
  diags.addAll(diagnostics.filter(({ severity }) => severity === "error"));
  if (plan === undefined || diags.hasErrors) return undefined;
  const nothing = { objects: [], managed: 0, skipped: [], unlisted: [] };
  if (creationsIn(plan).length === 0) return { ...nothing, creations: { matches: [], unchecked: [], new: 0 } };
  const managed = await managedObjects(session);
  diags.addAll(managed.diagnostics);
  if (diags.hasErrors) return undefined;

  const { imports: file } = await newFiles(session);
  const pairing = new Pairing(session, managed.value, plan, file);
  await pairing.extend(false);
  const proved = { pairs: pairing.pairs, plan: pairing.plan };
  await pairing.extend(true);
  const matches = [...onlyMatches(pairing, proved.pairs.length), ...(await severalMatches(pairing))];
  if (session.isAborted) return undefined;

  const written = write && proved.pairs.length > 0 ? await writeImports(session, pairing, proved, diags) : undefined;
  if (diags.hasErrors) return undefined;
  const mask = maskerFor(pairing.plan, new Secrets([], managed.value, session.root));
  const left = creationsIn(pairing.plan).map((each) => ({ ...each, finding: pairing.findings.get(each.address) }));
  const skipped = left.flatMap(({ type, address, finding }) =>
    finding?.kind === "refused" ? { type, address, name: mask(finding.name), reason: mask(finding.reason) } : [],
  );
  const unchecked = left.flatMap(({ address, finding }) =>
    finding?.kind === "unchecked" ? { address, reason: mask(finding.reason) } : [],
  );
  const undecided = new Set(matches.map(({ address }) => address));
  const others = left.filter(({ address }) => !undecided.has(address)).length;
  const creations: OpenCreations = { matches, unchecked, new: others - skipped.length - unchecked.length };
  const objects = describe(proved.pairs, proved.plan);
  return { ...nothing, objects, skipped, creations, ...(written && { written }) };
}

function describe(pairs: readonly Pair[], plan: Plan): readonly AdoptedObject[] {
  const changes = changesByAddress(plan);
  return pairs.map(({ creation: { type, address }, object: { source }, name }) => ({
    type,
    name,
    ...("id" in source && { id: source.id }),
    address,
    changes: changedMembers(changes.get(address)),
  }));
}

/** The pairs after the first `provedCount` are matches, or were found through one. */
function onlyMatches({ pairs, plan }: Pairing, provedCount: number): readonly Match[] {
  const changes = changesByAddress(plan);
  return pairs.slice(provedCount).map((pair) => {
    const { address } = pair.creation;
    return {
      address,
      objects: [{ ...offer(pair), changes: changedMembers(changes.get(address)) }],
      count: 1,
      ambiguous: false,
    };
  });
}

/** Of equally good matches, the first stands for all in a plan. */
async function severalMatches(pairing: Pairing): Promise<readonly Match[]> {
  const open = [...pairing.findings.values()].flatMap((finding) => (finding.kind === "matches" ? finding : []));
  if (open.length === 0) return [];
  const { kept } = await pairing.prove(open.flatMap(({ pairs }) => pairs.slice(0, 1)));
  const byAddress = groupBy(open, ({ pairs }) => pairs[0]?.creation.address);
  return kept
    .map(({ creation }) => creation.address)
    .sort()
    .flatMap((address) =>
      (byAddress.get(address) ?? []).map(({ pairs, count }) => ({
        address,
        objects: pairs.map(offer),
        count,
        ambiguous: true,
      })),
    );
}

function offer({ creation, object: { source }, name }: Pair): Match["objects"][number] {
  return { name, ...("id" in source && { id: source.id }), block: importBlock(creation.address, source) };
}

async function writeImports(
  session: AdoptSession,
  pairing: Pairing,
  { pairs, plan }: Pick<Pairing, "pairs" | "plan">,
  diags: DiagnosticList,
): Promise<WrittenCode> {
  const verdict = { variables: [], plan: countsOf(plan) };
  if (!hasFeature(session.project.dialect, "importBlocks")) {
    const importCommands = pairs.flatMap(({ creation: { address }, object: { source } }) =>
      "id" in source ? { address, id: source.id } : [],
    );
    return { ...verdict, files: [], importCommands };
  }
  const draft = pairing.draftOf(pairs);
  diags.addAll(await writeDraft(draft));
  const advice = "Apply this one, and delete the new file before you plan another.";
  if (!diags.hasErrors) diags.addAll(await sharedModuleWarning(session, advice));
  return { ...verdict, files: [...draft.files.keys()].map((file) => path.basename(file)), importCommands: [] };
}

/** Providers' messages may quote what they were given. */
function maskerFor({ changes }: Plan, secrets: Secrets): (text: string) => string {
  const texts = changes.flatMap(({ change }) => confidentialTexts(change.after)).filter((text) => !isPlainWord(text));
  const masker = createSecretMasker(texts);
  return (text) => secrets.mask(masker.maskMessage(text));
}
