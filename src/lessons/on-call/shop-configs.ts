import { GROUP_RESOURCE } from '../../engine/broker/configs/alter-configs.ts';
import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { describeTopicConfigs } from '../../engine/configs/describe-configs.ts';
import { supportedConfigs, topicConfigOf } from '../../engine/configs/supported-configs.ts';
import { resourceConfigs, type MetadataImage } from '../../engine/control-plane/kraft/image/metadata-image.ts';
import { ELR_VERSION } from '../../engine/control-plane/kraft/records/feature-levels.ts';
import { required } from '../../engine/kernel/assert.ts';
import { mapEntries } from '../../engine/kernel/persistent-map.ts';
import { mostAdvancedLoader } from '../../engine/world/quorum-image.ts';
import type { World } from '../../engine/world/world-state.ts';
import { clientConfigValue } from '../../projection/configs/config-rows.ts';
import type { View } from '../../projection/view.ts';
import { clientOf, CONSUMERS } from './shop.ts';

/** A value that a config has somewhere in the shop. A topic's config can have another on each broker. */
export interface ShopConfig {
  /** A topic, a client, a group or a broker's machine, or an empty text for a feature of the cluster. */
  readonly subject: string;
  readonly name: string;
  readonly value: string;
}

/** These have no effect on the offsets topic, because it is compacted and its batches are small. */
const NOT_FOR_OFFSETS = ['retention.ms', 'retention.bytes', 'max.message.bytes'];

/** Returns every config of the shop that an operator can change, with each of its values in effect once. */
export function readConfigs(world: World, view: View): readonly ShopConfig[] {
  const { image } = required(mostAdvancedLoader(world), 'the metadata of a running cluster');
  const all = [
    ...configsOf('', features(image)),
    ...brokerConfigs(view),
    ...topicConfigs(view, 'orders'),
    ...topicConfigs(view, GROUP_METADATA_TOPIC).filter(({ name }) => !NOT_FOR_OFFSETS.includes(name)),
    ...CONSUMERS.flatMap((group) => configsOf(group, resourceConfigs(image, GROUP_RESOURCE, group))),
    ...clientConfigs(view),
  ];
  return [...new Map(all.map((config) => [JSON.stringify(config), config])).values()];
}

function configsOf(subject: string, texts: ConfigTexts): ShopConfig[] {
  return Object.entries(texts).map(([name, value]) => ({ subject, name, value }));
}

/** The image omits a feature that is off. */
function features(image: MetadataImage): ConfigTexts {
  const levels = mapEntries(image.features).map(([name, level]) => [name, String(level)] as const);
  return { [ELR_VERSION]: '0', ...Object.fromEntries(levels) };
}

/** Returns the brokers' dynamic configs, apart from the defaults for topics, which count as the topics' own. */
function brokerConfigs({ configs, brokers }: View): ShopConfig[] {
  return configs.brokers.flatMap(({ brokerId, sources }) => {
    const { host } = required(
      brokers.find((broker) => broker.brokerId === brokerId),
      'a broker',
    );
    const dynamic = { ...sources.dynamicDefaultConfigs, ...sources.dynamicBrokerConfigs };
    return configsOf(host, dynamic).filter(({ name }) => topicConfigOf(name) === null);
  });
}

function topicConfigs({ topics, configs }: View, subject: string): ShopConfig[] {
  const overrides = topics.find(({ topic }) => topic === subject)?.configs ?? {};
  return configs.brokers
    .flatMap(({ sources }) => describeTopicConfigs(overrides, sources))
    .map(({ name, value }) => ({ subject, name, value: value ?? '' }));
}

function clientConfigs(view: View): ShopConfig[] {
  const valuesOf = (owner: 'producer' | 'consumer', host: string): ConfigTexts =>
    Object.fromEntries(supportedConfigs(owner, '4.4').map((name) => [name, clientConfigValue(view, host, name) ?? '']));
  const { acks, idempotent } = required(
    view.producers.find(({ host }) => host === 'checkout'),
    'checkout',
  );
  // Other configs, such as retries=0, turn idempotence off without a word.
  const inEffect = { acks: acks === -1 ? 'all' : String(acks), 'enable.idempotence': String(idempotent) };
  return [
    ...configsOf('checkout', { ...valuesOf('producer', 'checkout'), ...inEffect }),
    ...view.consumers.flatMap(({ host, process }) => {
      const client = clientOf(host);
      return client === undefined || process !== 'running' ? [] : configsOf(client, valuesOf('consumer', host));
    }),
  ];
}
