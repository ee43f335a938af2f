/** Each workspace's approved inputs, and who stands behind each upload. Both are derived from past runs and the audit log. */
export const migration13: string = `
  ALTER TABLE workspaces ADD approved_run_id text, ADD is_half_applied boolean NOT NULL DEFAULT false;
  ALTER TABLE configurations ADD uploaded_by text, ADD trust text NOT NULL DEFAULT 'untrusted';
  ALTER TABLE runs ADD follows text;
  CREATE INDEX ON runs (workspace_id, ended_at) WHERE has_started_apply;

  UPDATE runs SET follows = 'staged' WHERE source = 'tfe-run-trigger' AND ended_at IS NULL;

  CREATE TEMPORARY TABLE past_runs ON COMMIT DROP AS
    SELECT runs.id, runs.workspace_id, configuration_id, status, coalesce(ended_at, 'infinity') AS ended_at,
      options ->> 'mode' AS mode,
      options -> 'targets' = '[]' AND coalesce(options -> 'excludes', '[]') = '[]' AS is_whole,
      coalesce(options -> 'round' ? 'remainder', false) AS lacks_round,
      status = 'applied' OR (status = 'planned_and_finished' AND kind = 'apply' AND role IS DISTINCT FROM 'plan')
        AS has_succeeded,
      has_started_apply AND (ended_at IS NULL OR EXISTS (SELECT FROM run_progress WHERE run_id = runs.id)) AS has_begun,
      status IN ('discarded', 'canceled') AND summary IS NOT NULL AS is_declined,
      (auto_apply AND creator_token_id IS NOT NULL)
        OR EXISTS (SELECT FROM run_events WHERE run_id = runs.id AND action = 'confirmed' AND token_id <> '')
        AS has_approver
    FROM runs LEFT JOIN tokens ON tokens.id = creator_token_id
    WHERE kind IN ('apply', 'saved');
  ANALYZE past_runs;

  UPDATE workspaces SET approved_run_id = last.id
  FROM (
    SELECT DISTINCT ON (workspace_id) workspace_id, id FROM past_runs
    WHERE mode = 'normal' AND is_whole AND (has_succeeded OR has_begun)
    ORDER BY workspace_id, ended_at DESC
  ) last
  WHERE last.workspace_id = workspaces.id;

  UPDATE workspaces SET is_half_applied = true, drift = NULL WHERE id IN (
    SELECT workspace_id FROM past_runs WHERE ended_at < 'infinity' GROUP BY workspace_id
    HAVING max(ended_at) FILTER (WHERE CASE WHEN has_succeeded THEN lacks_round ELSE has_begun END) > coalesce(
      max(ended_at) FILTER (WHERE has_succeeded AND is_whole AND NOT lacks_round AND mode <> 'refresh-only'), '-infinity')
  );

  -- The rights that a person or a team had at the time are not known, so only a token's own role counts.
  UPDATE configurations SET uploaded_by = actor,
    trust = CASE WHEN role IN ('apply', 'admin') AND team_id IS NULL AND person_id IS NULL THEN 'trusted' ELSE trust END
  FROM audit_events LEFT JOIN tokens ON tokens.id = token_id
  WHERE request LIKE 'POST %/configuration-versions' AND configurations.id = substring(subject FROM '.*(cv-[A-Za-z0-9]+)');

  -- Only the newest upload, and only if a run of it cannot have expired.
  UPDATE configurations own SET trust = 'staged'
  WHERE trust = 'trusted' AND NOT queues_run
    AND current_since = (SELECT max(current_since) FROM configurations WHERE workspace_id = own.workspace_id)
    AND NOT EXISTS (SELECT FROM runs WHERE workspace_id = own.workspace_id
      AND (configuration_id = own.id OR (kind IN ('apply', 'saved') AND created_at > own.created_at)));

  -- A run that a trigger has applied by itself has no approver, so a declined upload stays declined.
  UPDATE configurations SET trust = CASE WHEN is_approved THEN 'trusted' ELSE 'declined' END
  FROM (
    SELECT configuration_id,
      bool_or(has_approver AND NOT is_declined) AS is_approved,
      min(ended_at) FILTER (WHERE is_declined) < coalesce(min(ended_at) FILTER (WHERE has_succeeded), 'infinity')
        AS was_declined_first
    FROM past_runs GROUP BY configuration_id
  ) decided
  WHERE configuration_id = configurations.id AND (is_approved OR was_declined_first)
`;
