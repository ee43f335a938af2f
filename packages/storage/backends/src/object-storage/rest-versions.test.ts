import { expect, it } from "vitest";
import { withVersionProblem } from "./rest-versions.js";

it.each([
  ["denied", "403 InvalidObjectState: The operation is not valid for the object's state", "unreadable"],
  ["failed", "400 The provided encryption key is incorrect.", "unreadable"],
  ["failed", "409 BlobArchived: This operation is not permitted on an archived blob.", "unreadable"],
  ["failed", "409 NotRestored: restore it first", "unreadable"],
  ["denied", "403 AuthorizationPermissionMismatch: no", "denied"],
  ["denied", "403 Permission denied on Cloud KMS key.", "denied"],
  ["failed", "400 RequestTimeout: too slow", "failed"],
  ["failed", "503 Encryption is unavailable", "failed"],
])("takes %s with %s for %s", (kind, answer, want) => {
  expect(withVersionProblem({ kind, message: `GET https://encrypted.test/app: ${answer}` }).kind).toBe(want);
});
