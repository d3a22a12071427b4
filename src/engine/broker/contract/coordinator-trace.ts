import type { BrokerId, LeaderEpoch, PartitionId } from '../../kernel/units.ts';

/** The trace events common to all coordinators. */
export type CoordinatorTrace =
  /** The broker has loaded a coordinator partition and now serves the groups or transactional ids in it. */
  | {
      readonly type: 'CoordinatorLoaded';
      readonly brokerId: BrokerId;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly coordinatorEpoch: LeaderEpoch;
    }
  | {
      readonly type: 'CoordinatorResigned';
      readonly brokerId: BrokerId;
      readonly topic: string;
      readonly partition: PartitionId;
    };
