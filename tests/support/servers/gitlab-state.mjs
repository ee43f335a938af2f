// A stand-in for the lock of one GitLab-managed state. It follows lib/api/terraform/state.rb in gitlabhq/gitlabhq, at 00726ccc3c.
import { startJsonService } from "./loopback.mjs";

/** `POST` locks and `DELETE` unlocks. The user is the name in the request's basic authentication. */
export function startGitLabStateLock() {
  let lock;
  return startJsonService(({ method, headers, body }) => {
    const { ID, Operation, Info, Version, Path } = JSON.parse(body);
    if (method === "DELETE") {
      if (ID && lock && ID !== lock.ID) return [409, {}];
      lock = undefined;
      return [200, {}];
    }
    const status = lock ? 409 : 200;
    const [Who] = atob(headers.authorization.replace("Basic ", "")).split(":");
    // GitLab stores only these three members. It copies the others from the request that it answers.
    lock ??= { ID, Who, Created: new Date().toISOString() };
    return [status, { Operation, Info, Version, Path, ...lock }];
  });
}
