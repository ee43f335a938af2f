/** What a version's history shows, and neither its content nor a run that may be deleted can tell. */
export const migration18: string = `
  ALTER TABLE state_versions
    ADD only_moves boolean NOT NULL DEFAULT false,
    ADD restored_serial bigint,
    ADD settlement text;

  UPDATE state_versions SET restored_serial = earlier.serial
  FROM state_versions AS earlier WHERE earlier.id = state_versions.restored_from
`;
