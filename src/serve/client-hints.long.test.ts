import { readFileSync } from 'node:fs';
import { ConfigResourceTypes } from 'kafkajs';
import { expect, onTestFinished, test } from 'vitest';
import { externalsOf } from '../projection/clients/project-externals.ts';
import { generateCertificate } from '../testing/certificate.ts';
import { temporaryPath } from '../testing/temporary-path.ts';
import { clusterWithPage, openPage } from './control/page.test-support.ts';
import { connectProducer, consumeValues, kafkaOf, MODES } from './kafkajs.test-support.ts';

test.each(['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'])(
  "the brokers' configs and the page name %s",
  async (protocol) => {
    const files = protocol.endsWith('SSL') ? generateCertificate(temporaryPath('broker')) : null;
    const tls = files && { cert: readFileSync(files.cert), key: readFileSync(files.key) };
    const sasl =
      protocol.startsWith('SASL') && ({ mechanism: 'plain', username: 'alice', password: 'sesame' } as const);
    const served = await clusterWithPage({ ...(tls && { tls }), ...(sasl && { saslUsers: { alice: 'sesame' } }) });
    const admin = kafkaOf(served.cluster, 'shop', {
      ...(tls && { ssl: { ca: tls.cert } }),
      ...(sasl && { sasl }),
    }).admin();
    await admin.connect();
    onTestFinished(() => admin.disconnect());
    const configNames = ['listeners', 'advertised.listeners', 'security.inter.broker.protocol'];
    const { resources } = await admin.describeConfigs({
      includeSynonyms: false,
      resources: [{ type: ConfigResourceTypes.BROKER, name: '1', configNames }],
    });
    expect(resources[0]?.configEntries.map(({ configValue }) => configValue.split(':')[0])).toEqual(
      configNames.map(() => protocol),
    );
    expect(await openPage(served).until(({ status }) => status?.served?.securityProtocol)).toBe(protocol);
  },
);

test.each(MODES)('a card shows a start-up error only if no retry succeeds (%s)', async (mode) => {
  const { cluster, run } = await clusterWithPage({ mode });
  const transaction = await (await connectProducer(kafkaOf(cluster, 'shop'), 'till')).transaction();
  await transaction.send({ topic: 'orders', messages: [{ value: 'a' }] });
  await transaction.commit();
  await consumeValues(kafkaOf(cluster, 'billing'), 'orders', 1);
  const lost = kafkaOf(cluster, 'lost', { retry: { retries: 0 } }).admin();
  await lost.connect();
  onTestFinished(() => lost.disconnect());
  await expect(lost.fetchTopicMetadata({ topics: ['missing'] })).rejects.toThrow('does not host');
  await lost.listTopics();
  const later = externalsOf({ ...run.world, nowUs: run.world.nowUs + 3_000_000 });
  expect(later.map(({ recentError }) => recentError)).toEqual([null, null, 'UNKNOWN_TOPIC_OR_PARTITION']);
});
