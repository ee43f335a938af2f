export { blockRange, type NodesAtPosition, placeAt, touches } from "./analyze/place-at.js";
export { declarationsIn } from "./analyze/secret-lines.js";
export { isScriptFile, sourceLookup } from "./analyze/source-lookup.js";
export {
  asStaticList,
  asStaticMap,
  asTraversal,
  keywordOf,
  type StaticItem,
  staticList,
  staticMap,
  traversalOf,
} from "./analyze/static.js";
export { type Token, tokensIn } from "./analyze/tokens-in.js";
export { functionCallsIn, traversalsIn } from "./analyze/traversals.js";
export { applyTypeDefaults, type TypeDefaults } from "./analyze/type-defaults.js";
export { parseTypeConstraint } from "./analyze/type-expression.js";
export { type LocalNames, walkExpressions } from "./analyze/walk-expression.js";
export { appendPathStep } from "./append-path-step.js";
export {
  contentOf,
  justAttributes,
  missingItemRange,
  partialContentOf,
} from "./content/content.js";
export { expandDynamicBlocks } from "./content/dynamic-content.js";
export { mergeBodies } from "./content/merge-bodies.js";
export { overrideBody } from "./content/overridden-content.js";
export { appendBlockTo, appendLineTo, applyEdits, removeItem, replaceRange } from "./edit/text-edits.js";
export { conversionMessage } from "./evaluate/conversion-message.js";
export { describeValue } from "./evaluate/describe-value.js";
export { evaluate } from "./evaluate/evaluate.js";
export { type ExpressionClosure, expressionClosureOf, expressionClosureType } from "./evaluate/expression-closure.js";
export { expressionError, type FailedExpression, failure } from "./evaluate/expression-error.js";
export { expressionValues } from "./evaluate/expression-values.js";
export { confidentialTexts } from "./evaluate/hide-quoted-secrets.js";
export { recorderOf, unrecorded } from "./evaluate/recorder.js";
export { damagedStringError, refuseDamaged } from "./evaluate/refuse-damaged.js";
export type {
  Dialect,
  FunctionTable,
  MissingFunction,
  PartKind,
  Recorder,
  ResolvedReference,
  Scope,
  ScopeReference,
} from "./evaluate/scope.js";
export { dialectOf, scopesFrom } from "./evaluate/scope-lookup.js";
export { attributeStep, indexStep, isStepProblem, type StepProblem } from "./evaluate/take-step.js";
export { formatConfig, formatSource } from "./format/format.js";
export { formatSteps, formatTraversal } from "./format/format-traversal.js";
export { formatValue } from "./format/format-value.js";
export { quoteText } from "./format/quote-text.js";
export { redactSource } from "./format/redact-source.js";
export { jsonBody, parseJson, parseJsonExpression } from "./json/parse-json.js";
export { completeBody } from "./parse/complete-body.js";
export { expressionsOnLines, PendingInput } from "./parse/needs-more-input.js";
export {
  parseConfig,
  parseExpression,
  parseTemplate,
  parseTraversal,
} from "./parse/parse.js";
export { savedTextError } from "./parse/saved-text-error.js";
export { isValidIdentifier } from "./scan/characters.js";
export { didYouMean, nearbyName, nearestName } from "./suggestions.js";
export type {
  Attribute,
  AttributeRule,
  Block,
  BlockRule,
  Body,
  BodyContent,
  BodySchema,
  NativeBody,
} from "./syntax/body.js";
export type {
  BinaryExpression,
  ConditionalExpression,
  Expression,
  ForExpression,
  FunctionCallExpression,
  IndexExpression,
  JsonExpression,
  JsonMember,
  JsonNode,
  ObjectExpression,
  ObjectItem,
  ObjectKey,
  SplatEach,
  SplatExpression,
  TemplateExpression,
  TraversalExpression,
  TupleExpression,
  UnaryExpression,
} from "./syntax/expression.js";
export { GeneratedRange, type Provenance, withAdvice } from "./syntax/generated-range.js";
export { forOneUse, relocator } from "./syntax/relocate.js";
export { span } from "./syntax/span.js";
export { startRange } from "./syntax/start-range.js";
export type { Traversal, TraversalStep } from "./syntax/traversal.js";
