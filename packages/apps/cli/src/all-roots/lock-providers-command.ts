import path from "node:path";
import { lockFlags, lockOptions, lockWithFlags } from "../operations/lock-providers.js";
import { inEachRoot } from "./in-each-root.js";
import { rootsCommand } from "./roots-command.js";

export const providersLock = rootsCommand({
  synopsis: "providers lock -all [options]",
  summary: "Add provider checksums to the lock file of every root",
  options: lockOptions,
  flags: lockFlags,
  mostArguments: 0,
  run(job) {
    const mirror = job.flags["fs-mirror"];
    const flags = { ...job.flags, "fs-mirror": mirror && path.resolve(mirror) };
    return inEachRoot(job, (context) => lockWithFlags(context, flags, []), { inTurn: true });
  },
});
