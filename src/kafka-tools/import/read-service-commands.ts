import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';
import type { ConsumerSpec, ProducerSpec } from '../../engine/world/command-fields.ts';
import { LABELS } from '../export/labels.ts';
import { splitSetting, type Service } from './compose-services.ts';
import { NOTES } from './config-notes.ts';
import { itemsOf, rackField, type DeclaredCluster, type DeclaredTopic } from './declared-cluster.ts';
import { DescriptionError } from './described-cluster.ts';
import { parseConfigs, parseCount, parseNonNegativeInt, parseTopicName } from './read-topics.ts';
import { UNSET } from './variables.ts';
import { baseName } from './given-files.ts';

const TOOL = /(?:^|\/)kafka-(topics|configs|console-producer|producer-perf-test|console-consumer)(?:\.sh)?$/;

type Words = readonly string[];

/** The commands of a Compose service or a script, and the file that they are in. */
type CommandSource = Pick<Service, 'name' | 'labels' | 'commands' | 'line'> & { readonly file: string };

/** Reads the topics, configs and clients that commands create with Kafka's tools. Returns whether they run any tool. */
export function readServiceCommands(source: CommandSource, declared: DeclaredCluster): boolean {
  const { name, labels, commands, line, file } = source;
  const unknownTopics = (): void =>
    void declared.notes.push(
      NOTES.unknownTopics(baseName(file).startsWith(`${name}.`) ? file : `${file} (${name})`.trim()),
    );
  if (commands.some(changesTopicsOtherwise)) unknownTopics();
  const firstTopic = declared.topics.length;
  const client = { name: labels[LABELS.name] ?? name, ...rackField(labels[LABELS.zone]) };
  const calls = commands.flatMap((words) =>
    words
      .flatMap((word) => TOOL.exec(word)?.[1] ?? [])
      .slice(0, 1)
      .map((tool) => ({ tool, words })),
  );
  for (const { tool, words } of calls) {
    const topics = [
      ...optionValues(words, 'topic').slice(0, 1),
      ...optionValues(words, 'include').flatMap((pattern) => pattern.replaceAll('\\', '').split('|')),
    ];
    const [topic, ...moreTopics] = topics.filter((one) => /^[\w.-]{1,249}$/.test(one));
    if (tool === 'topics' || tool === 'configs') {
      if (!words.includes(tool === 'topics' ? '--create' : '--alter')) continue;
      if (
        !isCertain(words) ||
        !readsWithoutError(() => (tool === 'topics' ? readCreatedTopic : readAlteredConfigs)(words, line, declared))
      )
        unknownTopics();
    } else if (topic === undefined) declared.notes.push(NOTES.services([name]));
    else if (tool === 'console-consumer')
      declared.consumers.push({
        ...client,
        config: { topic, ...(moreTopics.length === 0 ? {} : { moreTopics }), ...consumerOf(words) },
      });
    else declared.producers.push({ ...client, config: { topic, ...producerOf(words, commands) } });
  }
  if (createsTopicTwice(declared.topics.slice(firstTopic))) unknownTopics();
  return calls.length > 0;
}

/** Of two commands that create one topic differently, a condition decides which one runs. */
function createsTopicTwice(topics: readonly DeclaredTopic[]): boolean {
  const created = topics.filter(({ assignment }) => assignment !== undefined);
  return new Set(created.map((one) => JSON.stringify(one))).size > new Set(created.map(({ topic }) => topic)).size;
}

/** Returns whether a command creates topics or moves replicas with a tool that is not read. */
function changesTopicsOtherwise(words: Words): boolean {
  if (/^(?:echo|printf|log\w*)$/.test(words[0] ?? '') || words.some((word) => TOOL.test(word))) return false;
  const has = (pattern: RegExp): boolean => words.some((word) => pattern.test(word));
  return (
    (has(/^(?:--)?create$/) && has(/^(?:--)?topics?(?:=|$)/)) ||
    (has(/kafka-reassign-partitions/) && has(/^--execute$/)) ||
    has(/kafka-topics.*--create/s)
  );
}

/** Returns whether no variable without a value can change the topic, either in a value or as further options. */
function isCertain(words: Words): boolean {
  const isOpen = (word: string): boolean => word.includes(UNSET) || word.includes('$');
  const args = words.slice(words.findIndex((word) => TOOL.test(word)) + 1);
  const takesValue = (word = ''): boolean => /^--(?:bootstrap-server|zookeeper|command-config)$/.test(word);
  return !args.some((word, i) => isOpen(word) && !takesValue(args[i - 1]) && !takesValue(word.split('=')[0]));
}

/** A command with an invalid value creates nothing, so its topic is as unknown as one from a variable. */
function readsWithoutError(read: () => void): boolean {
  try {
    read();
    return true;
  } catch (error) {
    if (error instanceof DescriptionError) return false;
    throw error;
  }
}

