// Terraform's policy language, as of its fourth beta. Nothing here reads files or knows plans. Load it on demand.

export { inputsFromEnvironment } from "./inputs.js";
export { createJudge } from "./judge.js";
export { loadPolicySet } from "./load-policy-set.js";
export type { NamedText, PolicySet } from "./policy-set.js";
export { type PolicyTestCase, runPolicyTests } from "./run-tests.js";
export type { ModuleSubject, ProviderSubject, ResourceSubject, Subject } from "./subjects.js";
export type { Verdict } from "./verdict.js";
