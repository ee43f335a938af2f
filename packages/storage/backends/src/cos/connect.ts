import { HttpClient, type SignInProblem, signInProblem, textAt, untilExpiry } from "@landform/http";
import type { BackendContext } from "../backend.js";
import { type Connection, callApi } from "./cloud-api.js";
import type { CosSettings, Role } from "./cos-settings.js";
import { escapeText, type TencentKey } from "./signatures.js";

/** Makes no request. A role is assumed when its key is first needed, and again before that key expires. */
export function connect(settings: CosSettings, context: BackendContext): Connection {
  const { role, signIn } = settings;
  const http = new HttpClient({ dialect: context.dialect, env: context.env });
  const direct: Connection = { settings, context, http, key: async () => signIn };
  return role === undefined ? direct : { ...direct, key: untilExpiry(() => assumeRole(direct, role)) };
}

async function assumeRole(connection: Connection, role: Role): Promise<TencentKey | SignInProblem> {
  const parameters = {
    RoleArn: role.arn,
    RoleSessionName: role.sessionName,
    DurationSeconds: role.seconds,
    ...(role.policy && { Policy: escapeText(role.policy).replaceAll("%20", "+") }),
    ...(role.externalId && { ExternalId: role.externalId }),
  };
  const expiresAt = Date.now() + role.seconds * 1000;
  const result = await callApi(connection, { service: "sts", action: "AssumeRole", parameters });
  if (result.kind !== "done") return signInProblem(`cannot assume the role ${role.arn}: ${result.message}`);
  const member = (name: string) => textAt(result.value.response, "Credentials", name);
  return { id: member("TmpSecretId"), secret: member("TmpSecretKey"), token: member("Token"), expiresAt };
}
