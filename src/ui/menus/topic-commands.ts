import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { findCommandResult } from '../../app/store/selectors.ts';
import type { Command } from '../../engine/world/command.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';
import { SLOW_MS, type Member, type Reader } from '../../projection/lanes/readers.ts';
import type { ConsumerView } from '../../projection/machines-view.ts';
import { aliveBrokers } from '../../projection/topics/alive-brokers.ts';
import { roundRobinReplicas } from '../../projection/topics/round-robin.ts';
import type { View } from '../../projection/view.ts';
import { groupMemberOf, shareConsumerSpec } from '../../scenario/format/building-blocks.ts';
import { smallConsumer } from '../../scenario/format/small-machines.ts';
import { nextName } from '../components/next-name.ts';
import type { ShareGroupView } from '../../projection/share-groups-view.ts';

/** These functions return the commands behind the controls of the Partitions level. */

/** Returns a topic's partition count, including the partitions that are still being created. */
export function requestedPartitionCount({ view }: Pick<PlaygroundState, 'view'>, topic: string): number {
  const count = view.topics.find((row) => row.topic === topic)?.partitionCount ?? 0;
  const { growth } = view.commands;
  return growth?.topic === topic &&
    growth.totalCount > count &&
    findCommandResult(view.events, growth.commandId) === null
    ? growth.totalCount
    : count;
}

export function addPartition(state: Pick<PlaygroundState, 'view'>, topic: string): Command {
  const count = requestedPartitionCount(state, topic);
  return growTopic(state.view, topic, { count, totalCount: count + 1 });
}

/** Among more partitions than this, one leader more or less makes no difference. */
const MAX_PLACED_PARTITIONS = 100;

/**
 * Returns the command that raises a topic's partition count. A KRaft controller starts at a random broker, which under
 * load often leaves the busiest one with two leaders. So with hardware the command names the replicas, and continues
 * the round robin that the topic's first partition starts. Kafka still places the replicas over zones.
 */
export function growTopic(
  view: View,
  topic: string,
  { count, totalCount }: { readonly count: number; readonly totalCount: number },
): Command {
  const command = { type: 'createPartitions', topic, totalCount } as const;
  const first = view.partitions.find((row) => row.topic === topic)?.replicas ?? [];
  const brokerIds = aliveBrokers(view).toSorted((a, b) => a - b);
  const isPlacedHere =
    view.run.hardware !== undefined && view.zones.length === 0 && first.length > 0 && first.length <= brokerIds.length;
  if (!isPlacedHere || totalCount <= count || totalCount > MAX_PLACED_PARTITIONS) return command;
  const newReplicas = Array.from({ length: totalCount - count }, (_, i) =>
    roundRobinReplicas(first, brokerIds, count + i),
  );
  return { ...command, newReplicas };
}

/** Returns a name for a new client. */
export function freeName({ configs }: View, prefix: string): string {
  return nextName(
    prefix,
    configs.clients.map(({ name }) => name),
  );
}

function configsOf({ configs }: View, host: string | undefined): Readonly<Record<string, string>> {
  return configs.clients.find(({ name }) => name === host)?.configs ?? {};
}

const GROUP_IDS = ['billing', 'shipping', 'analytics', 'audit', 'search', 'reports', 'archive'];

/** Adds a consumer like the group's first, or another instance of its processor. Without a group, it starts one. */
export function addMember(view: View, topic: string, groupId: string | null): Command {
  const shareGroup = view.shareGroups.find((one) => one.groupId === groupId);
  if (shareGroup !== undefined) return addShareConsumer(view, topic, shareGroup);
  const first = view.consumers.find(({ group }) => group !== null && group === groupId);
  if (first?.processor !== undefined)
    return { type: 'addProcessor', name: freeName(view, 'processor-'), config: first.processor.spec };
  const isSmall = view.run.hardware !== undefined;
  const group = groupId ?? freeGroupId(view, isSmall ? ['audit', ...GROUP_IDS] : GROUP_IDS);
  // Under load, a group's first member has its name, which is then the client id of its quota.
  const isNamedLikeGroup = isSmall && groupId === null && !view.configs.clients.some((one) => one.name === group);
  const name = isNamedLikeGroup ? group : freeName(view, 'consumer-');
  const fresh = isSmall ? smallConsumer(group) : groupMemberOf(topic, group);
  const spec = first === undefined ? fresh : specLike(view, first, name);
  return { type: 'addConsumer', name, config: { ...spec, topic: first?.topic ?? topic, group } };
}

/** Adds a consumer like the first of the share group that is not slow. */
function addShareConsumer(view: View, topic: string, { groupId, limits }: ShareGroupView): Command {
  const spec =
    view.consumers
      .flatMap(({ share }) => share?.spec ?? [])
      .find(
        (one) =>
          one.group === groupId &&
          one.topic === topic &&
          one.console === undefined &&
          (one.processingMs ?? 0) <= (limits?.lockMs ?? Infinity),
      ) ?? shareConsumerSpec(topic, groupId);
  // The timing profile has added configs that a share consumer may not set.
  const configs = Object.entries(spec.configs).filter(
    ([name, value]) => name !== 'client.id' && view.configs.timing.consumer[name] !== value,
  );
  return {
    type: 'addShareConsumer',
    name: freeName(view, 'consumer-'),
    config: { ...spec, configs: Object.fromEntries(configs) },
  };
}

