import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import type { ClusterMode, Scenario } from '../../engine/world/scenario.ts';
import { outcomeUsOf } from '../../projection/story/pace-plan.ts';
import { playFor } from '../../projection/story/play-plan.ts';
import type { StoryView } from '../../projection/story/story-view.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { groupMemberOf, ordersTopic, shareConsumerSpec } from '../../scenario/format/building-blocks.ts';
import { smallMachines, smallProducer } from '../../scenario/format/small-machines.ts';
import { StoryRun } from '../../testing/story-run.ts';
import { BranchStory } from './branch-story.ts';
import { StoryLookahead } from './story-lookahead.ts';
import { READING_US } from '../../projection/story/story-frame.ts';
import { LOST_SETTLES } from '../../projection/story/project-story.ts';
import { required } from '../../engine/kernel/assert.ts';

const HELLO: Command = {
  type: 'produce',
  client: 'producer-1',
  topic: 'orders',
  partition: null,
  key: null,
  value: 'hello',
};
const KILL_LEADER: Command = { type: 'killProcess', machine: 'b1' };

interface Options {
  readonly mode?: ClusterMode;
  readonly acks?: string;
  readonly samples?: number;
  readonly partitions?: 1 | 2 | 3;
  readonly members?: number;
  readonly protocol?: string;
}

function cluster({
  mode = 'kraft',
  acks = 'all',
  samples = 0,
  partitions = 1,
  members = 1,
  protocol = 'classic',
}: Options = {}): Scenario {
  const producer = required(defaultCluster.cluster.producers[0], 'a producer');
  const member = groupMemberOf('orders', 'billing');
  const configs = { ...producer.config.configs, acks, 'enable.idempotence': String(acks === 'all') };
  return {
    ...defaultCluster,
    cluster: {
      ...defaultCluster.cluster,
      mode,
      topics: [ordersTopic(partitions)],
      producers: [{ ...producer, config: { ...producer.config, configs, recordsPerSecond: samples } }],
      consumers: Array.from({ length: members }, (_, i) => ({
        name: `consumer-${i + 1}`,
        config:
          protocol === 'classic' ? member : { ...member, configs: { ...member.configs, 'group.protocol': protocol } },
      })),
    },
  };
}

/** Writes each step as `b2>b1 fetch`, `b2<b1 fetched` or the type of its event. */
function stepsOf({ steps }: StoryView): string[] {
  return steps.map((step) => {
    if (step.kind === 'decision') return step.event.type;
    const { client, server, isResponse, content, state } = step.message;
    const detail = 'partitions' in content ? ` ${content.partitions.join()}` : '';
    return `${state === 'lost' ? 'lost ' : ''}${client}${isResponse ? '<' : '>'}${server} ${content.kind}${detail}`.trim();
  });
}

/** Returns the first pattern that no step matches after the steps that match the patterns before it. */
function firstMissing(view: StoryView, patterns: readonly RegExp[]): RegExp | undefined {
  const steps = stepsOf(view);
  return patterns.find(({ source }) => {
    const index = steps.findIndex((step) => new RegExp(`^${source}$`).test(step));
    steps.splice(0, index + 1);
    return index < 0;
  });
}

function storyAfter(command: Command, scenario: Scenario, stage: 'replicas' | 'partitions', ms: number): StoryView {
  const run = new StoryRun(scenario, { stage }, 40_000);
  run.issue(command);
  return run.advance(ms);
}

