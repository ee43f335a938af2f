// What is known about a configuration without a plan. Nothing here imports from Node.

export {
  type AnalysisOptions,
  type AnalyzedModule,
  analyzeModule,
  needsConstant,
  withExtraFiles,
} from "./analyze-module.js";
export { isConfigurationFile, isHclConfiguration, isVariablesFile } from "./configuration-files.js";
export { jsonToExpression } from "./documents/json-expression.js";
export type { Environment, ExtraFile, GivenValue, UndeclaredRead } from "./environment.js";
export { plainEnvironment } from "./environment.js";
export { declaredVariables, moduleSourcesIn } from "./outline.js";
export { callsFileFunction, readsOfModule } from "./reads/module-reads.js";
export { quotedPaths, readsOfScript } from "./reads/script-reads.js";
export { hole, stringsIn, withHoles } from "./reads/texts.js";
export { childrenOf, expressionsInBody, expressionsOf } from "./references/module-expressions.js";
export { requiredNames } from "./references/required-names.js";
export {
  type ConcealedParts,
  callsSensitiveOutput,
  concealedParts,
  copiedKeyBlocks,
  type IsNewlyMarked,
  markedByCode,
  outputsUsing,
  secretArguments,
  secretKeyBlocks,
  secretPlacesInCode,
} from "./secrets/concealed-parts.js";
export { outputLabel, type ReceivedSecrets, receivedLabel, type SensitiveNames } from "./secrets/module-taints.js";
export { readSourceFiles, type SourceFile, sourceFile, textAt } from "./source-file.js";
export { addressIn } from "./symbols/follow-references.js";
export {
  isCallSetting,
  occurrencesInConfiguration,
  occurrencesInRules,
  occurrencesInVariables,
} from "./symbols/module-occurrences.js";
export { type ConfigSymbol, nameOf, type Occurrence, reportInto, sameSymbol } from "./symbols/occurrence.js";
export { occurrencesInTest } from "./symbols/test-occurrences.js";
export {
  argumentOf,
  blockAddress,
  blocksOf,
  constantText,
  contentOf,
  isConstant,
  iteratorOf,
  keyName,
  keysOf,
  nestedType,
} from "./syntax.js";
export { environmentInputs, environmentValues, parsePassedText } from "./values/environment-values.js";
export {
  collectInstances,
  elementsOf,
  type Instance,
  instanceKeyFor,
  type Names,
  noNames,
} from "./values/instances.js";
export { ModuleValues, type ResourceValue } from "./values/module-values.js";
export { fileInputs, variablesIn } from "./values/variable-files.js";
