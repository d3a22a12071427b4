// @vitest-environment dom
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { openLink, textsOf } from '../lessons/live-page.test-support.tsx';
import { chooseFiles, dropFiles } from '../lessons/user-files.test-support.ts';

const STATUSES = '.network-client .network-status';
const THREE_BROKERS = readFileSync('src/testing/cases/import/compose.yml', 'utf8');
const ONE_LISTENER = `services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ['9092:9092']
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
`;

const compose = (text: string) => new File([text], 'compose.yml');
const textArea = () => required(document.querySelector<HTMLElement>('dialog textarea'), 'the text area');

test('a dropped Compose file gets the picture, which can be shared, and a change that works', async () => {
  const first = await openLink();
  dropFiles(compose(ONE_LISTENER));
  await first.untilText(
    'dialog',
    /From your laptop: Cannot connect.*From another container: Works\s?bootstrap.servers=kafka:9092/s,
  );
  expect(textsOf('dialog pre').join()).toContain('KAFKA_ADVERTISED_LISTENERS');
  await first.click('Show the connections');
  await first.untilTexts(STATUSES, ['Cannot send', 'Connected']);
  const link = await first.linkFrom('Share');
  first.close();

  const page = await openLink(link);
  await page.untilTexts(STATUSES, ['Cannot send', 'Connected']);
  dropFiles(compose(ONE_LISTENER));
  await page.click('Show with this change');
  await page.untilTexts(STATUSES, ['Connected', 'Connected']);
  await page.click('Try to break it', 'Failure drill', 'Start drill');
  await page.untilText('.break-it', 'only the addresses of your Compose file');
});

test('the drill finds that a dropped Compose file stops commits, and its row plays that failure', async () => {
  const verdict = /survives none of 4 failures, whether the assumed topic events/;
  const page = await openLink();
  dropFiles(
    compose(THREE_BROKERS.replaceAll('KAFKA_MIN_INSYNC_REPLICAS: 2', 'KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1')),
  );
  await page.click('Open');
  await page.untilText('main', 'events');
  await page.click('Try to break it', 'Failure drill', 'Start drill');
  await page.untilText('.break-it', verdict);
  expect(textsOf('.break-it').join()).toContain('acks=all (assumed)');
  const row = [...document.querySelectorAll('tbody')].find(({ textContent }) =>
    /is killed.*offsets of group .* has its only replica/.test(textContent),
  );
  required(row?.querySelector('button'), 'the row’s button').click();
  await page.untilText('.narration', 'Group app cannot commit offsets.');
  await page.click('Try to break it');
  await page.untilText('.break-it', verdict);
});

test('dropped, chosen and pasted configs combine into one cluster', async () => {
  const page = await openLink('?paused#/1/first-look?mode=kraft');
  dropFiles(compose(THREE_BROKERS), new File(['acks=0\nssl.key.password=hunter2'], 'producer.properties'));
  await page.fill(await page.until(textArea), 'spring.kafka.consumer.group-id: shop');
  await chooseFiles(page, 'dialog input[type=file]', new File(['num.partitions=2'], 'more.properties'));
  await page.untilText(
    'dialog [role=status]',
    /3 brokers, 1 topic with 2 partitions.*acks=0.*Assumed.*group shop.*Left out.*credentials/,
  );
  await page.click('Remove producer.properties');
  await page.untilText('dialog [role=status]', 'acks=all');
  await page.click('Open');
  await page.untilText('.narrator h1', /is the leader.* of events-0/);
});

test('the pasted output of kafka-topics.sh --describe builds a cluster, once its mistake is corrected', async () => {
  const page = await openLink('?paused#/1/first-look?mode=kraft');
  await page.click('Course', /cluster description/);
  await page.fill(await page.until(textArea), 'Topic: pay\tPartition: 0\tLeader: 2\tReplicas: x\tIsr: 2');
  await page.untilText('dialog [role=alert]', /Line 1.*expected brokers such as 1,2,3 after "Replicas:", got "x"/);
  await page.fill(textArea(), 'Topic: pay\tPartition: 0\tLeader: 5\tReplicas: 5,4\tIsr: 5,4');
  await page.click('Open');
  await page.untilControl('Kill broker 5');
  await page.until(() =>
    expect(page.state.view.partitions).toContainEqual(
      expect.objectContaining({ key: 'pay-0', leader: 5, isr: [5, 4] }),
    ),
  );
});