describe('one record', () => {
  test('with acks=all, the next Fetch of each follower comes before the watermark and the acknowledgment', () => {
    const view = storyAfter(HELLO, cluster(), 'replicas', 6000);
    for (const follower of ['b2', 'b3'])
      expect(
        firstMissing(view, [
          /producer-1>b1 produce/,
          /RecordsAppended/,
          new RegExp(`${follower}<b1 fetched`),
          new RegExp(`${follower}>b1 fetch`),
          /HighWatermarkAdvanced/,
          /producer-1<b1 acknowledgment/,
        ]),
      ).toBeUndefined();
    expect(firstMissing(view, [/HighWatermarkAdvanced/, /consumer-1<b1 fetched/])).toBeUndefined();
    expect(view.record).toMatchObject({ isSent: true, value: 'hello', partition: 'orders-0', offsets: [0] });
  });

  test('the acknowledgment comes before replication with acks=1, and never with acks=0', () => {
    expect(
      firstMissing(storyAfter(HELLO, cluster({ acks: '1' }), 'replicas', 6000), [
        /.* acknowledgment/,
        /HighWatermarkAdvanced/,
      ]),
    ).toBeUndefined();
    expect(stepsOf(storyAfter(HELLO, cluster({ acks: '0' }), 'replicas', 6000)).join()).not.toContain('acknowledgment');
  });

  test('an incremental Fetch that names no partition still waits with its offset', () => {
    const run = new StoryRun(cluster(), {}, 40_000);
    const waiting = Array.from({ length: 6 }, () => run.advance(400).messages)
      .flat()
      .filter(({ state, key }) => state === 'waiting' && key === 'orders-0');
    expect(new Set(waiting.map(({ client }) => client))).toEqual(new Set(['b2', 'b3', 'consumer-1']));
    expect(waiting.map(({ content }) => content)).toEqual(
      waiting.map(() => ({ link: 'records', kind: 'fetch', offset: 0 })),
    );
  });

  test('a dropped acknowledgment is lost on its way, and the record is sent again', () => {
    const run = new StoryRun(cluster(), {}, 40_000);
    run.issue({ type: 'injectFault', clientId: 'producer-1', api: 'Produce', action: 'dropResponse', count: 1 });
    run.issue(HELLO);
    expect(
      firstMissing(run.advance(12_000), [
        /lost producer-1<b1 acknowledgment/,
        /producer-1>b1 produce/,
        /producer-1<b1 acknowledgment/,
      ]),
    ).toBeUndefined();
  });

  test('a request into a cut link is lost halfway, and does not wait at the leader', () => {
    const run = new StoryRun(cluster(), {}, 40_000);
    run.issue(HELLO);
    run.advance(5000);
    run.issue({ type: 'cutLink', from: 'producer-1', to: 'b1' });
    run.issue(HELLO);
    const seen = Array.from({ length: 20 }, () => run.advance(100).messages)
      .flat()
      .filter(({ api }) => api === 'Produce');
    expect(new Set(seen.map(({ state }) => state))).toEqual(new Set(['travelling', 'lost']));
  });

  test('the Partitions level follows it to the offset commit', () => {
    expect(
      firstMissing(storyAfter(HELLO, cluster(), 'partitions', 12_000), [
        /consumer-1<b1 fetched/,
        /consumer-1>b\d commit/,
        /OffsetsCommitted/,
      ]),
    ).toBeUndefined();
  });
});

