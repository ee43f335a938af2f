export { readBytes, saveBody } from "./answer-body.js";
export { type AwsProblem, callAws, isAwsProblem } from "./aws/aws-problem.js";
export type { AwsSession, AwsSessionOptions } from "./aws/aws-session.js";
export {
  type AwsArguments,
  type AwsSettings,
  decodeAwsSettings,
  defaultAwsSettings,
} from "./aws/aws-settings.js";
export { awsAccountAlias, awsIdentityOf, openAwsSession } from "./aws/open-aws-session.js";
export { type AzureCloud, findAzureCloud } from "./azure/azure-cloud.js";
export { type AzureSettings, azureSettings } from "./azure/azure-settings.js";
export { signInToAzure } from "./azure/azure-sign-in.js";
export { signInToGoogle } from "./google/google-sign-in.js";
export {
  discardBody,
  type HttpAnswer,
  HttpClient,
  type HttpClientOptions,
  type HttpRequest,
  type TlsSettings,
} from "./http-client.js";
export {
  type ConnectionFailure,
  type HttpProblem,
  isHttpProblem,
  refusedHandshakeMessage,
  stalledHandshakeMessage,
  withoutPassword,
} from "./http-problem.js";
export { type LiteralUrl, parseLiteralUrl, resolveLiteralUrl } from "./literal-url.js";
export { parseProxy, proxyFor } from "./proxy-for.js";
export { openTunnel } from "./proxy-tunnel.js";
export { backoffMs, isBusy, responseTime, retryAfterMs } from "./retry-waits.js";
export {
  decodeRunOptions,
  encodeRunOptions,
  type RemoteOptions,
  type RunAttribute,
  type RunExtension,
  runAttributes,
  runExtensions,
  runExtensionsHeader,
  usedRunAttributes,
} from "./run-options.js";
export { contentOrFile, credentialPath, readCredentialFile } from "./sign-in/credential-files.js";
export {
  type Authorizer,
  isSignInProblem,
  type SignInContext,
  type SignInProblem,
  signInProblem,
  untilExpiry,
} from "./sign-in/sign-in.js";
export { fetchDocument, sendSignInRequest, textAt } from "./sign-in/sign-in-request.js";
export { Silence, type StallLimits } from "./silence.js";
export { keyExchangeOptions } from "./tls-handshake.js";
export { tlsOptions } from "./tls-options.js";
export { readCertificateFolder, trustedCertificates } from "./trusted-certificates.js";
export { userAgent } from "./user-agent.js";
export { watchSocket } from "./watch-socket.js";
export { recordsOf, rootNameOf, textsOf } from "./xml-texts.js";