/** Returns the values of the options with these names. Further `name=value` words belong to the option before them. */
export function optionValues(words: Words, ...names: Words): string[] {
  let [isWanted, isFirst] = [false, false];
  return words.flatMap((word) => {
    const isValue = isFirst && isWanted;
    const [option, value] = splitSetting(word);
    isFirst = !isValue && word.startsWith('--') && value === '';
    if (isValue || !word.startsWith('--')) return isValue || (isWanted && word.includes('=')) ? [word] : [];
    isWanted = names.includes(option.slice(2));
    return isWanted && value !== '' ? [value] : [];
  });
}

export function optionConfigs(words: Words, ...names: Words): ConfigTexts {
  return Object.fromEntries(optionValues(words, ...names).map(splitSetting));
}

function readCreatedTopic(words: Words, line: number, { topics }: DeclaredCluster): void {
  const [assignment] = optionValues(words, 'replica-assignment');
  if (assignment !== undefined && !/^\d+(?:[:,] ?\d+)*$/.test(assignment))
    throw new DescriptionError(line, '--replica-assignment must list broker ids, such as 1:2,2:3');
  topics.push({
    topic: parseTopicName(optionValues(words, 'topic')[0] ?? '', line),
    partitionCount: parseCount(optionValues(words, 'partitions')[0], '--partitions', line),
    replicationFactor: parseCount(optionValues(words, 'replication-factor')[0], '--replication-factor', line),
    assignment: itemsOf(assignment).map((replicas) => replicas.split(':').map(Number)),
    configs: optionConfigs(words, 'config'),
  });
}

function readAlteredConfigs(words: Words, line: number, declared: DeclaredCluster): void {
  const configs = parseConfigs(optionValues(words, 'add-config').join(',').replaceAll(/[[\]]/g, ''));
  const shorthand = words.some((word) => word.startsWith('--broker'))
    ? 'brokers'
    : words.includes('--topic')
      ? 'topics'
      : '';
  const [type = shorthand] = optionValues(words, 'entity-type');
  const [name] = optionValues(words, 'entity-name', 'topic', 'broker');
  if (['topics', 'brokers'].includes(type) && words.some((word) => /^--(?:add-config-file|delete-config)/.test(word)))
    throw new DescriptionError(line, 'only --add-config is read');
  if (type === 'topics') declared.topics.push({ topic: parseTopicName(name ?? '', line), configs });
  else if (type === 'brokers' && name === undefined) Object.assign(declared.clusterConfigs, configs);
  else if (type === 'brokers')
    declared.nodes.push({ id: parseNonNegativeInt(name ?? ''), isListed: false, configs: {}, dynamicConfigs: configs });
}

/** Takes the workload from the performance tool's options, or from the loop that feeds an exported console producer. */
function producerOf(words: Words, commands: readonly Words[]): Omit<ProducerSpec, 'topic'> {
  const script = commands.map((command) => command.join(' ')).join('\n');
  const [, valueBytes, keyCount = 0, pause] =
    /^printf \S*%0(\d+)d\S* (?:\$\(\(i % (\d{1,6})\)\) )?\S+\nsleep ([\d.]+)/m.exec(script) ?? [];
  const numberOf = (option: string): number | null => parseNonNegativeInt(optionValues(words, option)[0] ?? '');
  const loopRate = script.startsWith('tail -f') ? 0 : Number((1 / Number(pause ?? 0.5)).toPrecision(4));
  const configs = {
    ...bootstrapOf(words),
    ...Object.fromEntries(optionValues(words, 'request-required-acks').map((acks) => ['acks', acks])),
    ...Object.fromEntries(optionValues(words, 'transactional-id').map((id) => ['transactional.id', id])),
    ...optionConfigs(words, 'producer-property', 'producer-props', 'command-property'),
  };
  return {
    configs,
    recordsPerSecond: Math.min(LIMITS.recordsPerSecond, numberOf('throughput') ?? loopRate),
    keyCount: Number(keyCount),
    valueBytes: Math.min(LIMITS.valueBytes, numberOf('record-size') ?? Number(valueBytes ?? 24)),
  };
}

function consumerOf(words: Words): Omit<ConsumerSpec, 'topic'> {
  const configs: ConfigTexts = {
    ...bootstrapOf(words),
    ...optionConfigs(words, 'consumer-property', 'command-property'),
  };
  const [group = configs['group.id']] = optionValues(words, 'group');
  const partition = parseNonNegativeInt(optionValues(words, 'partition')[0] ?? '');
  return {
    configs: { ...(words.includes('--from-beginning') ? { 'auto.offset.reset': 'earliest' } : {}), ...configs },
    ...(group === undefined ? {} : { group }),
    ...(partition === null ? {} : { partitions: [partition] }),
  };
}

function bootstrapOf(words: Words): ConfigTexts {
  return Object.fromEntries(
    optionValues(words, 'bootstrap-server', 'broker-list').map((list) => ['bootstrap.servers', list]),
  );
}
