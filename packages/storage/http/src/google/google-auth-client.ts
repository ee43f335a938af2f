import { isRecord, messageOf } from "@landform/diagnostics";
import { type AuthClient, GoogleAuth, Impersonated, OAuth2Client, type OAuth2ClientOptions } from "google-auth-library";
import {
  type Authorizer,
  isSignInProblem,
  type SignInContext,
  type SignInProblem,
  signInProblem,
} from "../sign-in/sign-in.js";
import { sendSignInRequest, textAt } from "../sign-in/sign-in-request.js";
import type { GoogleSignIn, GoogleSource } from "./google-sign-in.js";

const platformScope = "https://www.googleapis.com/auth/cloud-platform";
const usualTokenUrl = "https://oauth2.googleapis.com/token";

/** Obtain tokens with `google-auth-library`: keys, users, workload identity federation and impersonation. */
export function libraryAuthorizer(
  source: GoogleSource,
  settings: GoogleSignIn,
  context: SignInContext,
): Authorizer | SignInProblem {
  try {
    const client = withoutWarnings(() => createClient(source, settings, context));
    return async () => {
      try {
        return { kind: "authorization", headers: Object.fromEntries(await client.getRequestHeaders()) };
      } catch (error) {
        return signInProblem(`cannot sign in to Google Cloud: ${messageOf(error)}`);
      }
    };
  } catch (error) {
    return signInProblem(`invalid Google credentials: ${messageOf(error)}`);
  }
}

/**
 * The library prints advice for programmers whenever it creates a client from JSON, or one that impersonates. It has
 * no public option against that. `create` must be synchronous, so that no other code's warning is lost.
 */
function withoutWarnings(create: () => AuthClient): AuthClient {
  const { warn } = console;
  console.warn = () => undefined;
  try {
    return create();
  } finally {
    console.warn = warn;
  }
}

function createClient(source: GoogleSource, settings: GoogleSignIn, context: SignInContext): AuthClient {
  const { scope, impersonate, delegates = [], universeDomain } = settings;
  const sourceClient =
    source.kind === "token"
      ? clientOfToken(source.authorize, context)
      : clientOfCredentials(source.json, impersonate ? platformScope : scope, context);
  if (!impersonate) return sourceClient;
  const endpoint =
    context.env.GOOGLE_IAM_CREDENTIALS_CUSTOM_ENDPOINT?.replace(/(\/v1)?\/?$/, "") ||
    `https://iamcredentials.${universeDomain || sourceClient.universeDomain}`;
  return impersonated(sourceClient, { endpoint, account: impersonate, delegates, scope });
}

function clientOfToken(authorize: Authorizer, context: SignInContext): AuthClient {
  const client = new OAuth2Client(transportOptions(context));
  client.refreshHandler = async () => {
    const result = await authorize();
    if (isSignInProblem(result)) throw new Error(result.message);
    // `authorize` does the caching, so the library is told to ask every time.
    return { access_token: textAt(result.headers, "authorization").replace("Bearer ", ""), expiry_date: 1 };
  };
  return client;
}

function clientOfCredentials(
  json: Readonly<Record<string, unknown>>,
  scope: string,
  context: SignInContext,
): AuthClient {
  if (json.type !== "impersonated_service_account")
    return new GoogleAuth({ scopes: [scope] }).fromJSON(json, transportOptions(context, textAt(json, "token_uri")));
  // The library reads this type too, but would then bypass our proxy and certificate settings.
  const target = /^(.+)\/v1\/projects\/-\/serviceAccounts\/(.+):generateAccessToken$/;
  const [, endpoint, account] = target.exec(textAt(json, "service_account_impersonation_url")) ?? [];
  if (endpoint === undefined || account === undefined || !isRecord(json.source_credentials))
    throw new Error('"service_account_impersonation_url" or "source_credentials" is missing or malformed');
  const delegates = Array.isArray(json.delegates) ? json.delegates.map(String) : [];
  const source = clientOfCredentials(json.source_credentials, platformScope, context);
  return impersonated(source, { endpoint, account, delegates, scope });
}

interface Impersonation {
  readonly endpoint: string;
  readonly account: string;
  readonly delegates: readonly string[];
  readonly scope: string;
}

function impersonated(sourceClient: AuthClient, { endpoint, account, delegates, scope }: Impersonation): AuthClient {
  return new Impersonated({
    sourceClient,
    endpoint,
    targetPrincipal: account,
    targetScopes: [scope],
    delegates: delegates.map((name) => (name.startsWith("projects/") ? name : `projects/-/serviceAccounts/${name}`)),
  });
}

/** Send the library's requests through our client. The library ignores a key's `token_uri`, which Go's honours. */
function transportOptions({ http }: SignInContext, tokenUrl = ""): OAuth2ClientOptions {
  const fetchImplementation: typeof fetch = async (input, init) => {
    const request = new Request(input, init);
    const answer = await sendSignInRequest(http, {
      url: (request.url === usualTokenUrl && tokenUrl) || request.url,
      method: request.method,
      headers: Object.fromEntries(request.headers),
      ...(request.body !== null && { body: await request.text() }),
    });
    if (isSignInProblem(answer)) throw new Error(answer.message);
    return new Response(answer.text || null, { status: answer.status, headers: [...answer.headers] });
  };
  return { transporterOptions: { fetchImplementation } };
}
