import { deleteCookie, getCookie, setCookie } from "hono/cookie";
import { RequestError } from "../errors.js";
import { existing, type IncomingRequest, type Route } from "../http/route.js";
import { auditGroups } from "../sso/confirm-person.js";
import type { Attempt } from "../sso/identity-provider.js";
import { savePerson } from "../store/people.js";
import { issueToken } from "../store/tokens.js";
import { pageAfterSignIn, sessionSeconds, startSession } from "./session.js";

export const callbackPath = "/sso/callback";

const cookie = "__Host-landform-sign-in";
const cookieOptions = { path: "/", secure: true, httpOnly: true, sameSite: "Lax", maxAge: 600 } as const;

interface Remembered extends Attempt {
  readonly next: string;
}

export const singleSignOnPages: readonly Route<IncomingRequest>[] = [
  {
    endpoint: "GET /sso",
    async answer({ http, database, identityProvider }) {
      const { url, attempt } = await existing(identityProvider).beginSignIn();
      const remembered: Remembered = { ...attempt, next: pageAfterSignIn(http.req.query("next")) };
      const sealed = await database.keys.seal("sign-in", JSON.stringify(remembered));
      setCookie(http, cookie, sealed.toString("base64url"), cookieOptions);
      return http.redirect(url.href);
    },
  },
  {
    endpoint: `GET ${callbackPath}`,
    async answer(request) {
      const { http, database, identityProvider } = request;
      const remembered = await recall(request);
      const identity = await existing(identityProvider).finishSignIn(new URL(http.req.url).search, remembered);
      const token = await database.transaction(async (transaction) => {
        const issued = await issueToken(transaction, {
          role: "member",
          organization: null,
          workspaceId: null,
          personId: await savePerson(transaction, identity),
          name: identity.name,
          description: "browser",
          expiresAt: new Date(Date.now() + sessionSeconds * 1000),
        });
        await auditGroups(transaction, "sign-in", identity, issued.id);
        return issued;
      });
      startSession(request, token);
      return http.redirect(remembered.next, 303);
    },
  },
];

async function recall({ http, database }: IncomingRequest): Promise<Remembered> {
  const sealed = Buffer.from(getCookie(http, cookie) ?? "", "base64url");
  deleteCookie(http, cookie, cookieOptions);
  const text = await database.keys.open("sign-in", sealed).catch(() => {
    throw new RequestError(400, "This sign-in was not started in this browser, or took too long. Start again.");
  });
  return JSON.parse(text.toString());
}
