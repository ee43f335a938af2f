export { connectForge } from "./connect-forge.js";
export { type ForgeEnvironment, type ForgeFlags, forgeFromEnvironment } from "./environment.js";
export {
  type Comment,
  type Commit,
  type Forge,
  type ForgeKind,
  type ForgeOptions,
  type ForgeSettings,
  forgeKinds,
  type Issue,
  type NewStatus,
  type PullRequest,
  type Status,
  type StatusState,
} from "./forge.js";
export { ForgeError, type ForgeErrorReason } from "./forge-error.js";
export { publishReport } from "./report/publish-report.js";
export { type RenderedReport, renderReport } from "./report/render-report.js";
export type { Report, ReportEntry, ReportOutcome } from "./report/report.js";
export { settingsProblem } from "./settings.js";
export { readWebhook, type WebhookEvent, type WebhookHeaders } from "./webhooks/read-webhook.js";
