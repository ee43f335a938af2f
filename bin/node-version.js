"use strict";
// Old releases of Node run this file, so it uses no new syntax.

/** The major version that `engines` in package.json names. */
const requiredMajor = 26;

/** Why landform cannot run on the Node with this version, or undefined if it can. */
function nodeVersionProblem(version) {
  if (Number.parseInt(version, 10) >= requiredMajor) return undefined;
  return `landform needs Node ${requiredMajor} or newer, but this is Node ${version}.`;
}

module.exports = { nodeVersionProblem };
