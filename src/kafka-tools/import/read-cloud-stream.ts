import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { dottedName, kafkaName, type ClientRole } from './application-settings.ts';
import { NOTES } from './config-notes.ts';
import { topicNamesOf, type DeclaredClient, type DeclaredCluster } from './declared-cluster.ts';
import type { RoleConfigs } from './read-applications.ts';
import type { Setting } from './read-settings.ts';
import { UNSET } from './variables.ts';

const PREFIX = 'spring.cloud.stream.';
const OTHER_BINDERS = ['rabbit', 'kinesis', 'pubsub', 'pulsar', 'rocketmq', 'solace', 'servicebus', 'eventhubs'];
/** A binder with a name repeats the whole prefix below its `environment`. */
const NAMED_BINDER = /^binders\.(.+?)\.environment\.spring\.cloud\.stream\./;
/** A binding's name may itself contain `producer` or `consumer`, as in `orderConsumer-in-0`. */
const BINDING =
  /^(?:kafka\.)?bindings\.(.+?)\.(?:destination|group|binder|content\.type|(?:producer|consumer)\.(?!(?:in|out)\.\d|destination$|group$|binder$|content\.type|producer\.|consumer\.).+)$/;

/** Returns the clients of Spring Cloud Stream's Kafka binder, and declares the topics that the binder creates. */
export function readCloudStream(
  settings: readonly Setting[],
  boot: RoleConfigs,
  declared: DeclaredCluster,
): readonly DeclaredClient[] {
  const own = settings.flatMap(({ name, value }) =>
    dottedName(name).startsWith(PREFIX) ? [[dottedName(name).slice(PREFIX.length), value] as const] : [],
  );
  const values = new Map(own.map(([name, value]) => [name.replace(NAMED_BINDER, ''), value]));
  const uses = (binder: string): boolean => settings.some(({ name }) => dottedName(name).includes(`.${binder}`));
  if (values.size === 0 || (OTHER_BINDERS.some(uses) && !uses('kafka'))) return [];
  const binders = own.flatMap(([name, value]) =>
    /^bindings\..*\.binder$/.test(name) ? dottedName(value) : (NAMED_BINDER.exec(name)?.[1] ?? []),
  );
  if (new Set(binders).size > 1) declared.notes.push(NOTES.severalBinders());
  const below = (prefix: string): ConfigTexts =>
    Object.fromEntries(
      [...values].flatMap(([name, value]) =>
        name.startsWith(prefix) ? [[kafkaName(name.slice(prefix.length)), value]] : [],
      ),
    );
  const stated = (name: string, key: string): ConfigTexts => {
    const value = values.get(key);
    return value === undefined ? {} : { [name]: value };
  };
  const count = (...keys: readonly string[]): number | undefined => {
    const key = keys.find((one) => values.has(one)) ?? '';
    if (values.get(key)?.includes(UNSET) === true) declared.notes.push(NOTES.unset(PREFIX + key));
    return /^[1-9]\d{0,5}$/.test(values.get(key) ?? '') ? Number(values.get(key)) : undefined;
  };
  const bindings = [...new Set([...values.keys()].flatMap((name) => BINDING.exec(name)?.[1] ?? []))];
  const clientOf = (binding: string | null, role: ClientRole): DeclaredClient => {
    const [mine, all] = [`kafka.bindings.${binding}.${role}.`, `kafka.default.${role}.`];
    const topics = topicNamesOf(values.get(`bindings.${binding}.destination`) ?? binding?.replaceAll('.', '-'));
    if (values.get('kafka.binder.auto.create.topics')?.toLowerCase() !== 'false')
      for (const topic of topics)
        declared.topics.push({
          topic,
          partitionCount: Math.max(
            count('kafka.binder.min.partition.count') ?? 1,
            count(`bindings.${binding}.producer.partition.count`) ?? 1,
          ),
          replicationFactor: count(
            `${mine}topic.replication.factor`,
            `${all}topic.replication.factor`,
            'kafka.binder.replication.factor',
          ),
          configs: { ...below(`${all}topic.properties.`), ...below(`${mine}topic.properties.`) },
        });
    const defaults =
      role === 'producer'
        ? {
            acks: values.get('kafka.binder.required.acks') ?? '1',
            ...stated('transactional.id', 'kafka.binder.transaction.transaction.id.prefix'),
          }
        : { 'enable.auto.commit': 'false', 'auto.offset.reset': 'earliest' };
    const configs = {
      ...defaults,
      ...boot[role],
      ...stated('bootstrap.servers', 'kafka.binder.brokers'),
      ...below('kafka.binder.configuration.'),
      ...below(`kafka.binder.${role}.properties.`),
      ...below(`kafka.binder.transaction.${role}.configuration.`),
      ...below(`${all}configuration.`),
      ...below(`${mine}configuration.`),
      ...(role === 'consumer'
        ? { ...stated('group.id', 'default.group'), ...stated('group.id', `bindings.${binding}.group`) }
        : {}),
    };
    return { role, topics, configs };
  };
  const clients =
    bindings.length === 0
      ? [clientOf(null, 'producer')]
      : bindings.flatMap((binding) => rolesOf(binding, [...values.keys()]).map((role) => clientOf(binding, role)));
  if (clients.some(({ configs }) => configs['acks'] === '1'))
    declared.notes.push(NOTES.frameworkAcks('Spring Cloud Stream'));
  return clients;
}

/** Tells a binding's direction from its name or its settings. If neither tells, it is taken to have both. */
function rolesOf(binding: string, names: readonly string[]): readonly ClientRole[] {
  const has = (pattern: string): boolean => names.some((name) => name.includes(`bindings.${binding}.${pattern}`));
  if (/(?:^|\.)in\.\d+$/.test(binding)) return ['consumer'];
  if (/(?:^|\.)out(?:put)?(?:\.|$)/.test(binding) || has('producer.')) return ['producer'];
  return /(?:^|\.)in(?:put)?(?:\.|$)/.test(binding) || has('group') || has('consumer.')
    ? ['consumer']
    : ['producer', 'consumer'];
}