describe('a failover', () => {
  test('in KRaft mode, brokers learn the new leader by fetching metadata, and clients by asking', () => {
    expect(
      firstMissing(storyAfter(KILL_LEADER, cluster({ samples: 1 }), 'replicas', 15_000), [
        /lost b\d>b1 fetch/,
        /b\d>c\d+ heartbeat/,
        /BrokerSessionExpired/,
        /LeaderElected/,
        /b2<c\d+ partitionState/,
        /producer-1<b\d leaderIs/,
        /producer-1>b2 produce/,
      ]),
    ).toBeUndefined();
  });

  test('in ZooKeeper mode, the controller stores the state and then sends LeaderAndIsr', () => {
    expect(
      firstMissing(storyAfter(KILL_LEADER, cluster({ mode: 'zookeeper', samples: 1 }), 'replicas', 15_000), [
        /ZooKeeperSessionClosed/,
        /b3<zk\d brokersChanged/,
        /b3>zk\d partitionState/,
        /b3>b2 partitionState/,
      ]),
    ).toBeUndefined();
  });

  test.each(['kraft', 'zookeeper'] as const)(
    'a returning leader truncates, catches up and rejoins the ISR: %s',
    (mode) => {
      const run = new StoryRun(cluster({ mode }), {}, 40_000);
      run.issue(HELLO);
      run.advance(5000);
      for (const to of ['b2', 'b3']) run.issue({ type: 'cutLink', from: 'b1', to });
      run.advance(2000);
      run.issue(HELLO);
      run.advance(1000);
      run.issue(KILL_LEADER);
      run.issue({ type: 'killProcess', machine: 'producer-1' });
      run.advance(25_000);
      for (const to of ['b2', 'b3']) run.issue({ type: 'healLink', from: 'b1', to });
      run.issue({ type: 'start', machine: 'b1' });
      const view = run.advance(25_000);
      expect(
        firstMissing(view, [
          /b1>b2 fetch/,
          /b1<b2 diverged/,
          /LogTruncated/,
          /b1>b2 fetch/,
          /b2>\w+ alterIsr/,
          /IsrChanged/,
        ]),
      ).toBeUndefined();
      expect(view.steps).toContainEqual(
        expect.objectContaining({
          message: expect.objectContaining({
            content: expect.objectContaining({ kind: 'alterIsr', added: [1], removed: [] }),
          }),
        }),
      );
    },
  );
});

describe('a rebalance', () => {
  const KILL_MEMBER: Command = { type: 'killProcess', machine: 'consumer-2' };

  test('with the classic protocol, the member gives up everything and receives all partitions', () => {
    expect(
      firstMissing(storyAfter(KILL_MEMBER, cluster({ partitions: 3, members: 2 }), 'partitions', 25_000), [
        /GroupMemberRemoved/,
        /consumer-1<b\d rejoin/,
        /consumer-1>b\d join/,
        /consumer-1<b\d assign orders-\d,orders-\d,orders-\d/,
      ]),
    ).toBeUndefined();
  });

  test('with the consumer protocol, only the reassigned partition moves', () => {
    const scenario = cluster({ partitions: 2, protocol: 'consumer' });
    const add: Command = {
      type: 'addConsumer',
      name: 'consumer-2',
      config: required(scenario.cluster.consumers[0], 'a consumer').config,
    };
    expect(
      firstMissing(storyAfter(add, scenario, 'partitions', 30_000), [
        /consumer-2>b\d join/,
        /consumer-1<b\d revoke (orders-\d)/,
        /consumer-1>b\d release orders-\d/,
        /consumer-2<b\d assign orders-\d/,
      ]),
    ).toBeUndefined();
  });
});

test('the story at a time is the same whether it was played in small steps or sought', () => {
  const run = new StoryRun(cluster({ samples: 3 }), { followsSamples: true });
  const played = new Map<number, StoryView>();
  for (let i = 0; i < 60; i++) {
    if (i === 20) run.issue(HELLO);
    if (i === 23) run.issue(KILL_LEADER);
    const view = run.advance(137 + 7 * i);
    played.set(run.nowUs, view);
  }
  const sought = new BranchStory(run.line, run.story.watch, run.story.rules);
  for (const [atUs, view] of [...played].toReversed()) expect(sought.viewAt(run.line.worldAt(atUs))).toEqual(view);
});

