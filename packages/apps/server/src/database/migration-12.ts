/** The counters with which a process commits several transactions at a time. */
export const migration12: string = `
  CREATE TABLE commit_counters (
    process_id text NOT NULL REFERENCES processes ON DELETE CASCADE,
    slot integer NOT NULL,
    writes bigint NOT NULL DEFAULT 0,
    PRIMARY KEY (process_id, slot)
  )
`;
