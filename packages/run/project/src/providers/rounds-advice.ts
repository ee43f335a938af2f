import { isWhollyKnown } from "@landform/cty";
import type { DiagnosticsResponse, Provider } from "@landform/provider-protocol";
import type { Project } from "../project.js";
import { withProviderOverrides } from "./override-providers.js";

const unknownSettings =
  "Some settings of this provider are not known until apply. To apply what they depend on first, add -rounds.";
const missingPrerequisite = "The provider can plan this after other changes have been applied. To do so, add -rounds.";

/** The project with providers whose errors name `-rounds` where that would have avoided them. */
export function withRoundsAdvice(project: Project): Project {
  return withProviderOverrides(project, advisingCalls);
}

function advisingCalls(provider: Provider): Partial<Provider> {
  let hasUnknownSettings = false;
  const advised = async <Response extends DiagnosticsResponse>(call: Promise<Response>): Promise<Response> =>
    hasUnknownSettings ? withAdvice(await call, unknownSettings) : call;
  return {
    configure(request) {
      hasUnknownSettings = !isWhollyKnown(request.config);
      return advised(provider.configure(request));
    },
    readResource: (request) => advised(provider.readResource(request)),
    readDataSource: (request) => advised(provider.readDataSource(request)),
    importResourceState: (request) => advised(provider.importResourceState(request)),
    openEphemeral: (request) => advised(provider.openEphemeral(request)),
    async planResourceChange(request) {
      const response = await advised(provider.planResourceChange(request));
      if (hasUnknownSettings || request.deferralAllowed === true || !reportsMissingKind(response)) return response;
      // The error does not say whether the provider would have deferred, so ask it again.
      const { deferred } = await provider.planResourceChange({ ...request, deferralAllowed: true });
      return deferred === undefined ? response : withAdvice(response, missingPrerequisite);
    },
  };
}

/** Only such an error is worth a second call. After any other, the provider gets the calls that Terraform makes. */
function reportsMissingKind({ diagnostics }: DiagnosticsResponse): boolean {
  const wording = /\bCRD\b|not (?:be )?installed|no matches for kind/;
  return diagnostics.some(
    ({ severity, summary, detail }) => severity === "error" && wording.test(`${summary} ${detail}`),
  );
}

function withAdvice<Response extends DiagnosticsResponse>(response: Response, advice: string): Response {
  const diagnostics = response.diagnostics.map((each) =>
    each.severity === "error" ? { ...each, detail: `${each.detail.trimEnd()}\n\n${advice}`.trimStart() } : each,
  );
  return { ...response, diagnostics };
}
