// A bucket with versions of a state and of its lock. Times are in seconds.
import { encodeNote } from "@landform/state";
import { done } from "../../object-storage/storage.js";
import { bucketHistory } from "../bucket-history.js";

/** `versions` are oldest first. A page has four, and fails with the `listingProblem` of its newest one. */
export function objectOf(versions, requests) {
  const listed = versions
    .map((each, index) => ({ id: `v${index + 1}`, size: 9, ...each, time: new Date(each.at * 1000) }))
    .reverse();
  return {
    async list(token) {
      requests.push("list");
      const end = Number(token) + 4;
      const { listingProblem } = listed[end - 4] ?? {};
      if (listingProblem) return listingProblem;
      return done({ items: listed.slice(end - 4, end), next: end < listed.length ? String(end) : "" });
    },
    async read(id, firstBytes) {
      requests.push(firstBytes ? "head" : "read");
      const { text, note, lock, problem } = listed.find((each) => each.id === id) ?? {};
      return problem ?? done(text && { data: Buffer.from(text), note, lock });
    },
  };
}

export function write(at, serial, user, more = {}) {
  const note = user && encodeNote({ run: user, user, command: "apply" });
  return { at, text: `{"serial": ${serial}}`, digest: `d${serial}`, note, ...more };
}

export function lock(from, to, user, operation = "OperationTypeApply") {
  const text = JSON.stringify({ ID: user, Who: user, Operation: operation });
  return [
    { at: from, text },
    { at: to, isDeletion: true },
  ];
}

export function historyOf(writes, locks = [], more = {}) {
  const requests = [];
  const cures = { denied: "Allow it.", unversioned: "Turn it on.", unsupported: "Move it." };
  const objects = { state: objectOf(writes, requests), lock: objectOf(locks.flat(), requests) };
  return { history: bucketHistory({ location: "b/key", cures, ...objects, ...more }), requests };
}

export async function rows(history, most = Number.POSITIVE_INFINITY) {
  const found = [];
  for await (const { kind, value, problem } of history.entries()) {
    const author = value?.author?.user ?? value?.warning?.summary ?? "nobody";
    found.push(kind === "done" ? `${value.versions.map(({ id }) => id)} ${author}` : `${kind}: ${problem.detail}`);
    if (found.length === most) break;
  }
  return found;
}
