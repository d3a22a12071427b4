import type { BrokerId, LeaderEpoch, PartitionId } from '../../kernel/units.ts';

/** What happens to the coordinators of a broker as such. */
export type CoordinatorTrace =
  /** The broker has read a partition of a coordinator's topic that it leads, and answers for all that is kept there. */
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
