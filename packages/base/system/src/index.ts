export { type CiJob, commitId, findCiJob } from "./ci-job.js";
export { mergeEnvironments, type ProcessEnvironment, programEnvironment } from "./environment.js";
export { checkWritable, isRefusedByDirectory, isStream } from "./files/check-writable.js";
export { closeExclusive, openExclusively } from "./files/exclusive-file.js";
export { findGitTop } from "./files/find-git-top.js";
export { isInnerWorktree } from "./files/is-inner-worktree.js";
export { isOpenIn } from "./files/is-open-in.js";
export { linkDirectory } from "./files/link-directory.js";
export { type OutputFile, openOutput, writeToDescriptor } from "./files/open-output.js";
export { readParts } from "./files/read-parts.js";
export { readWhole } from "./files/read-whole.js";
export { RefusedInputError, readWithin } from "./files/read-within.js";
export { realPath } from "./files/real-path.js";
export { replaceFile } from "./files/replace-file.js";
export { WatchedFiles } from "./files/watched-files.js";
export { writeInPlace } from "./files/write-in-place.js";
export { homeDirectory, profileDirectory } from "./home-directory.js";
export {
  exposeNodeProgram,
  installationProblems,
  installationUrl,
  isSingleExecutable,
  ownProgram,
} from "./installation.js";
export { ancestorsOf, isWithin } from "./is-within.js";
export { landformVersion, requiredNodeMajor } from "./landform-version.js";
export { comparablePath, resolveAsStored, storedName } from "./letter-case.js";
export { located } from "./located.js";
export { normalizeNames } from "./normalize-names.js";
export { findProgram, lookUpProgram } from "./programs/find-program.js";
export {
  type FlagSet,
  type FlagSpec,
  type FlagValues,
  flag,
  type OrderedFlag,
  type ParsedFlags,
  parseBool,
  parseDurationMs,
  parseFlags,
  takeFlags,
} from "./programs/flags.js";
export { ignoreHangup } from "./programs/hangup.js";
export { hideTyping } from "./programs/hide-typing.js";
export { type Listener, receiveListeners } from "./programs/receive-listeners.js";
export { type GitOptions, prefetchGitObjects, runGit, withoutGitRepository } from "./programs/run-git.js";
export { runHelper } from "./programs/run-helper.js";
export { type FinishedProgram, runProgram } from "./programs/run-program.js";
export { splitWords } from "./programs/split-words.js";
export { type DetachedProcess, startDetached } from "./programs/start-detached.js";
export { type ProcessUser, type RunningProgram, startProgram } from "./programs/start-program.js";
export { watchTerminalTurns } from "./programs/terminal-turn.js";
export { guardDirectory } from "./programs/watchdog.js";
export { isReadOnlyMode, readOnlyRefusal } from "./read-only-mode.js";
export { retry } from "./retry.js";
export { isBelowRootsFile } from "./roots-file.js";
export { joinablePath, withSlashes } from "./slashes.js";
export {
  decodeText,
  decodeTextFile,
  encodingProblem,
  firstInvalidByte,
  fromUtf16,
  plainUtf8,
} from "./text/decode-text.js";
export { encodeLike, withAppendedText, withLineEndsOf } from "./text/encode-text.js";
export { expandBraces, matchesGlob, matchesName } from "./text/glob.js";
export { readBounded } from "./text/read-bounded.js";
export { storedPath } from "./text/stored-path.js";
