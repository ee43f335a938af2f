import { wordsOfInfo } from "../lock-purpose.js";

/** Who made a write. It is stored beside a state, and never holds a command's arguments. */
export interface WriterNote {
  /** The same in all writes of one run: the ID of its lock, if it has one. */
  readonly run: string;
  /** `user@host`. */
  readonly user: string;
  readonly command: string;
  readonly commit?: string | undefined;
  /** Tracked files had uncommitted changes. */
  readonly isDirty?: boolean | undefined;
  /** The page of the CI job. */
  readonly jobUrl?: string | undefined;
  /** The account that started the CI job. */
  readonly actor?: string | undefined;
  /** Up to this write, the run is an apply that has not deleted, replaced or forgotten any object, nor found one gone. */
  readonly deletesNothing?: boolean | undefined;
}

/** The name of the object metadata that holds a note, without the service's prefix. */
export const noteMetadataName = "landform-writer";

const formatVersion = "1";
const longestNote = 511;
const labelInLock = `${noteMetadataName}:`;

/** A URL is left out if the names would have to be shorter than this to make room for it. */
const shortestNameBesideUrl = 24;

/** ASCII without spaces, and under 512 bytes. A name that does not fit is cut, and ends in an ellipsis. A URL is never cut. */
export function encodeNote(note: WriterNote): string {
  const { user, actor, jobUrl } = note;
  const shortest = jobUrl === undefined ? 0 : shortestNameBesideUrl;
  for (let length = longestNote; ; length--) {
    const encoded = encodeWhole({ ...note, user: cut(user, length), actor: actor && cut(actor, length) });
    if (encoded.length <= longestNote || length === 0) return encoded;
    if (length === shortest) return encodeNote({ ...note, jobUrl: undefined });
  }
}

function encodeWhole({ run, user, command, commit, isDirty, jobUrl, actor, deletesNothing }: WriterNote): string {
  return new URLSearchParams({
    v: formatVersion,
    run,
    user,
    command,
    ...(commit !== undefined && { commit }),
    ...(isDirty === true && { dirty: "1" }),
    ...(jobUrl !== undefined && { job: jobUrl }),
    ...(actor !== undefined && { actor }),
    ...(deletesNothing === true && { deleted: "0" }),
  }).toString();
}

function cut(name: string, length: number): string {
  const characters = [...name];
  return characters.length <= length ? name : `${characters.slice(0, length).join("")}…`;
}

/** Undefined for anything but a note of this format. */
export function decodeNote(text: string | undefined): WriterNote | undefined {
  const { v, run, user, command, commit, dirty, job, actor, deleted } = Object.fromEntries(new URLSearchParams(text));
  if (v !== formatVersion || !run || !user || !command) return undefined;
  return {
    run,
    user,
    command,
    ...(commit && { commit }),
    ...(dirty !== undefined && { isDirty: true }),
    ...(job && { jobUrl: job }),
    ...(actor && { actor }),
    ...(deleted === "0" && { deletesNothing: true }),
  };
}

/** A lock's `Info` with an encoded note at its end. */
export function infoWithNote(info: string, note: string): string {
  return `${info} ${labelInLock}${note}`.trimStart();
}

export function noteInInfo(info: string): WriterNote | undefined {
  const word = wordsOfInfo(info).find((each) => each.startsWith(labelInLock));
  return decodeNote(word?.slice(labelInLock.length));
}
