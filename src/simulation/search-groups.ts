import type { ConsumerConfig } from '../engine/client/consumer/state/consumer-state.ts';
import { mapValues } from '../engine/kernel/persistent-map.ts';
import { consumerInProcess, consumerOfProgram } from '../engine/machine/process-kinds.ts';
import { programAt } from '../engine/world/client-machines.ts';
import type { World } from '../engine/world/world-state.ts';
import { tallyOf } from '../projection/processing-view.ts';
import type { GuaranteeEvidence } from '../scenario/claims/guarantees.ts';

/** Returns the consumers and processors that have a group, whether or not they are running. */
export function groupMembersOf(world: World): readonly (ConsumerConfig & { readonly group: string })[] {
  return world.topology.hosts.flatMap((host) => {
    const config = consumerOfProgram(programAt(world, host));
    return config?.group === undefined ? [] : [{ ...config, group: config.group }];
  });
}

/** Returns the number of distinct records that each group with members has processed. */
export function processedCountsOf({ world, view }: GuaranteeEvidence): ReadonlyMap<string, number> {
  return new Map(
    groupMembersOf(world).map(({ group }) => [
      group,
      tallyOf(view.processing.find(({ groupId }) => groupId === group)?.partitions ?? []).processedCount,
    ]),
  );
}

/** Returns whether every open consumer has joined its group and has a position in each of its partitions. */
export function haveMembersSettled({ runners }: World): boolean {
  return runners.every(({ state: { process } }) => {
    const consumer = consumerInProcess(process.state);
    if (consumer === null || consumer.application.status === 'closing') return true;
    return (
      consumer.group?.state === 'STABLE' && mapValues(consumer.partitions).every(({ position }) => position !== null)
    );
  });
}

/** Returns whether every share consumer has partitions, which it gets only once their state is stored. */
export function haveShareConsumersJoined({ runners }: World): boolean {
  return runners.every(
    ({ state: { process } }) => process.state?.kind !== 'shareConsumer' || process.state.state.assignment.length > 0,
  );
}
