import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { dottedName, kafkaName, ownersOfConfig } from './application-settings.ts';
import { NOTES } from './config-notes.ts';
import { topicNamesOf, type DeclaredClient, type DeclaredCluster } from './declared-cluster.ts';
import type { RoleConfigs } from './read-applications.ts';
import type { Setting } from './read-settings.ts';

const CHANNEL = /^mp\.messaging\.(incoming|outgoing)\.(?:"([^"]+)"|([^.]+))\.(.+)/;
const CHANNEL_VARIABLE = /^MP_MESSAGING_(INCOMING|OUTGOING)_(.+)/;
const CONNECTOR = 'mp.messaging.connector.smallrye.kafka.';

interface Attribute {
  readonly direction: string;
  readonly channel: string;
  readonly name: string;
  readonly value: string;
}

/** Returns a client for each channel of SmallRye's Kafka connector, which Quarkus uses. */
export function readSmallRye(
  settings: readonly Setting[],
  common: RoleConfigs,
  { notes }: DeclaredCluster,
): readonly DeclaredClient[] {
  const attributes = settings.flatMap(attributeOf);
  const keyOf = ({ direction, channel }: Attribute): string => `${direction} ${dottedName(channel)}`;
  const shared = settings.flatMap(({ name, value }) =>
    dottedName(name).startsWith(CONNECTOR)
      ? [[kafkaName(dottedName(name).slice(CONNECTOR.length)), value] as const]
      : [],
  );
  const application = settings.find(({ name }) => dottedName(name) === 'quarkus.application.name')?.value;
  const channels = attributes.filter((one, i) => attributes.findIndex((other) => keyOf(other) === keyOf(one)) === i);
  return channels.flatMap((first): DeclaredClient[] => {
    const role = first.direction === 'outgoing' ? 'producer' : 'consumer';
    const own: ConfigTexts = Object.fromEntries(
      attributes.filter((one) => keyOf(one) === keyOf(first)).map(({ name, value }) => [name, value]),
    );
    const { connector = 'smallrye-kafka', enabled, topic = first.channel, topics = topic, ...rest } = own;
    if (connector !== 'smallrye-kafka' || enabled?.toLowerCase() === 'false') return [];
    const stated = {
      ...common[role],
      ...Object.fromEntries(shared.filter(([name]) => ownersOfConfig(name).includes(role))),
      ...rest,
    };
    if (role === 'producer' && !('acks' in stated)) notes.push(NOTES.frameworkAcks('SmallRye’s Kafka connector'));
    // The connector commits in the background every few seconds, which automatic commits also do.
    const { 'enable.auto.commit': _, ...configs }: ConfigTexts = stated;
    const defaults = role === 'producer' ? { acks: '1' } : application === undefined ? {} : { 'group.id': application };
    return [{ role, topics: topicNamesOf(topics), configs: { ...defaults, ...configs } }];
  });
}

function attributeOf({ name: property, value }: Setting): readonly Attribute[] {
  const [, direction, quoted, plain = quoted, name] = CHANNEL.exec(property) ?? [];
  if (direction !== undefined && plain !== undefined && name !== undefined)
    return [{ direction, channel: plain, name: kafkaName(name), value }];
  // A variable does not show where the channel's name ends, so the longest known attribute is taken.
  const [, way, rest] = CHANNEL_VARIABLE.exec(property) ?? [];
  const words = rest?.toLowerCase().split('_') ?? [];
  const nameFrom = (start: number): string => words.slice(start).join('.');
  const start = words.findIndex(
    (_, i) => i > 0 && (/^(?:connector|enabled|topics?)$/.test(nameFrom(i)) || ownersOfConfig(nameFrom(i)).length > 0),
  );
  return way === undefined || start < 0
    ? []
    : [{ direction: way.toLowerCase(), channel: words.slice(0, start).join('-'), name: nameFrom(start), value }];
}
