import { once } from "node:events";
import { createServer } from "node:http";
import Provider from "oidc-provider";

/** An OpenID Connect provider on loopback. `groups` has the people, by their logins, and can be changed. */
export async function startIdentityProvider(groups: Map<string, string[]>) {
  // As with some real providers, a refreshed ID token repeats the first groups.
  const first = new Map(groups);
  /** Those who get a refresh token only after the consent screen has been asked for, as at Google. */
  const needsConsent = new Set<string>();
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const issuer = `http://127.0.0.1:${server.address().port}`;
  const serve = (redirectUri: string) => {
    const client = {
      client_id: "landform",
      client_secret: "client-secret",
      redirect_uris: [redirectUri],
      grant_types: ["authorization_code", "refresh_token"],
    };
    const provider = new Provider(issuer, {
      clients: [client],
      claims: { openid: ["sub"], email: ["email"], profile: ["groups"] },
      // Most large providers issue one without `prompt=consent`. Without that, this one drops the scope.
      issueRefreshToken: (_, __, code) => !needsConsent.has(code.accountId) || code.scopes.has("offline_access"),
      rotateRefreshToken: true,
      conformIdTokenClaims: false,
      findAccount: (_, id) =>
        groups.has(id)
          ? {
              accountId: id,
              claims: (use) => ({
                sub: id,
                email: `${id}@example.test`,
                groups: (use === "id_token" ? first : groups).get(id),
              }),
            }
          : undefined,
    });
    server.on("request", provider.callback());
  };
  const close = () => {
    server.close();
    server.closeAllConnections();
  };
  return { issuer, needsConsent, serve, close };
}