describe('Auto', () => {
  const member = groupMemberOf('orders', 'billing');
  const processor = {
    topic: 'orders',
    outputTopic: 'orders',
    group: 'invoicing',
    producerConfigs: { 'transactional.id': 'invoicing' },
  };

  test.each<[string, 'replicas' | 'partitions', Command]>([
    ['a sent record', 'replicas', HELLO],
    ['a killed leader', 'replicas', KILL_LEADER],
    ['an added consumer', 'partitions', { type: 'addConsumer', name: 'consumer-3', config: member }],
    ['a killed consumer', 'partitions', { type: 'killProcess', machine: 'consumer-2' }],
    [
      'a slowed consumer',
      'partitions',
      { type: 'alterConsumer', client: 'consumer-2', processingMs: 3000, configs: { 'max.poll.records': '1' } },
    ],
    [
      'a share group',
      'partitions',
      { type: 'addShareConsumer', name: 'consumer-3', config: shareConsumerSpec('orders', 'packing') },
    ],
    ['a processor', 'partitions', { type: 'addProcessor', name: 'processor-1', config: processor }],
  ])('shows each label for a second, and leaves no wait over three seconds: %s', (_, stage, command) => {
    const run = new StoryRun(cluster({ samples: 1, partitions: 3, members: 2 }), { stage }, 40_000);
    run.issue(command);
    const [startUs, pace] = [run.nowUs, { ...run.plan(), maxSpeed: 30 }];
    const frames = [startUs];
    for (let atUs = startUs; atUs < startUs + 59_000_000; frames.push(atUs)) atUs = playFor(pace, 1, atUs, 10_000);
    const wallMs = (atUs: number): number => 10 * frames.findIndex((one) => one >= atUs);
    const { steps, settleUs } = run.advance(59_000);
    expect(steps.length).toBeGreaterThan(4);
    // The first seconds are for reading what was done.
    let progressUs = startUs + READING_US;
    for (const step of steps) {
      expect(wallMs(step.atUs) - wallMs(progressUs)).toBeLessThanOrEqual(3000);
      if (step.kind === 'message' && step.message.state === 'travelling')
        expect(wallMs(outcomeUsOf(step)) - wallMs(step.atUs)).toBeGreaterThanOrEqual(1000);
      const isLost = step.kind === 'message' && step.message.state === 'lost';
      progressUs = Math.max(progressUs, outcomeUsOf(step) + (isLost ? LOST_SETTLES * settleUs : 0));
    }
  });

  test('in the past, the plan ends at the next recorded command', () => {
    const run = new StoryRun(cluster({ samples: 1 }), {}, 40_000);
    run.issue(KILL_LEADER);
    run.advance(3000);
    run.issue({ type: 'start', machine: 'b1' });
    run.advance(10_000);
    const lookahead = new StoryLookahead(run.story, run.line.worldAt(40_000_001));
    while (lookahead.advance(40_000_001));
    expect(Math.max(...lookahead.plan().segments.map(({ step }) => step.atUs))).toBeLessThan(43_000_000);
  });

  test('Next event stops just after each arrival or decision in turn', () => {
    const run = new StoryRun(cluster(), {}, 40_000);
    run.issue(HELLO);
    const stops: number[] = [];
    for (let atUs; (atUs = new StoryLookahead(run.story, run.line.world).nextOutcomeUs()) !== null; stops.push(atUs))
      run.advance((atUs - run.nowUs) / 1000);
    const outcomes = new Set(run.advance(1).steps.map((step) => outcomeUsOf(step) + 1));
    expect(stops).toEqual([...outcomes].sort((a, b) => a - b));
  });
});

describe('under load', () => {
  const loaded = (mode: ClusterMode): Scenario => ({
    ...defaultCluster,
    cluster: { ...smallMachines({ assignment: [[1, 2, 3]], producer: smallProducer(3) }), mode },
  });

  test('Cluster has no messages, and Replicas still has them', () => {
    const messagesIn = (stage: 'cluster' | 'replicas') =>
      new StoryRun(loaded('kraft'), { stage }, 10_000).advance(100).messages;
    expect(messagesIn('cluster')).toEqual([]);
    expect(messagesIn('replicas')).not.toEqual([]);
  });

  test.each(['kraft', 'zookeeper'] as const)(
    'a story covers a failover, and then needs no long replay (%s)',
    (mode) => {
      const run = new StoryRun(loaded(mode), { stage: 'cluster' }, 20_000);
      run.issue(KILL_LEADER);
      expect(stepsOf(run.advance(24_000))).toContain('LeaderElected');
      expect(run.advance(2000).cause).toBeNull();
    },
  );
});
