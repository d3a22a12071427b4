import type { GroupView } from '../../projection/groups-view.ts';
import type { RecordedCluster } from '../timelines/recorded-cluster.ts';
import { type RecordedCommand, toolOf } from './recorded-commands.ts';
import { fetchRecords, leaderOf } from '../timelines/reads.ts';
import { callAndWait } from '../timelines/tool-output.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import { parseConfigs } from '../../kafka-tools/import/read-topics.ts';
import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import type { Command } from '../../engine/world/command.ts';

/** The time in which a change reaches every broker. It is also the minimum pause between commands typed by a person. */
export const PROPAGATION_MS = 2000;
/** The time in which a group forms, including the creation of `__consumer_offsets` and a first commit. */
const JOIN_MS = 15_000;
const FILLER = 'filler';

/** Creates the topics, configs, records and groups that recorded output shows, but that no recorded command created. */
export class ImpliedState {
  private readonly cluster: RecordedCluster;
  private readonly commands: readonly RecordedCommand[];
  private readonly groupIds = new Set<string>();

  constructor(cluster: RecordedCluster, commands: readonly RecordedCommand[]) {
    this.cluster = cluster;
    this.commands = commands;
  }

  /** Returns a topic's replicas by partition, from the first description of each. */
  placementOf(topic: string): readonly (readonly number[])[] {
    const placement: (readonly number[])[] = [];
    for (const line of this.commands.flatMap(({ printed }) => printed)) {
      const [, name, partition, replicas = ''] =
        /^\tTopic: (\S+)\tPartition: (\d+)\t.*?\tReplicas: ([\d,]+)/.exec(line) ?? [];
      if (name === topic) placement[Number(partition)] ??= replicas.split(',').map(Number);
    }
    return Object.keys(placement).length === placement.length ? placement : [];
  }

  partitionCountOf(topic: string): number {
    return clusterImage(this.cluster.world).partitions.filter((row) => row.topic === topic).length;
  }

  /** Creates the topics that a command shows, with their configs, unless the transcript creates them. */
  createTopics(command: RecordedCommand): void {
    const { printed } = command;
    for (const text of printed) {
      const [, topic, configs = ''] = /^\t?Topic: (\S+)\t(?:.*\tConfigs: (\S+))?/.exec(text) ?? [];
      if (topic !== undefined) this.ensureTopic(topic, { configs: parseConfigs(configs) });
      const [, listed] =
        toolOf(command) === 'kafka-topics' && command.typed[0]?.includes('--list') === true
          ? (/^([\w.-]+)$/.exec(text) ?? [])
          : [];
      if (listed !== undefined) this.ensureTopic(listed);
    }
    const configured = configuredTopic(command);
    if (configured !== null) this.ensureTopic(configured);
  }

