// What a timeline cannot say, by bucket, with the reason. Every other difference from the player's log is a disagreement.

const terraformHasNoNote = "Terraform leaves no note, and its lock names it only if no other lock covers that time.";

export const exceptions = {
  minio: { unnamedTerraform: terraformHasNoNote },
  gcs: {
    unnamedTerraform: terraformHasNoNote,
    unnamedWithoutLock: "The writer's note is in the lock, so a restore with -lock=false has no author.",
    unprovenMoves: "The note is written before the apply, so it cannot say that the apply has deleted nothing.",
  },
};
