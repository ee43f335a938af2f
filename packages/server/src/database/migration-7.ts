/** The repositories that a connection reads for runs, and their entries in the audit log. */
export const migration7: string = `
  -- The runs of existing connections could read every repository, and must go on. A new connection lists none.
  ALTER TABLE forge_connections ADD readable_repositories text[] NOT NULL DEFAULT '{*}';
  ALTER TABLE forge_connections ALTER readable_repositories SET DEFAULT '{}';

  -- For the list of runs across workspaces.
  CREATE INDEX ON runs (position);

  CREATE TABLE run_progress (
    run_id text NOT NULL REFERENCES runs ON DELETE CASCADE,
    digest text NOT NULL,
    address text NOT NULL,
    action text NOT NULL,
    state text NOT NULL,
    done_steps integer NOT NULL,
    elapsed_ms integer NOT NULL,
    changed_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (run_id, digest)
  );

  -- Git sends several requests for one fetch. See recordFetch in store/audit-events.ts.
  CREATE UNIQUE INDEX ON audit_events (actor, request, status) WHERE request LIKE 'fetch %'
`;
