import type { AbsResourceInstance } from "@landform/addrs";

/**
 * What a snapshot says about operations that it may not reflect. It is a top-level member of the state file, which
 * Terraform and OpenTofu ignore when reading and drop when writing.
 */
export interface CarriedJournal {
  /** Set while an apply is under way. */
  readonly run?: CarriedRun;
  readonly recovered?: RecoveredRun;
}

/** The snapshot with this serial was made from the journal of `run` alone. If that run is still alive, it may replace it. */
interface RecoveredRun {
  readonly run: string;
  readonly serial: number;
  /** That run's encoded `WriterNote`, if its journal has one. */
  readonly note?: string | undefined;
  /** How much of the journal it reflects, as in `CarriedRun`, and its `snapshotDigest`. Earlier releases did not record this. */
  readonly reflects?: { readonly position: number; readonly batches: number; readonly digest: string };
}

export interface CarriedRun {
  readonly id: string;
  /** The `snapshotDigest` that the run wrote, which an edit of the file would not match. Earlier releases recorded none. */
  readonly digest?: string;
  /** The `journalPosition` that the snapshot reflects. */
  readonly position: number;
  /** The number of the run's journal batches that the snapshot reflects. */
  readonly batches: number;
  readonly running: readonly OpenOperation[];
  /** Operations that the run may start without writing another snapshot. */
  readonly next: readonly OpenOperation[];
}

/** Which object a record is about. */
export interface JournaledObject {
  readonly address: AbsResourceInstance;
  readonly deposedKey?: string | undefined;
}

/** A provider call whose end is not recorded. */
export interface OpenOperation extends JournaledObject {
  readonly kind: "begin";
  readonly action: string;
}