/** In slow motion, it takes about this many members to keep up with the sample records. */
const FIRST_SHARE_MEMBERS = 3;

export function addShareGroup(view: View, topic: string): readonly Command[] {
  const groupId = freeGroupId(view, ['packing', 'mailing']);
  const names = view.configs.clients.map(({ name }) => name);
  for (let i = 0; i < FIRST_SHARE_MEMBERS; i++) names.push(nextName('consumer-', names));
  const config = shareConsumerSpec(topic, groupId);
  return names.slice(-FIRST_SHARE_MEMBERS).map((name) => ({ type: 'addShareConsumer', name, config }));
}

function freeGroupId(
  { groups, shareGroups, consumers }: View,
  preferred: readonly string[],
  prefix = 'group-',
): string {
  const taken = [
    ...[...groups, ...shareGroups].map(({ groupId }) => groupId),
    ...consumers.flatMap(({ group }) => group ?? []),
  ];
  return preferred.find((id) => !taken.includes(id)) ?? nextName(prefix, taken);
}

function specLike(
  view: View,
  { host, application: { processingMs, commit, failEvery, poisonValue } }: ConsumerView,
  name: string,
): Omit<ConsumerSpec, 'topic'> {
  // A consumer that is added to help a slowed one must not be slow itself.
  const isSlowed = processingMs === SLOW_MS && configsOf(view, host)['max.poll.records'] === SLOW_POLL_RECORDS;
  const configs = Object.entries(configsOf(view, host))
    .filter(
      ([config, value]) =>
        view.configs.timing.consumer[config] !== value && !(isSlowed && config === 'max.poll.records'),
    )
    .map(
      ([config, value]) => [config, config === 'group.instance.id' || config === 'client.id' ? name : value] as const,
    );
  return {
    configs: Object.fromEntries(configs),
    ...(processingMs === 0 || isSlowed ? {} : { processingMs }),
    ...(failEvery === 0 ? {} : { failEvery }),
    ...(typeof poisonValue === 'string' ? { poisonValue } : {}),
    ...(commit === 'auto' || commit === 'never' ? {} : { commit }),
  };
}

/** Adds a processor with an output topic, and a consumer that reads the committed output. */
export function addProcessor(view: View, topic: string, isTransactional: boolean): readonly Command[] {
  // The output topic of a processor that was just added does not exist yet.
  const topics = [...view.topics, ...view.consumers].map((row) => row.topic);
  const outputTopic = topics.includes('invoices') ? nextName('invoices', topics) : 'invoices';
  const group = freeGroupId(view, ['invoicing'], 'invoicing-');
  const configs = { ...groupMemberOf(topic, group).configs, 'allow.auto.create.topics': 'false' };
  return [
    {
      type: 'createTopic',
      topic: outputTopic,
      partitionCount: 1,
      replicationFactor: Math.min(3, view.metadata.liveBrokers.length),
    },
    {
      type: 'addProcessor',
      name: freeName(view, 'processor-'),
      config: {
        topic,
        outputTopic,
        group,
        valueLabel: 'invoice',
        processingMs: 100,
        // A transaction and its marker then fit in the lane, however long the backlog is.
        consumerConfigs: { ...configs, 'max.poll.records': '3' },
        producerConfigs: isTransactional ? { 'transactional.id': group } : {},
      },
    },
    {
      type: 'addConsumer',
      name: freeName(view, 'consumer-'),
      config: {
        topic: outputTopic,
        group: freeGroupId(view, ['ledger'], 'ledger-'),
        configs: { ...configs, 'isolation.level': 'read_committed' },
      },
    },
  ];
}

/** A slow consumer polls few records at a time, so that it stays within `max.poll.interval.ms`. */
const SLOW_POLL_RECORDS = '2';

export function toggleSlow({ host, isSlow }: Pick<Member, 'host' | 'isSlow'>): Command {
  return {
    type: 'alterConsumer',
    client: host,
    processingMs: isSlow ? 0 : SLOW_MS,
    configs: { 'max.poll.records': isSlow ? null : SLOW_POLL_RECORDS },
  };
}

/** When a consumer commits. A number is the interval of automatic commits in seconds. */
export type CommitPolicy = number | 'afterProcessing' | 'beforeProcessing' | 'never';

export const COMMIT_POLICIES: readonly CommitPolicy[] = [5, 60, 'afterProcessing', 'beforeProcessing', 'never'];

/** Returns the policy that all consumers of a group have, `mixed` if they differ, or null if there is none to choose. */
export function commitPolicyOf(view: View, groupId: string): CommitPolicy | 'mixed' | null {
  const policies = view.consumers
    .filter(({ group, processor }) => group === groupId && processor === undefined)
    .map(({ host, application: { commit } }) =>
      commit === 'auto' ? Number(configsOf(view, host)['auto.commit.interval.ms'] ?? 5000) / 1000 : commit,
    );
  return new Set(policies).size > 1 ? 'mixed' : (policies[0] ?? null);
}

export function setCommitPolicy({ consumers }: View, groupId: Reader['id'], policy: CommitPolicy): readonly Command[] {
  const change =
    typeof policy === 'number'
      ? ({ commit: 'auto', configs: { 'auto.commit.interval.ms': String(policy * 1000) } } as const)
      : { commit: policy };
  return consumers
    .filter(({ group, processor }) => group === groupId && processor === undefined)
    .map(({ host }) => ({ type: 'alterConsumer', client: host, ...change }));
}
