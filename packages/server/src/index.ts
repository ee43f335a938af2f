export { createAdminToken } from "./create-token.js";
export { type DatabaseSettings, openDatabase } from "./database/open-database.js";
export { startDevServer } from "./dev/start-dev-server.js";
export { workerReady } from "./dev/supervise-worker.js";
export { type Log, SetupError } from "./errors.js";
export { type ServerSettings, serve } from "./serve.js";
export { defaultUserRange } from "./worker/job-users.js";
export { passedEnvironment, type WorkerSettings } from "./worker/settings.js";
export { startWorker } from "./worker/start-worker.js";
