/** The processes that can confirm that a failover has lost nothing, and the organizations that have ended a hold. */
export const migration11: string = `
  CREATE TABLE processes (
    id text PRIMARY KEY,
    writes bigint NOT NULL DEFAULT 0,
    -- The identity of the database in which the process last found all its writes.
    confirmed_identity text,
    -- Both change only while the database has its stored identity, so they describe the time before a failover.
    is_witness boolean NOT NULL DEFAULT false,
    seen_at timestamptz NOT NULL DEFAULT now()
  );

  ALTER TABLE organizations ADD has_ended_hold boolean NOT NULL DEFAULT false
`;
