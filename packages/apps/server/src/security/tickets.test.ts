import { expect, it } from "vitest";
import { Keyring } from "./keyring.js";
import { issueTicket, redeemTicket } from "./tickets.js";

const keys = new Keyring("1".repeat(64));
const valid = issueTicket(keys, "session", "at-1", 3600);
const expired = issueTicket(keys, "session", "at-1", -1);

it.each([
  { title: "a valid ticket", ticket: valid, want: "at-1" },
  { title: "an expired ticket", ticket: expired },
  { title: "a ticket with a raised expiry", ticket: expired.replace(/\.\d+\./, ".99999999999.") },
  { title: "a ticket with another token", ticket: valid.replace("at-1", "at-2") },
  { title: "a ticket for another purpose", ticket: issueTicket(keys, "download", "at-1", 3600) },
  { title: "a ticket of another key", ticket: issueTicket(new Keyring("2".repeat(64)), "session", "at-1", 3600) },
  { title: "no ticket", ticket: "" },
])("$title gives $want", ({ ticket, want }) => {
  expect(redeemTicket(keys, "session", ticket)).toBe(want);
});
