import { javaString, type JavaLine } from '../../engine/client/application/java-listing.ts';
import { shareConsumerConfigs } from '../../engine/client/share-consumer/acknowledgement-mode.ts';
import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import type { ConsumerView, ProducerView } from '../machines-view.ts';
import type { View } from '../view.ts';
import { listingOf, type Listing } from './consumer-listing.ts';

type Clients = Pick<View, 'producers' | 'consumers' | 'configs' | 'network'>;

/** The config without which a call throws, or commits at other times than the code suggests. */
const CONFIG_OF_CALL: Readonly<Record<string, string>> = {
  'acknowledge(': 'share.acknowledgement.mode',
  'initTransactions(': 'transactional.id',
  'commitSync(': 'enable.auto.commit',
};

/**
 * Returns a short excerpt of a built-in client's Java: its send or poll loop, after the configs that are named or that
 * its calls need. Returns null if the view has no such client.
 */
export function excerptOf(view: Clients, host: string, configNames: readonly string[]): Listing | null {
  const producer = view.producers.find((one) => one.host === host);
  const consumer = view.consumers.find((one) => one.host === host);
  const own = configsOf(view, host, consumer);
  const body = consumer === undefined ? producer && producerListing(producer, own) : listingOf(consumer);
  if (body === undefined) return null;
  const needed = Object.entries(CONFIG_OF_CALL).flatMap(([call, name]) =>
    body.lines.some(({ text }) => text.includes(call)) ? name : [],
  );
  const puts = (variable: string, configs: ConfigTexts = {}): JavaLine[] =>
    [...new Set([...configNames, ...needed])].flatMap((name) => {
      const value = configs[name];
      return value === undefined
        ? []
        : { depth: 0, text: `${variable}.put(${javaString(name)}, ${javaString(value)});` };
    });
  const lines = [
    ...puts('props', own),
    ...puts('producerProps', consumer?.processor?.spec.producerConfigs),
    ...(consumer?.share === undefined ? [] : [{ depth: 0, text: '// consumer is a KafkaShareConsumer' }]),
    ...body.lines.filter(({ text }) => !/^consumer\.(subscribe|assign)\(/.test(text)),
  ];
  const running = body.line === null ? undefined : body.lines[body.line - 1];
  return { lines, line: running === undefined ? null : lines.indexOf(running) + 1 };
}

/** Returns the configs that a client's application sets, without those that only serve slow motion. */
function configsOf({ configs, network }: Clients, host: string, consumer: ConsumerView | undefined): ConfigTexts {
  const timing = configs.timing[consumer === undefined ? 'producer' : 'consumer'];
  const all = {
    ...configs.clients.find(({ name }) => name === host)?.configs,
    ...(consumer?.share === undefined ? {} : shareConsumerConfigs(consumer.share.spec)),
    ...network?.clients.find((one) => one.host === host)?.configs,
  };
  return Object.fromEntries(Object.entries(all).filter(([name, value]) => timing[name] !== value));
}

/** Returns a producer's calls. Only those that block can be the running line, so send() never is. */
function producerListing({ topic, sampleKeys, transactionState }: ProducerView, configs: ConfigTexts): Listing {
  const isKeyless = sampleKeys?.length === 0;
  const send = [
    ...(sampleKeys === undefined || isKeyless
      ? []
      : [`// key: e.g. ${sampleKeys.slice(0, 3).map(javaString).join(', ')}`]),
    `producer.send(new ProducerRecord<>(${javaString(topic)}, ${isKeyless ? 'null' : 'key'}, value), (metadata, error) -> log(error));`,
  ];
  const lines: readonly (readonly [depth: number, text: string, state?: ProducerView['transactionState']])[] =
    'transactional.id' in configs
      ? [
          [0, 'producer.initTransactions();', 'INITIALIZING'],
          [0, 'producer.beginTransaction();'],
          [0, 'for (var value : orders)'],
          ...send.map((text) => [1, text] as const),
          [0, 'if (ok) producer.commitTransaction();', 'COMMITTING_TRANSACTION'],
          [0, 'else producer.abortTransaction();', 'ABORTING_TRANSACTION'],
        ]
      : send.map((text) => [0, text]);
  const index = lines.findIndex(([, , state]) => state === transactionState);
  return { lines: lines.map(([depth, text]) => ({ depth, text })), line: index < 0 ? null : index + 1 };
}
