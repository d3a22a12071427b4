import { playUntil, issueCommandNow } from '../../runtime/in-process/player.ts';
import { oneBroker, orderProducer } from '../../scenario/format/building-blocks.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { applicationScenario } from '../../testing/application-run.ts';
import { bootedPlayer } from '../../testing/booted-player.ts';
import { SHARE_STATE_TOPIC } from '../broker/metadata/internal-topics.ts';
import type { ShareConsumerSpec } from '../client/share-consumer/share-consumer-state.ts';
import { violationsOf } from '../invariants/checker.ts';
import { required } from '../kernel/assert.ts';
import type { TraceRecord } from '../machine/contract.ts';
import type { Command } from './command.ts';
import type { ClusterMode, Scenario } from './scenario.ts';
import { expect, describe, it } from 'vitest';
import { checkEnteredCommand } from './commands.ts';

const WORKER: ShareConsumerSpec = {
  topic: 'jobs',
  group: 'workers',
  configs: { 'max.poll.records': '1', 'share.acquire.mode': 'record_limit' },
  processingMs: 1000,
  poisonValue: 'poison',
};

function scenarioOf(mode: ClusterMode, worker: ShareConsumerSpec): Scenario {
  const cluster = oneBroker({
    mode,
    timing: 'fast',
    brokers: [1, 2, 3, 4].map((brokerId) => ({ brokerId })),
    brokerConfigs:
      mode === 'kraft'
        ? {
            'group.share.record.lock.duration.ms': '5000',
            'offsets.topic.num.partitions': '1',
            'share.coordinator.state.topic.num.partitions': '1',
            'share.coordinator.snapshot.update.records.per.snapshot': '2',
            'share.coordinator.state.topic.prune.interval.ms': '4000',
          }
        : {},
    topics: [{ topic: 'jobs', partitionCount: 1, replicationFactor: 3, assignment: { 0: [2, 3, 4] } }],
    producers: [{ name: 'shop', config: { ...orderProducer(0), topic: 'jobs' } }],
    consumers: [],
    shareConsumers: ['a', 'b'].map((name) => ({ name, config: worker })),
  });
  return { ...applicationScenario(), cluster };
}

/** Plays until two workers wait for records of one partition. */
function started(worker: Partial<ShareConsumerSpec> = {}, base: ShareConsumerSpec = WORKER) {
  const trace: TraceRecord['event'][] = [];
  const player = bootedPlayer(scenarioOf('kraft', { ...base, ...worker }), 8000, {
    onTrace: ({ event }) => trace.push(event),
  });
  const events = <Type extends TraceRecord['event']['type']>(type: Type) =>
    trace.filter((event): event is Extract<typeof event, { type: Type }> => event.type === type);
  const wait = (ms: number): void => {
    playUntil(player, player.world.nowUs / 1000 + ms);
    expect(violationsOf(player.checker)).toEqual([]);
  };
  const issue = (command: Command): void => expect(issueCommandNow(player, command)).toBeNull();
  const changes = (offset: number) =>
    events('ShareRecordsChanged').filter((event) => event.firstOffset <= offset && offset <= event.lastOffset);
  return {
    player,
    events,
    wait,
    issue,
    send: (...values: string[]): void => {
      for (const value of values)
        issue({ type: 'produce', client: 'shop', topic: 'jobs', partition: 0, key: null, value });
      wait(200);
    },
    holder: (offset: number): string => required(changes(offset).at(-1), 'a change').clientId,
    history: (offset: number): string[] =>
      changes(offset).map(({ cause, state, deliveryCount }) =>
        cause === 'fetch' ? `delivery ${deliveryCount}` : `${cause}: ${state}`,
      ),
  };
}

