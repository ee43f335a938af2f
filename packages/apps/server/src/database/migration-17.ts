/**
 * Brings the rows of earlier releases into today's form. What needs the keys is left to `backfill`, which the last statement
 * requests. `pins_release` and `secret_backlog` stay, because a process of 0.11 still reads them.
 */
export const migration17: string = `
  -- Runs have ignored a terraform-version that release 0.1 stored. They keep their behaviour, and the audit log keeps the value.
  ALTER TABLE workspaces ALTER pins_release SET DEFAULT true;
  DO $$
  DECLARE
    old record;
  BEGIN
    FOR old IN SELECT * FROM workspaces WHERE NOT pins_release AND terraform_version <> 'latest' LOOP
      UPDATE workspaces SET terraform_version = 'latest' WHERE id = old.id;
      INSERT INTO audit_events (organization, actor, token_id, request, subject, members, changes, status)
      VALUES (
        old.organization, 'landform', '', 'PATCH /api/v2/workspaces/' || old.id, old.name || ' ' || old.id, '{terraform-version}',
        jsonb_build_object('terraform-version', jsonb_build_object('from', old.terraform_version, 'to', 'latest')), 200
      );
      RAISE WARNING 'The terraform-version of the workspace %/% has changed from % to latest, because its runs have never followed it. Set it again to pin that release.',
        old.organization, old.name, old.terraform_version;
    END LOOP;
  END $$;
  UPDATE workspaces SET pins_release = true WHERE NOT pins_release;

  -- Releases up to 0.9 did not record which workspaces a pull request changes.
  UPDATE group_members SET has_own_changes = true
  WHERE is_required AND group_id IN (
    SELECT id FROM run_groups WHERE kind = 'plan' AND pull_number IS NOT NULL
      AND NOT EXISTS (SELECT FROM group_members WHERE group_id = run_groups.id AND has_own_changes)
  );

  -- Release 0.6 stored a hold without details.
  UPDATE settings SET value = '{"version":1,"time":0,"cause":"The database had a failover or a restore."}'
  WHERE name = 'restore hold' AND value = '';

  INSERT INTO settings (name, value) VALUES ('pending backfill', '')
`;
