import { isBuiltin } from "node:module";
import { RequestError } from "../errors.js";
import type { Policy } from "../store/policies.js";

interface Upload extends Pick<Policy, "name" | "source"> {
  /** The request's inputs. An empty value removes one. */
  readonly given: readonly (readonly [name: string, value: string])[];
  /** The inputs of the policy that it replaces. They stay, so that an edit of the text lowers no rule's level. */
  readonly kept: Policy["inputs"];
}

type CheckedPolicy = Pick<Policy, "name" | "kind" | "source" | "inputs">;

export const refusal = (reason: string): RequestError => new RequestError(422, `The policy was not saved: ${reason}.`);

/** No TypeScript has such a line outside of its strings and comments. */
const hclHeader = /^[ \t]*(?:resource|provider|module)_policy[ \t]+["\w]/m;

/** A policy that does not load would fail every run. The server holds the keys, so it only reads the code. */
export async function checkedPolicy(upload: Upload): Promise<CheckedPolicy> {
  const { name, source, given } = upload;
  const { inspectSource } = await import("@landform/typescript-loader");
  const { syntaxError, imports } = await inspectSource(`/${name}.ts`, source);
  if (syntaxError !== undefined && hclHeader.test(source)) return checkedHcl(upload);
  const foreign = imports.find((each) => each !== "landform/policy" && !isBuiltin(each));
  if (syntaxError !== undefined) throw refusal(`it is not valid TypeScript (${syntaxError})`);
  if (foreign !== undefined)
    throw refusal(`it imports ${JSON.stringify(foreign)}, but has only "landform/policy" and Node's modules`);
  const hasCheck = /\bcheck\b/.test(source) && /\b(definePolicy|export|exports)\b/.test(source);
  if (!hasCheck && !/\b(checkov|conftest|trivy)\b/.test(source))
    throw refusal("it defines no policy. Export the result of definePolicy({ name, check })");
  if (given.length > 0) throw refusal("only a policy in HCL has inputs");
  return { name, kind: "typescript", source, inputs: {} };
}

async function checkedHcl({ name, source, given, kept }: Upload): Promise<CheckedPolicy> {
  const { loadPolicySet } = await import("@landform/policy/hcl");
  const values = [...new Map([...Object.entries(kept), ...given])].filter(([, value]) => value !== "");
  const files = [{ filename: `${name}.policy.hcl`, text: source }];
  const { set, diagnostics } = loadPolicySet(files, Object.fromEntries(values), {});
  if (set === undefined) {
    const { summary, detail, subject } = diagnostics.find(({ severity }) => severity === "error") ?? {};
    throw refusal(`${summary}${subject ? ` in line ${subject.start.line}` : ""}. ${detail}`.replace(/[. ]+$/, ""));
  }
  const [unknown] = given.find(([input]) => !set.inputs.has(input)) ?? [];
  if (unknown !== undefined) throw refusal(`it has no input ${JSON.stringify(unknown)}`);
  const inputs = values.filter(([input]) => set.inputs.has(input));
  const [secret] = inputs.find(([input]) => set.inputs.get(input)?.sensitive) ?? [];
  if (secret !== undefined)
    throw refusal(`the input ${JSON.stringify(secret)} is sensitive, and every member can read a policy's inputs`);
  return { name, kind: "hcl", source, inputs: Object.fromEntries(inputs) };
}
