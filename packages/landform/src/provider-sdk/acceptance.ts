export { AcceptanceTestError, acceptanceTest } from "../acceptance/acceptance-test.js";
export type { AcceptanceTest, ConfigStep, ImportStep, TestStep } from "../acceptance/test-definition.js";
export type { TestedPlan } from "../acceptance/tested-plan.js";
export type { StateType, TestedState } from "../acceptance/tested-state.js";
