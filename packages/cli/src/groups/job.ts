/** The process of one remote plan or apply, which needs the engine but not the server. */
export { workerJob } from "../commands/worker-job.js";
