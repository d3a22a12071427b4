import { findCommandResult } from '../../app/store/selectors.ts';
import type { Command } from '../../engine/world/command.ts';
import { aliveBrokers } from '../../projection/topics/alive-brokers.ts';
import { rackForNewBroker } from '../../projection/topics/rack-spread.ts';
import type { View } from '../../projection/view.ts';
import { QUICK_METADATA } from '../../scenario/format/building-blocks.ts';
import { LIGHT_LOAD, smallProducer } from '../../scenario/format/small-machines.ts';
import { nextName } from '../components/next-name.ts';
import { freeName } from './topic-commands.ts';
import { SAMPLE_TOPICS, sampleRecords } from './sample-records.ts';

/** This is the default of `reserved.broker.max.id`. */
const MAX_BROKER_ID = 1000;
const PARTITION_COUNT = 3;
const REPLICATION_FACTOR = 3;

export interface BrokerChoice {
  readonly brokerId?: number | undefined;
  readonly rack?: string | undefined;
}

/** Returns the command that adds a broker, by default with the next free id and on the rack with the fewest brokers. */
export function newBroker({ brokers, quorum, run }: View, choice: BrokerChoice): Command {
  const brokerIds = brokers.map((broker) => broker.brokerId);
  // Brokers and controllers share one range of node ids.
  const taken = new Set([...brokerIds, ...(run.mode === 'kraft' ? quorum.servers.map((one) => one.serverId) : [])]);
  const firstFree = (from: number): number => (taken.has(from) ? firstFree(from + 1) : from);
  const next = firstFree(Math.max(0, ...brokerIds) + 1);
  const { brokerId = next > MAX_BROKER_ID ? firstFree(1) : next, rack = rackForNewBroker(brokers) } = choice;
  return { type: 'addBroker', brokerId, ...(rack === '' ? {} : { rack }) };
}

/** Returns the topics whose creation has been requested, and which Kafka has neither created nor rejected. */
export function pendingTopics({ commands, topics, events }: View): readonly string[] {
  return commands.creations
    .filter(({ topic }) => !topics.some((row) => row.topic === topic))
    .filter(({ commandId }) => findCommandResult(events, commandId) === null)
    .map(({ topic }) => topic);
}

/** Returns a readable name that no topic has. */
function freeTopicName(view: View): string {
  const taken = [...view.topics.map(({ topic }) => topic), ...pendingTopics(view)];
  return [...SAMPLE_TOPICS.keys()].find((name) => !taken.includes(name)) ?? nextName('topic', taken);
}

/** Returns the command that creates a small topic, with as many replicas as the live brokers allow, up to three. */
export function newTopic(view: View): Command {
  const registered = aliveBrokers(view);
  // A broker that is down stays registered until its session expires, which may be before the request arrives.
  const live = view.brokers.filter(({ brokerId, process }) => process === 'running' && registered.includes(brokerId));
  const replicationFactor = Math.max(1, Math.min(REPLICATION_FACTOR, live.length));
  return {
    type: 'createTopic',
    topic: freeTopicName(view),
    partitionCount: PARTITION_COUNT,
    replicationFactor,
    ...(replicationFactor === REPLICATION_FACTOR ? { configs: { 'min.insync.replicas': '2' } } : {}),
  };
}

/** Returns the topic with the fewest producers or groups. Of several, it returns the first. */
export function topicInNeedOf(view: View, kind: 'producer' | 'group'): string | undefined {
  const topics = [...view.topics.filter(({ internal }) => !internal).map(({ topic }) => topic), ...pendingTopics(view)];
  const writers = [
    ...view.producers,
    ...view.consumers.flatMap(({ host, processor }) => (processor ? { host, topic: processor.outputTopic } : [])),
  ].map(({ host, topic }) => ({ id: host, topic }));
  const readers = view.consumers.map(({ group, share, host, topic }) => ({
    id: group ?? share?.spec.group ?? host,
    topic,
  }));
  const countOf = (topic: string): number =>
    new Set((kind === 'producer' ? writers : readers).filter((one) => one.topic === topic).map(({ id }) => id)).size;
  return topics.toSorted((a, b) => countOf(a) - countOf(b))[0];
}

/** Returns the command that adds a producer like that of the default cluster, or one that suits small machines. */
export function newProducer(view: View, topic: string): Command {
  const name = freeName(view, 'producer-');
  if (view.run.hardware !== undefined)
    return { type: 'addProducer', name, config: { ...smallProducer(LIGHT_LOAD), topic } };
  return {
    type: 'addProducer',
    name,
    config: {
      configs: { acks: 'all', ...QUICK_METADATA },
      recordsPerSecond: 1,
      ...sampleRecords(view, { name, topic }),
    },
  };
}
