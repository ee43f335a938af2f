/** Where each run has been executed, and which workspaces may use the workers without a pool. */
export const migration10: string = `
  ALTER TABLE runs ADD pool_names text[] NOT NULL DEFAULT '{}', ADD worker_ids text[] NOT NULL DEFAULT '{}';

  ALTER TABLE state_versions ADD writer_excerpt text;

  -- The pieces of a token worker's large request.
  CREATE TABLE job_pieces (
    job_id text NOT NULL REFERENCES jobs (id) ON DELETE CASCADE,
    position integer NOT NULL,
    upload integer NOT NULL,
    content bytea NOT NULL,
    PRIMARY KEY (job_id, position)
  );

  CREATE TABLE shared_scopes (
    organization text COLLATE "C" PRIMARY KEY REFERENCES organizations ON UPDATE CASCADE ON DELETE CASCADE,
    allows_all boolean NOT NULL DEFAULT true,
    allowed_workspaces text[] NOT NULL DEFAULT '{}',
    allowed_projects text[] NOT NULL DEFAULT '{}',
    excluded_workspaces text[] NOT NULL DEFAULT '{}'
  )
`;
