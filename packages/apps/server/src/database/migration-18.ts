/** What a version's history shows, and neither its content nor a run that may be deleted can tell. Policies in HCL. */
export const migration18: string = `
  ALTER TABLE state_versions
    ADD only_moves boolean NOT NULL DEFAULT false,
    ADD restored_serial bigint,
    ADD settlement text;

  ALTER TABLE policies
    ADD kind text NOT NULL DEFAULT 'typescript',
    ADD inputs jsonb NOT NULL DEFAULT '{}';

  UPDATE state_versions SET restored_serial = earlier.serial
  FROM state_versions AS earlier WHERE earlier.id = state_versions.restored_from
`;
