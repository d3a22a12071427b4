/** The parts of the stage that a lesson can reveal. The replicas or lanes are always shown. */
export const SUBJECTS = [
  'producers',
  'consumers',
  // The summary of the control plane, and which broker is the controller.
  'controlPlane',
  // The controllers or ZooKeeper servers. It opens Controllers, unless the same part names a level.
  'quorum',
  // Each replica's own log end offset and high watermark.
  'offsets',
  'epochs',
  // Segment boundaries and unflushed records.
  'disk',
  // The eligible leader replicas.
  'elr',
  // How far each KRaft broker has replayed the metadata log.
  'metadata',
  // The row of brokers in the Partitions level.
  'brokers',
  // An occasional sample record, which is followed with labelled requests and responses.
  'samples',
] as const;

export type Subject = (typeof SUBJECTS)[number];
