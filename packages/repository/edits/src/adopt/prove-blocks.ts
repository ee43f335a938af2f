import { unitFileIn } from "@landform/project";
import { Draft } from "../files/draft.js";
import { OtherEnvironments, type OwnRun } from "../proof/other-environments.js";
import { type Objection, type Proved, verifyCandidateEdits } from "../proof/prove.js";
import type { AdoptSession, DraftPlan } from "./session.js";

export interface BlocksProof<Block, Reason extends Objection<Block>> {
  readonly blocks: readonly Block[];
  readonly draftWith: (blocks: readonly Block[]) => Draft;
  readonly plan: (draft: Draft, blocks: readonly Block[]) => Promise<DraftPlan>;
  /**
   * Returns why the plan rejects the blocks of `batch`. Undefined if it imports their objects, and those of the `kept`
   * blocks, without replacing any.
   */
  readonly judge: (planned: DraftPlan, batch: readonly Block[], kept: readonly Block[]) => Reason | undefined;
}

export interface ProvedBlocks<Block, Reason> extends Omit<Proved<Block, OwnRun, DraftPlan, Reason>, "plans"> {
  /** The plan with the kept blocks. Undefined if there are none. */
  readonly planned: DraftPlan | undefined;
}

/**
 * Prove new blocks with plans of the session's environment. They also apply to the other environments that use the
 * module, and the result names those.
 */
export async function verifyImportBlocks<Block, Reason extends Objection<Block>>(
  { project, root }: AdoptSession,
  { blocks, draftWith, plan, judge }: BlocksProof<Block, Reason>,
): Promise<ProvedBlocks<Block, Reason>> {
  const { variables = [], env = {} } = root.options;
  const unitFile = root.ownDirectory && unitFileIn(root.ownDirectory, env);
  const run: OwnRun = { name: undefined, first: { project, variables, ...(unitFile && { unitFile }) } };
  const base = Draft.empty();
  const { plans, ...proved } = await verifyCandidateEdits<Block, OwnRun, DraftPlan, Reason>({
    environments: new OtherEnvironments([run], base, { env }),
    base,
    candidates: blocks,
    draftWith,
    runsOf: () => [run],
    plan: (_, draft, candidates) => plan(draft, candidates),
    judge: ({ plans: tried, batch, kept }) => {
      const planned = tried.get(run);
      return planned && judge(planned, batch, kept);
    },
    mayChangeOthers: () => true,
  });
  return { ...proved, planned: plans.get(run) };
}
