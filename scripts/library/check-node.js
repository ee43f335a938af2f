// The library throws where the command exits, because the process belongs to its caller.
import { nodeVersionProblem } from "../../bin/node-version.js";

const problem = nodeVersionProblem(process.versions.node);
if (problem !== undefined) throw new Error(problem);
