import type { CoordinatorTrace } from '../../engine/broker/contract/coordinator-trace.ts';
import { say } from './sentence.ts';
import { partitionName, type Templates } from './format.ts';

function coordinates(topic: string): string {
  return topic === '__transaction_state' ? 'the transactional ids' : 'the groups';
}

export const coordinatorsInEnglish: Pick<Templates, CoordinatorTrace['type']> = {
  CoordinatorLoaded: (event) =>
    say`Broker ${event.brokerId} has read ${partitionName(event)} and coordinates ${coordinates(event.topic)} kept there.`,
  CoordinatorResigned: (event) =>
    say`Broker ${event.brokerId} no longer coordinates ${coordinates(event.topic)} kept in ${partitionName(event)}.`,
};
