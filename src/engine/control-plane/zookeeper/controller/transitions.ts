import type { TransitionTable } from '../../../kernel/transition-table.ts';

export type PartitionState = 'NonExistentPartition' | 'NewPartition' | 'OnlinePartition' | 'OfflinePartition';
export type ReplicaState =
  | 'NonExistentReplica'
  | 'NewReplica'
  | 'OnlineReplica'
  | 'OfflineReplica'
  | 'ReplicaDeletionStarted'
  | 'ReplicaDeletionSuccessful'
  | 'ReplicaDeletionIneligible';

/** The transitions of Kafka's PartitionStateMachine, listed by source state. */
export const PARTITION_TRANSITIONS: TransitionTable<PartitionState> = {
  initial: 'NonExistentPartition',
  states: {
    NonExistentPartition: { on: { NEW: 'NewPartition' } },
    NewPartition: { on: { ONLINE: 'OnlinePartition', OFFLINE: 'OfflinePartition' } },
    OnlinePartition: { on: { ONLINE: 'OnlinePartition', OFFLINE: 'OfflinePartition' } },
    OfflinePartition: {
      on: { ONLINE: 'OnlinePartition', OFFLINE: 'OfflinePartition', NON_EXISTENT: 'NonExistentPartition' },
    },
  },
};

/** The transitions of Kafka's ReplicaStateMachine, listed by source state. */
export const REPLICA_TRANSITIONS: TransitionTable<ReplicaState> = {
  initial: 'NonExistentReplica',
  states: {
    NonExistentReplica: { on: { NEW: 'NewReplica' } },
    NewReplica: { on: { ONLINE: 'OnlineReplica', OFFLINE: 'OfflineReplica' } },
    OnlineReplica: { on: { ONLINE: 'OnlineReplica', OFFLINE: 'OfflineReplica' } },
    OfflineReplica: {
      on: {
        ONLINE: 'OnlineReplica',
        OFFLINE: 'OfflineReplica',
        DELETION_STARTED: 'ReplicaDeletionStarted',
        DELETION_INELIGIBLE: 'ReplicaDeletionIneligible',
      },
    },
    ReplicaDeletionStarted: {
      on: { DELETION_SUCCESSFUL: 'ReplicaDeletionSuccessful', DELETION_INELIGIBLE: 'ReplicaDeletionIneligible' },
    },
    ReplicaDeletionSuccessful: { on: { NON_EXISTENT: 'NonExistentReplica' } },
    ReplicaDeletionIneligible: { on: { ONLINE: 'OnlineReplica', OFFLINE: 'OfflineReplica' } },
  },
};

/** The event that leads to each state of a replica. */
export const REPLICA_EVENTS: Readonly<Record<ReplicaState, string>> = {
  NonExistentReplica: 'NON_EXISTENT',
  NewReplica: 'NEW',
  OnlineReplica: 'ONLINE',
  OfflineReplica: 'OFFLINE',
  ReplicaDeletionStarted: 'DELETION_STARTED',
  ReplicaDeletionSuccessful: 'DELETION_SUCCESSFUL',
  ReplicaDeletionIneligible: 'DELETION_INELIGIBLE',
};
