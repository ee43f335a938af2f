/**
 * The texts that were sensitive in a workspace: see store/known-secrets.ts. A migration has no keys, so it lists the
 * workspaces whose texts `backfill` must collect.
 */
export const migration15: string = `
  CREATE TABLE known_secrets (
    id text PRIMARY KEY,
    workspace_id text NOT NULL REFERENCES workspaces ON DELETE CASCADE,
    value bytea NOT NULL,
    run_id text REFERENCES runs ON DELETE SET NULL,
    holding_state_id text REFERENCES state_versions ON DELETE SET NULL,
    searched_state_id text
  );
  CREATE INDEX ON known_secrets (workspace_id);
  CREATE INDEX ON known_secrets (run_id);
  CREATE INDEX ON known_secrets (holding_state_id);

  CREATE TABLE secret_backlog (workspace_id text PRIMARY KEY REFERENCES workspaces ON DELETE CASCADE);
  INSERT INTO secret_backlog SELECT id FROM workspaces
`;