describe('a share group', () => {
  it('gives the records of one partition to several members', () => {
    const run = started();
    run.send('one', 'two');
    expect([run.holder(0), run.holder(1)].sort()).toEqual(['a', 'b']);
    run.wait(2000);
    expect(run.events('ShareStartOffsetMoved').at(-1)?.startOffset).toBe(2);
  });

  it('archives a poison record at the delivery count limit, after later records are done', () => {
    const run = started();
    run.send('poison', 'fine');
    run.wait(2000);
    expect(run.history(1)).toEqual(['delivery 1', 'accept: acknowledged']);
    expect(run.events('ShareStartOffsetMoved')).toEqual([]);
    run.wait(7000);
    expect(run.history(0).slice(-3)).toEqual(['release: available', 'delivery 5', 'release: archived']);
  });

  it.each([
    ['killProcess', 'sessionClosed'],
    ['stopProcess', 'sessionClosed'],
    ['pauseProcess', 'lockExpired'],
  ] as const)('delivers a record again after %s of its holder', (type, cause) => {
    const run = started();
    run.send('one');
    run.issue({ type, machine: run.holder(0) });
    run.wait(7000);
    expect(run.history(0)).toEqual(['delivery 1', `${cause}: available`, 'delivery 2', 'accept: acknowledged']);
  });

  it('rejects the acknowledgment of a member whose lock has expired', () => {
    const run = started({ processingMs: 6000 });
    run.send('one');
    run.wait(7000);
    expect(run.events('ShareAcknowledgeCompleted').map(({ error }) => error)).toEqual(['INVALID_RECORD_STATE']);
  });

  it('delivers a released record again before later ones, because commitAsync() precedes the next fetch', () => {
    const run = started();
    run.issue({ type: 'stopProcess', machine: 'b' });
    run.wait(2000);
    run.send('poison', 'one', 'two');
    run.wait(10_000);
    expect(run.events('ShareRecordProcessed').map(({ offset }) => offset)).toEqual([0, 0, 0, 0, 0, 1, 2]);
  });

  it.each([
    ['implicit', {}, [0, 1, 2]],
    ['explicit', { 'share.acknowledgement.mode': 'explicit' }, [2]],
  ])('in %s mode, repeats the records that a slow poll had not acknowledged', (_, configs, repeated) => {
    const run = started({}, { topic: 'jobs', group: 'workers', configs, processingMs: 2000 });
    for (const client of ['a', 'b']) run.issue({ type: 'pauseConsumer', client });
    run.wait(1000);
    run.send('one', 'two', 'three');
    run.issue({ type: 'resumeConsumer', client: 'a' });
    run.wait(13_000);
    const again = run.events('ShareRecordProcessed').filter(({ deliveryCount }) => deliveryCount === 2);
    expect(again.map(({ offset }) => offset)).toEqual(repeated);
  });

  it('fails a member that releases a record in implicit mode', () => {
    const run = started({ configs: { 'share.acknowledgement.mode': 'implicit' } });
    run.send('poison');
    run.wait(1500);
    expect(run.events('ConsumerFailed')).toMatchObject([{ error: 'IllegalStateException' }]);
    expect(run.history(0).slice(0, 2)).toEqual(['delivery 1', 'sessionClosed: available']);
  });

  it('leaves a record with a member that renews its lock', () => {
    const run = started({ processingMs: 6000, renewLocks: true });
    run.send('one');
    run.wait(7000);
    expect(run.history(0)).toEqual(['delivery 1', 'renew: acquired', 'renew: acquired', 'accept: acknowledged']);
  });

  it('delivers only unacknowledged records again under a new leader, which does not know of their delivery', () => {
    const run = started();
    run.send('done', 'done', 'held');
    run.wait(1300);
    run.issue({ type: 'killProcess', machine: `b${run.events('SharePartitionLoaded')[0]?.brokerId}` });
    run.wait(7000);
    expect(run.history(1)).toEqual(['delivery 1', 'accept: acknowledged']);
    expect(run.history(2)).toEqual(['delivery 1', 'delivery 1', 'accept: acknowledged']);
  });

  it('confirms an acknowledgment only once the next share coordinator has stored it', () => {
    const run = started();
    const coordinator = run.events('ShareStateReset')[0]?.brokerId;
    expect(coordinator).not.toBe(run.events('SharePartitionLoaded')[0]?.brokerId);
    run.send('one');
    run.issue({ type: 'killProcess', machine: `b${coordinator}` });
    run.wait(900);
    expect([run.events('ShareRecordProcessed').length, run.history(0)]).toEqual([1, ['delivery 1']]);
    run.wait(6000);
    expect(run.history(0)).toEqual(['delivery 1', 'accept: acknowledged']);
  });

  it('archives the records that compaction has removed', () => {
    const run = started();
    for (const client of ['a', 'b']) run.issue({ type: 'pauseConsumer', client });
    run.issue({
      type: 'alterConfig',
      topic: 'jobs',
      set: { 'cleanup.policy': 'compact', 'segment.ms': '100', 'min.cleanable.dirty.ratio': '0' },
    });
    for (const value of ['old', 'new', 'active']) {
      run.wait(1000);
      run.issue({ type: 'produce', client: 'shop', topic: 'jobs', partition: 0, key: 'k', value });
    }
    run.wait(5000);
    run.issue({ type: 'resumeConsumer', client: 'a' });
    run.wait(3000);
    expect(run.history(0)).toEqual(['compacted: archived']);
    expect(run.events('ShareStartOffsetMoved').at(-1)?.startOffset).toBe(3);
  });

  it('keeps its members and its pruned state while every broker restarts', () => {
    const run = started();
    run.send('0', '1', '2', '3', '4');
    run.wait(8000);
    expect(run.events('LogStartOffsetIncremented').map(({ topic }) => topic)).toContain(SHARE_STATE_TOPIC);
    for (const type of ['stopProcess', 'start'] as const) {
      for (const brokerId of [1, 2, 3, 4]) run.issue({ type, machine: `b${brokerId}` });
      run.wait(5000);
    }
    run.send('5');
    run.wait(8000);
    expect(
      run
        .events('ShareRecordProcessed')
        .map(({ value }) => value)
        .sort(),
    ).toEqual(['0', '1', '2', '3', '4', '5']);
    expect(run.events('ShareMemberJoined')).toHaveLength(2);
  });

  it('delivers finished records again after an offset reset, which needs an empty group', () => {
    const run = started();
    const call = (command: Command): string | undefined => {
      run.issue(command);
      run.wait(1500);
      return run.events('CommandDone').at(-1)?.text.replaceAll(/ +/g, ' ');
    };
    const reset = { type: 'alterShareGroupOffsets', group: 'workers', topic: 'jobs', offsets: { 0: 1 } } as const;
    run.send('one', 'two');
    call(reset);
    expect(run.events('CommandRefused')).toMatchObject([{ error: 'GroupNotEmptyException' }]);
    for (const machine of ['a', 'b']) call({ type: 'stopProcess', machine });
    call({ type: 'deleteShareGroupOffsets', group: 'workers', topic: 'jobs' });
    expect(call({ type: 'describeShareGroup', group: 'workers' })).toContain('no offset information');
    call(reset);
    expect(call({ type: 'describeShareGroup', group: 'workers' })).toContain('START-OFFSET LAG\nworkers jobs 0 1 1');
    call({ type: 'start', machine: 'a' });
    expect([run.history(0).length, run.history(1).length]).toEqual([2, 4]);
  });

  it('rejects what only a consumer group has', () => {
    const { player } = started();
    expect(
      JSON.stringify(issueCommandNow(player, { type: 'seek', client: 'a', topic: 'jobs', partition: 0, to: 0 })),
    ).toContain('no position');
    expect(
      JSON.stringify(
        checkEnteredCommand(player.world, {
          type: 'addShareConsumer',
          name: 'c',
          config: { ...WORKER, configs: { 'auto.offset.reset': 'earliest' } },
        }),
      ),
    ).toContain('cannot be set');
  });

  it('is rejected in ZooKeeper mode', () => {
    expect(JSON.stringify(parseScenario(scenarioOf('zookeeper', WORKER)))).toContain('Share groups need Kafka 4');
  });
});
