import type { CoordinatorTrace } from '../../engine/broker/contract/coordinator-trace.ts';
import { say } from './sentence.ts';
import { partitionName, type Templates } from './format.ts';

function coordinates(topic: string): string {
  if (topic === '__share_group_state') return 'the share group state';
  return topic === '__transaction_state' ? 'the transactional ids' : 'the groups';
}

export const coordinatorsInEnglish: Pick<Templates, CoordinatorTrace['type']> = {
  CoordinatorLoaded: (event) =>
    say`Broker ${event.brokerId} loaded ${partitionName(event)} and is now the coordinator for ${coordinates(event.topic)} stored there.`,
  CoordinatorResigned: (event) =>
    say`Broker ${event.brokerId} is no longer the coordinator for ${coordinates(event.topic)} stored in ${partitionName(event)}.`,
};
