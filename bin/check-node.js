"use strict";
// Ends the process if Node is too old. The command and the build run this before any file that such a Node could not parse.
const problem = require("./node-version.js").nodeVersionProblem(process.versions.node);

if (problem !== undefined) {
  console.error(problem);
  process.exit(1);
}
