import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { importTexts } from '../../kafka-tools/import/import.test-support.ts';
import { drillTable } from './drill-table.ts';
import { prepareDrill } from './drill.ts';

const SERVER = readFileSync(new URL('../../testing/cases/import/server.properties', import.meta.url), 'utf8');
const ROLLING_RESTART = 3;

/** Prepares the drill of three combined nodes with three replicas and min ISR 2, and these further properties. */
function drillOf({ server = '', producer = 'acks=all', consumer = 'group.id=shop' }) {
  const servers = `${SERVER}\noffsets.topic.num.partitions=3\ntransaction.state.log.num.partitions=3\n${server}`;
  const { notes: _, ...scenario } = importTexts({
    'server.properties': servers,
    'producer.properties': producer,
    'consumer.properties': consumer,
  });
  const { plan, play } = prepareDrill(scenario);
  const tableOf = (...indexes: number[]) => drillTable(plan, indexes.map(play), 'en');
  return { plan, tableOf, baseline: tableOf().rows[0] };
}

describe('the run without a failure', () => {
  test.each([
    [{ producer: 'delivery.timeout.ms=5000' }, /producer-1 does not start.*delivery.timeout.ms should be/],
    [{ producer: 'acks=1\nenable.idempotence=true' }, /producer-1 does not start.*Must set acks to all/],
    [{ producer: 'send.buffer.bytes=big' }, /producer-1 does not start.*Invalid value big/],
    [{ producer: 'max.request.size=10' }, /of producer-1 failed with RecordTooLargeException/],
    [{ consumer: 'heartbeat.interval.ms=60000' }, /consumer-1 does not start.*Heartbeat/],
    [{ consumer: 'session.timeout.ms=4000\nheartbeat.interval.ms=1000' }, /consumer-1 fails with.*session/i],
    [{ producer: 'spring.kafka.template.default-topic=bad name' }, /InvalidTopicException/],
    [{ server: 'transaction.state.log.min.isr=0' }, /do not start.*must be at least 1/],
  ])('fails with %j, and says why', (files, reason) => {
    const { baseline, tableOf } = drillOf(files);
    expect(baseline?.cause).toMatch(reason);
    expect(tableOf(0).rows.map(({ row }) => row.survived)).toEqual([false, false]);
    expect(tableOf(0).verdict).toMatch(/^The cluster does not work even without a failure/);
  });

  test('ignores the sends that time out while the servers boot', () => {
    expect(drillOf({ producer: 'max.block.ms=100' }).baseline?.row.survived).toBe(true);
  });
});

describe('a failure that the partitions survive', () => {
  test('is not survived if sends expire during the pause', () => {
    const { rows, warnings } = drillOf({ producer: 'delivery.timeout.ms=5000\nrequest.timeout.ms=3000' }).tableOf(0);
    expect(rows[1]?.row).toMatchObject({ survived: false, writes: [{ resumed: true }] });
    expect(rows[1]?.cause).toMatch(/^The pause of .* s exceeds delivery.timeout.ms=5000, so \d+ sends .* failed/);
    expect(warnings).toEqual([expect.stringContaining('delivery.timeout.ms=5000')]);
  });

  test('is not survived if a producer without retries meets a new leader', () => {
    const { rows } = drillOf({ producer: 'retries=0' }).tableOf(ROLLING_RESTART);
    expect(rows[1]?.row.cause).toMatchObject({ kind: 'sendsFailed' });
    expect(rows[1]?.cells[1]?.short).toBe('Some fail');
  });

  test('is not survived if commitSync() times out', () => {
    const consumer = 'enable.auto.commit=false\ndefault.api.timeout.ms=3000\nrequest.timeout.ms=2000';
    // Some partitions are not on the failed broker, so the consumer has something to commit.
    const server = 'default.replication.factor=2\nmin.insync.replicas=1\nnum.partitions=3';
    const { rows, warnings } = drillOf({ server, consumer }).tableOf(0, 1, 2);
    expect(warnings).toEqual([expect.stringContaining('default.api.timeout.ms=3000')]);
    expect(rows.map(({ row }) => row.cause.kind)).toContain('commitTimedOut');
  });

  test('is survived by a transactional producer and a consumer that commits by itself', () => {
    const { verdict, warnings } = drillOf({
      producer: 'transactional.id=t',
      consumer: 'enable.auto.commit=false',
    }).tableOf(0, 1, 2, 3);
    expect([verdict, warnings]).toEqual([
      'The cluster survives all 4 failures, given the assumed topic events with replication factor 3',
      [],
    ]);
  });
});

describe('an unavailable internal topic', () => {
  test('stops the reads of a consumer that blocks in commitSync()', () => {
    const readsStop = (consumer: string) =>
      drillOf({ server: 'offsets.topic.replication.factor=1', consumer })
        .tableOf(0, 1, 2)
        .rows.filter(({ row }) => row.reads.some(({ resumed }) => !resumed))
        .map(({ row }) => row.stoppedGroups);
    expect(readsStop('group.id=shop\nenable.auto.commit=false')).toEqual([['shop']]);
  });

  test('stops the topic of a transactional producer', () => {
    const { rows, warnings } = drillOf({
      server: 'transaction.state.log.min.isr=3',
      producer: 'transactional.id=t',
    }).tableOf(0);
    expect(rows[1]?.cells.slice(1, 3).map(({ text }) => text)).toEqual([
      expect.stringMatching(/^Stop: .*events/),
      'Stop: events',
    ]);
    expect(warnings).toEqual([expect.stringContaining('replication factor 3 and min ISR 3')]);
  });
});

test('a weak transaction log and a single bootstrap address get a warning, also without transactions', () => {
  const server = 'transaction.state.log.replication.factor=1\ntransaction.state.log.min.isr=1';
  expect(
    drillOf({ server, producer: 'bootstrap.servers=a:9092', consumer: 'bootstrap.servers=a:9092,b:9092' }).tableOf()
      .warnings,
  ).toEqual([
    expect.stringContaining('single bootstrap address: producer.'),
    expect.stringContaining('The transaction log has replication factor 1'),
  ]);
});

test('a rolling restart of two brokers is survived by clients that do not bootstrap again', () => {
  const server = (id: number): string =>
    `broker.id=${id}\nzookeeper.connect=zk:2181\nnum.partitions=6\ndefault.replication.factor=2\noffsets.topic.replication.factor=2`;
  const { notes: _, ...scenario } = importTexts({ 'a.properties': server(1), 'b.properties': server(2) });
  expect(prepareDrill(scenario).play(ROLLING_RESTART)).toMatchObject({ kind: 'rolling-restart', survived: true });
});
