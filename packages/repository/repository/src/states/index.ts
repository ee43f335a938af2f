// The state of one root, and the states that it reads. Start with sketch-root.ts.

export { argumentsRecordBeside, backendOfRoot, recordBackendArguments } from "./backend-arguments.js";
export { RemoteModules } from "./remote-modules.js";
export { type RemoteState, readsState, remoteStatesOf, stateLookupContext } from "./remote-states.js";
export { haveSameBackend } from "./root-outline.js";
export {
  inputsOfRoot,
  type LoadedSource,
  loadUninitializedRoot,
  openUninitialized,
  type RootSketch,
} from "./sketch-root.js";
export { type StateReader, stateReaders } from "./state-readers.js";
export { usedOutputs, usesWholeOutputs } from "./used-outputs.js";