  /** Recreates all that a command's output implies. */
  prepare(command: RecordedCommand): void {
    this.createTopics(command);
    const topic = configuredTopic(command);
    for (const text of command.printed) {
      const [, described, configs = ''] = /^Topic: (\S+)\t.*\tConfigs: (\S+)/.exec(text) ?? [];
      if (described !== undefined)
        this.ensureConfigs({ type: 'describeTopics', topics: [described] }, described, parseConfigs(configs));
      const own = /DYNAMIC_TOPIC_CONFIG:(.*?)(?:, [A-Z_]+:|\}$)/.exec(text)?.[1];
      if (topic !== null && own !== undefined)
        this.ensureConfigs({ type: 'describeConfigs', topic }, topic, parseConfigs(own));
      const [, name = '', partition, end] =
        toolOf(command) === 'kafka-get-offsets' ? (/^(\S+):(\d+):(\d+)$/.exec(text) ?? []) : [];
      const groupConfig = /DYNAMIC_GROUP_CONFIG:(.*?)(?:, [A-Z_]+:|\}$)/.exec(text)?.[1];
      const group = / for group (.*) are:$/.exec(command.printed[0] ?? '')?.[1];
      if (group !== undefined && groupConfig !== undefined) {
        callAndWait(this.cluster, { type: 'alterConfig', group, set: parseConfigs(groupConfig) });
        this.cluster.run(PROPAGATION_MS);
      }
      if (end !== undefined) this.fill(name, Number(partition), Number(end));
    }
  }

  /** Gives a group one member, or none if it is empty, so that our coordinator decides whether it may be changed. */
  prepareGroup({ groupId, protocol, state, offsets }: GroupView): void {
    const { cluster } = this;
    const isNew = !this.groupIds.has(groupId);
    this.groupIds.add(groupId);
    const client = `member-${[...this.groupIds].indexOf(groupId)}`;
    const topic = offsets[0]?.topic ?? FILLER;
    if (!cluster.isRunning(client) && (isNew || state !== 'Empty')) {
      for (const one of new Set([topic, ...offsets.map((offset) => offset.topic)]))
        this.ensureTopic(one, { partitionCount: Math.max(1, offsets.filter((offset) => offset.topic === one).length) });
      cluster.command({
        type: 'addConsumer',
        name: client,
        config: { configs: { 'group.protocol': protocol }, topic, group: groupId },
      });
      cluster.run(JOIN_MS);
    }
    if (state !== 'Empty' || !cluster.isRunning(client)) return;
    cluster.command({ type: 'removeClient', client });
    cluster.run(PROPAGATION_MS);
  }

  ensureTopic(
    topic: string,
    { configs = {}, partitionCount = 1 }: { readonly configs?: ConfigTexts; readonly partitionCount?: number } = {},
  ): void {
    const isCreatedHere = this.commands.some(
      ({ typed, printed }) =>
        typed.some((line) => line.includes('--create')) && printed.includes(`Created topic ${topic}.`),
    );
    if (isCreatedHere || this.partitionCountOf(topic) > 0) return;
    const placement = this.placementOf(topic);
    const replicationFactor = Math.min(3, clusterImage(this.cluster.world).liveBrokers.length);
    callAndWait(this.cluster, {
      type: 'createTopic',
      topic,
      configs,
      ...(placement.length === 0
        ? { partitionCount, replicationFactor }
        : { assignment: Object.fromEntries(placement.entries()) }),
    });
    this.cluster.run(PROPAGATION_MS);
  }

  /** Sets those of a topic's configs that our response to `describe` does not name yet. */
  private ensureConfigs(describe: Command, topic: string, configs: ConfigTexts): void {
    const response = callAndWait(this.cluster, describe);
    const named: readonly string[] = response.ok
      ? (response.text.match(/(?<=\n {2}|Configs: |,)[\w.]+(?==)/g) ?? [])
      : Object.keys(configs);
    const missing = Object.entries(configs).filter(([name]) => !named.includes(name));
    if (missing.length === 0) return;
    callAndWait(this.cluster, { type: 'alterConfig', topic, set: Object.fromEntries(missing) });
    this.cluster.run(PROPAGATION_MS);
  }

  fill(topic: string, partition: number, end: number): void {
    const { cluster } = this;
    if (!cluster.isRunning(FILLER)) {
      const config = { configs: {}, topic, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
      cluster.command({ type: 'addProducer', name: FILLER, config });
      cluster.runUntil(5000, () => cluster.isRunning(FILLER));
    }
    const at = { topic, partition };
    for (let offset = fetchRecords(cluster, leaderOf(cluster, at), at).highWatermark; offset < end; offset++)
      cluster.command({ type: 'produce', client: FILLER, topic, partition, key: null, value: `record ${offset}` });
    cluster.run(PROPAGATION_MS);
  }
}

/** Returns the existing topic that a `kafka-configs` command is about, or null. */
function configuredTopic({ typed: [line = ''], printed }: RecordedCommand): string | null {
  if (printed.some((text) => /UnknownTopicOrPartitionException|doesn't exist/.test(text))) return null;
  return /(?: --entity-type topics --entity-name|kafka-configs\S* .*--topic) (\S+)/.exec(line)?.[1] ?? null;
}
