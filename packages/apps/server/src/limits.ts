const mebibyte = 1024 * 1024;

/** docs/reference/server.md lists these. */
export const limits = {
  bodyBytes: mebibyte,
  /** A webhook of a forge. GitHub sends none that is larger. */
  deliveryBytes: 25 * mebibyte,
  uploadBytes: 64 * mebibyte,
  /** How long the URL for an upload lasts. */
  uploadSeconds: 15 * 60,
  unpackedBytes: 1024 * mebibyte,
  archiveEntries: 100_000,
  /** Also for a plan, each of its views, and the packed working directory. */
  stateBytes: 128 * mebibyte,
  /** For each of a run's two logs. */
  logBytes: 32 * mebibyte,
  /** The messages of a job that its worker passes on in one request. Only one of them can be large. */
  batchMessages: 100,
  batchBytes: 132 * mebibyte,
  /** A token worker sends no larger body, so that it passes a proxy with a limit of one megabyte. */
  pieceBytes: 1_000_000,
  /** A job's outcome, and each of its messages without the body. */
  reportBytes: 4 * mebibyte,
  pageSize: 100,
} as const;

export function formatSize(bytes: number): string {
  return `${bytes / mebibyte} MiB`;
}
