// Stryker starts Vitest anew for each mutant, and a new thread takes longer to load the code than the tests take to run.
// This pool keeps its thread from one run to the next. A mutant is switched on by a variable, so the loaded code serves all.
import { ThreadsPoolWorker } from "vitest/node";

/** A mutant may leave a wrong value in a cache, so no thread is kept for long. */
const runsPerThread = 100;

/** A test that has timed out may still be at work, and would slow down the next mutant's tests. */
export const testTimeoutMs = 5000;

/** `{ worker, runs, isSpoiled }` of the thread that waits for the next run. */
let kept;

/** A mutant of code that runs while a module loads needs a thread of its own. */
const needsOwnThread = (project) => project.getProvidedContext().mutantActivation === "static";

class WarmWorker {
  name = "warm";
  #options;
  #thread;
  #listeners = new Set();
  #startedAt = performance.now();

  constructor(options) {
    this.#options = options;
  }

  async start() {
    const isAlone = needsOwnThread(this.#options.project);
    if (!isAlone && kept !== undefined) {
      [this.#thread, kept] = [kept, undefined];
      return;
    }
    const thread = { worker: new ThreadsPoolWorker(this.#options), runs: 0, isSpoiled: isAlone };
    await thread.worker.start();
    thread.worker.on("error", () => Object.assign(thread, { isSpoiled: true }));
    thread.worker.on("exit", () => Object.assign(thread, { isSpoiled: true }));
    this.#thread = thread;
  }

  send(message) {
    const { worker, runs } = this.#thread;
    if (message.type === "start" && runs > 0) this.#answer("started");
    else if (message.type === "stop") this.#answer("stopped");
    // The thread got its settings when it started, but they name the tests to run.
    else if (message.type === "run")
      worker.send({ ...message, context: { ...message.context, config: this.#options.project.serializedConfig } });
    else worker.send(message);
  }

  async stop() {
    const thread = this.#thread;
    for (const { event, callback } of this.#listeners) thread.worker.off(event, callback);
    thread.runs++;
    thread.isSpoiled ||= performance.now() - this.#startedAt >= testTimeoutMs;
    if (thread.isSpoiled || thread.runs >= runsPerThread || kept !== undefined) await thread.worker.stop();
    else kept = thread;
  }

  on(event, callback) {
    this.#listeners.add({ event, callback });
    this.#thread.worker.on(event, callback);
  }

  off(event, callback) {
    this.#thread.worker.off(event, callback);
  }

  deserialize(data) {
    return data;
  }

  #answer(type) {
    for (const { event, callback } of this.#listeners)
      if (event === "message") callback({ type, __vitest_worker_response__: true });
  }
}

/** Stryker's own settings allow only Vitest's pools, so a plugin sets this one. */
export const warmPool = {
  name: "warm-pool",
  configureVitest({ project }) {
    project.config.pool = "warm";
    project.config.poolRunner = { name: "warm", createPoolWorker: (options) => new WarmWorker(options) };
  },
};
