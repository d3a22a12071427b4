import { GROUP_COORDINATOR, SHARE_GROUPS } from '../../engine/broker/contract/owners.ts';
import { namesOf } from '../../engine/broker/groups/consumer-group.ts';
import { groupOverrides } from '../../engine/broker/groups/group-state.ts';
import { partitionFor, TRANSACTION_STATE_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';
import type { BrokerState } from '../../engine/broker/state/broker-state.ts';
import { mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import { msToUs } from '../../engine/kernel/units.ts';
import type { TimerState } from '../../engine/machine/contract.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';
import { programOf, type Runner } from '../../engine/machine/runner.ts';
import type { World } from '../../engine/world/world-state.ts';
import { leaderOf, runningBrokers } from '../leaders.ts';
import type { CoordinatedTransaction, MemberSession } from './lanes-view.ts';
import { readTimerName } from '../../engine/broker/group-coordinator/group-work.ts';
import { shareGroupConfig } from '../../engine/broker/coordinators/share-work.ts';

/** Returns the running session timers of all coordinators. Each heartbeat that arrives restarts its member's timer. */
export function sessionsOf({ runners }: World): readonly MemberSession[] {
  return runners
    .flatMap(({ state: { process } }) => {
      const broker = brokerInProcess(process.state);
      return broker === null ? [] : process.timers.flatMap((timer) => sessionOf(broker, timer) ?? []);
    })
    .sort((a, b) => (a.memberId < b.memberId ? -1 : 1));
}

function sessionOf(broker: BrokerState, { owner, name, atUs: expiresUs }: TimerState): MemberSession | null {
  if (expiresUs === Infinity) return null;
  const { brokerId } = broker.identity;
  if (owner === SHARE_GROUPS && name.startsWith('["member"')) {
    const [, groupId, memberId] = JSON.parse(name) as readonly [string, string, string];
    const timeoutUs = msToUs(shareGroupConfig(broker, groupId, 'share.session.timeout.ms'));
    return { brokerId, groupId, memberId, expiresUs, timeoutUs, revoking: [] };
  }
  if (owner !== GROUP_COORDINATOR) return null;
  const { timer, groupId, memberId } = readTimerName(name);
  if (timer !== 'session' && timer !== 'consumerSession') return null;
  const timeoutMs = sessionTimeoutMs(broker, { groupId, memberId });
  if (timeoutMs === null) return null;
  const group = mapGet(broker.groupCoordinator.groups, groupId)?.consumer ?? null;
  const revoking = group === null ? [] : namesOf(group, mapGet(group.members, memberId)?.revoking ?? []);
  return { brokerId, groupId, memberId, expiresUs, timeoutUs: msToUs(timeoutMs), revoking };
}

/** Returns null for a member whose session cannot expire, because the coordinator is holding its request. */
function sessionTimeoutMs(
  { groupCoordinator, config }: BrokerState,
  { groupId, memberId }: Pick<MemberSession, 'groupId' | 'memberId'>,
): number | null {
  const group = mapGet(groupCoordinator.groups, groupId);
  if (group === undefined) return null;
  if (group.consumer === null) {
    const member = mapGet(group.members, memberId);
    return member?.join === null && member.sync === null ? member.sessionTimeoutMs : null;
  }
  const override = groupOverrides(groupCoordinator, groupId)['consumer.session.timeout.ms'];
  return (
    mapGet(group.consumer.members, memberId)?.classic?.sessionTimeoutMs ??
    Number(override ?? config.groups.consumerSessionTimeoutMs)
  );
}

/** Returns the transactions of the simulated clients, each from the broker that leads its state partition. */
export function transactionsOf(world: World): readonly CoordinatedTransaction[] {
  const brokers = runningBrokers(world);
  return brokers.flatMap((broker) =>
    mapValues(broker.transactionCoordinator.transactions).flatMap(({ transactionalId, state, producerEpoch }) => {
      const key = partitionName(
        TRANSACTION_STATE_TOPIC,
        partitionFor(transactionalId, TRANSACTION_STATE_TOPIC, broker),
      );
      // A deposed coordinator may not have noticed yet.
      if (leaderOf(brokers, key) !== mapGet(broker.partitions, key)) return [];
      const clients = world.runners
        .filter((runner) => transactionalIdOf(runner) === transactionalId)
        .map(({ environment }) => environment.spec.host);
      return clients.length === 0
        ? []
        : [{ transactionalId, brokerId: broker.identity.brokerId, state, producerEpoch, clients }];
    }),
  );
}

function transactionalIdOf(runner: Runner): string | undefined {
  const program = programOf(runner);
  if (program.kind === 'processor') return program.config.producer.configs['transactional.id'];
  return program.kind === 'producer' ? program.config.configs['transactional.id'] : undefined;
}
