import {
  discardBody,
  HttpClient,
  isSignInProblem,
  parseProxy,
  readCredentialFile,
  type SignInProblem,
  signInProblem,
  type TlsSettings,
  untilExpiry,
} from "@landform/http";
import type { BackendContext } from "../backend.js";
import type { Send } from "../object-storage/rest-client.js";
import type { ClusterAccess } from "./cluster-access.js";
import { runExecPlugin } from "./exec-plugin.js";

/** A client certificate belongs to the connection, so new credentials come with a new client. */
interface Identity {
  readonly http: HttpClient;
  readonly authorization: string;
  readonly expiresAt?: number | undefined;
}

/** Send requests with the cluster's credentials, which are renewed when they expire or the server rejects them. */
export function clusterSender(access: ClusterAccess, context: BackendContext): Send {
  const cached = () => untilExpiry(() => identify(access, context));
  let identity = cached();
  const send: Send = async (request) => {
    const current = await identity();
    if (isSignInProblem(current)) return current;
    const { http, authorization } = current;
    return http.send({
      ...request,
      headers: { ...request.headers, ...access.headers, ...(authorization && { authorization }) },
    });
  };
  return async (request) => {
    const answer = await send(request);
    if (answer.kind !== "answer" || answer.status !== 401 || !(access.exec || access.tokenFile)) return answer;
    discardBody(answer);
    identity = cached();
    return send(request);
  };
}

/** With the margin of `untilExpiry`, a token file is read again every minute. */
const tokenFileLifeMs = 120_000;

async function identify(access: ClusterAccess, context: BackendContext): Promise<Identity | SignInProblem> {
  const { token, tokenFile, username, password = "", exec, tls } = access;
  const { dialect, env } = context;
  const proxy = access.proxy ? parseProxy(access.proxy.trim()) : undefined;
  if (access.proxy && proxy === undefined)
    return signInProblem("The cluster's proxy is not a URL. Correct proxy_url, or proxy-url in the kubeconfig.");
  const client = (own: TlsSettings = {}) => new HttpClient({ dialect, env, proxy, tls: { ...tls, ...own } });
  if (tokenFile) {
    const file = await readCredentialFile(tokenFile, "tokenFile", context);
    if (isSignInProblem(file)) return file;
    return {
      http: client(),
      authorization: `Bearer ${file.toString().trim()}`,
      expiresAt: Date.now() + tokenFileLifeMs,
    };
  }
  if (token) return { http: client(), authorization: `Bearer ${token.trim()}` };
  if (username)
    return { http: client(), authorization: `Basic ${Buffer.from(`${username}:${password}`).toString("base64")}` };
  if (exec === undefined || tls.certificate) return { http: client(), authorization: "" };
  const credential = await runExecPlugin(exec, context);
  if (isSignInProblem(credential)) return credential;
  const { certificate, key, expiresAt } = credential;
  return {
    http: client(certificate ? { certificate, key } : {}),
    authorization: credential.token && `Bearer ${credential.token}`,
    expiresAt,
  };
}
