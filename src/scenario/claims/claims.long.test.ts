import { beforeAll, describe, expect, test } from 'vitest';
import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { projectView } from '../../projection/cluster/project.ts';
import { acks1LosesData } from '../built-in/acks1-loses-data.ts';
import { minIsrRefusal } from '../built-in/min-isr-refusal.ts';
import { describeClaim } from './describe-claim.ts';
import type { ClaimContext } from './claim-context.ts';
import { evaluateClaim } from './evaluate-claim.ts';
import { passed, playScenario, type ScenarioRun } from '../../runtime/in-process/play-scenario.ts';
import { sampleLoad } from '../../projection/load/load-sample.ts';

const payments0 = { topic: 'payments', partition: 0 } as const;
const ended = { atMs: acks1LosesData.untilMs } as const;
const KILLED_MS = acks1LosesData.commands.find(({ command }) => command.type === 'killProcess')?.atMs ?? 0;

function withClaims(scenario: Scenario, claims: readonly Claim[]): Scenario {
  return { ...scenario, claims };
}

/** Returns whether each claim holds, by default in the scenario that loses a record. */
function evaluateClaims(claims: readonly Claim[], scenario: Scenario = acks1LosesData): boolean[] {
  return playScenario(withClaims(scenario, claims)).claims.map(({ verdict }) => verdict?.holds === true);
}

describe('claim evaluation time', () => {
  test('evaluates a claim just before the events at its time', () => {
    const killed = { type: 'process', machine: 'b1' } as const;
    const count = { type: 'traceCount', event: 'ProcessKilled', where: { host: 'b1' } } as const;
    expect(
      evaluateClaims([
        { ...killed, atMs: KILLED_MS, is: 'running' },
        { ...killed, atMs: KILLED_MS + 0.001, is: 'killed' },
        { ...count, atMs: KILLED_MS, atMost: 0 },
        { ...count, atMs: KILLED_MS + 0.001, atLeast: 1 },
        { ...count, sinceMs: KILLED_MS, atMs: KILLED_MS + 1, atLeast: 1 },
        { ...count, sinceMs: KILLED_MS + 0.001, atMs: KILLED_MS + 1, atMost: 0 },
      ]),
    ).toEqual([true, true, true, true, true, true]);
  });

  test('evaluates unordered claims at their own times without affecting the run', () => {
    const plain = playScenario(withClaims(acks1LosesData, []));
    const many = playScenario(
      withClaims(acks1LosesData, [
        { type: 'leader', ...ended, ...payments0, leader: 2 },
        { type: 'leader', atMs: KILLED_MS, ...payments0, leader: 1 },
        { type: 'leader', atMs: 29_123.457, ...payments0, leader: 1 },
      ]),
    );
    expect(many.claims.map(({ verdict }) => verdict?.holds)).toEqual([true, true, true]);
    expect(many.traceHash).toBe(plain.traceHash);
  });
});

describe('a false claim', () => {
  const all: readonly (readonly [Claim, RegExp])[] = [
    [{ type: 'leader', ...ended, ...payments0, leader: 1 }, /leader 2, leader epoch 1/],
    [{ type: 'leader', ...ended, ...payments0, leader: 2, leaderEpoch: 0 }, /leader epoch 1/],
    [{ type: 'leader', atMs: 1000, ...payments0, leader: 1 }, /no partition payments-0/],
    [{ type: 'isr', ...ended, ...payments0, isr: [1, 2] }, /ISR 2, 1/],
    [{ type: 'isr', ...ended, ...payments0, isr: [1], anyOrder: true }, /ISR 2, 1/],
    [{ type: 'replica', ...ended, ...payments0, brokerId: 3, role: 'follower' }, /broker 3 has no replica/],
    [{ type: 'replica', ...ended, ...payments0, brokerId: 1, role: 'follower', leader: 1 }, /role follower, leader 2/],
    [{ type: 'highWatermark', ...ended, ...payments0, atLeast: 6 }, /high watermark 5/],
    [{ type: 'highWatermark', ...ended, ...payments0, brokerId: 1, atMost: 4 }, /high watermark 5/],
    [{ type: 'highWatermarkUnchanged', fromMs: KILLED_MS, ...ended, ...payments0 }, /from 3 to 5/],
    [
      { type: 'logEquals', ...ended, ...payments0, records: ['a0', 'a1', 'a2', 'lost0', 'lost1'] },
      /broker 1 has a0, a1, a2, lost0, b0; broker 2/,
    ],
    [{ type: 'logEquals', ...ended, ...payments0, brokerId: 3, records: [] }, /broker 3 has no such log/],
    [{ type: 'logsAgree', atMs: KILLED_MS + 2000, ...payments0 }, /broker 1 is not running/],
    [{ type: 'recordLost', ...ended, ...payments0, value: 'lost0' }, /brokers 1, 2 have it/],
    [{ type: 'recordLost', ...ended, ...payments0, value: 'z9' }, /never acknowledged/],
    [{ type: 'acknowledged', ...ended, topic: 'payments', atMost: 5 }, /6 acknowledged/],
    [{ type: 'acknowledged', ...ended, acks: -1, atLeast: 1 }, /0 acknowledged/],
    [{ type: 'consumed', ...ended, ...payments0, client: 'consumer-1', atLeast: 6 }, /position 5/],
    [{ type: 'consumed', atMs: 1000, ...payments0, client: 'consumer-1', atMost: 5 }, /no position yet/],
    [{ type: 'controller', ...ended, brokerId: -1 }, /controller \d, controller epoch/],
    [{ type: 'controller', ...ended, epochAtLeast: 9 }, /controller epoch 1/],
    [{ type: 'activeControllers', ...ended, count: 2 }, /ActiveControllerCount 1 \(\d\)/],
    [{ type: 'liveBrokers', ...ended, brokerIds: [2, 3] }, /1, 2, 3/],
    [{ type: 'zooKeeperQuorum', ...ended, holds: false }, /a quorum with zk3 as its leader/],
    [{ type: 'zooKeeperQuorum', ...ended, holds: true, leader: 1 }, /zk3/],
    [{ type: 'process', ...ended, machine: 'b1', is: 'killed' }, /running/],
    [{ type: 'traceCount', ...ended, event: 'LogTruncated', where: { brokerId: 1 }, atMost: 0 }, /1 times/],
    [{ type: 'traceCount', ...ended, event: 'RecordsConsumed', where: { values: 'lost1' }, atLeast: 1 }, /0 times/],
    [
      { type: 'inOrder', ...ended, events: [{ event: 'LogTruncated' }, { event: 'ProcessKilled' }] },
      /the first 1, then no ProcessKilled/,
    ],
    [{ type: 'refused', ...ended, error: 'NOT_ENOUGH_REPLICAS' }, /no errors/],
    [
      { type: 'inOrder', sinceMs: KILLED_MS, ...ended, events: [{ event: 'LogTruncated' }, { event: 'LogTruncated' }] },
      /the first 1/,
    ],
    [{ type: 'commandRefused', ...ended, command: 'killProcess' }, /no such command was rejected/],
    [{ type: 'noAcknowledgedRecordLost', ...ended }, /lost \(payments-0, 4: lost1\)/],
    [{ type: 'noAcknowledgedRecordLost', ...ended, acks: -1 }, /nothing was acknowledged/],
    [{ type: 'promiseVoided', ...ended, ...payments0, kind: 'unclean election' }, /no durability guarantee was lost/],
  ];
  let run: ScenarioRun;
  beforeAll(() => {
    run = playScenario(
      withClaims(
        acks1LosesData,
        all.map(([claim]) => claim),
      ),
    );
  });

  test.each(all.map(([claim, found], i) => [describeClaim(claim).en, i, found] as const))('%s', (_, i, found) => {
    expect(run.claims[i]?.verdict?.holds).toBe(false);
    expect(run.claims[i]?.verdict?.found.en).toMatch(found);
    expect(run.claims[i]?.verdict?.found.ko).not.toBe('');
  });

  test('fails the run', () => {
    expect(passed(run)).toBe(false);
  });
});

describe('safety claims', () => {
  function evidenceAtEnd(checkerState: ClaimContext['checkerState']): ClaimContext {
    const player = newPlayer(acks1LosesData);
    playUntil(player, 1000);
    const view = projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
    return {
      world: player.world,
      view,
      viewAt: () => view,
      loadAt: () => sampleLoad(player.world),
      trace: [],
      checkerState,
      rejections: [],
    };
  }
  const at = { atUs: 1, machine: 0, step: 1 };

  test('detects an invariant violation and a voided guarantee', () => {
    const broken = evidenceAtEnd({
      violations: [{ invariant: 'one-leader-an-epoch', at, detail: 'two leaders' }],
      losses: [{ at, kind: 'unclean election', partition: 'payments-0', fromOffset: 4, recordCount: 1 }],
      cleanedBelow: new Map(),
    });
    expect(evaluateClaim({ type: 'invariantsHold', ...ended }, broken)).toMatchObject({
      holds: false,
      found: { en: 'one-leader-an-epoch: two leaders' },
    });
    expect(
      evaluateClaim({ type: 'promiseVoided', ...ended, ...payments0, kind: 'unclean election' }, broken).holds,
    ).toBe(true);
    expect(
      evaluateClaim({ type: 'promiseVoided', ...ended, ...payments0, kind: 'power cut of every in-sync copy' }, broken),
    ).toMatchObject({
      holds: false,
      found: { en: 'payments-0: unclean election' },
    });
    expect(
      evaluateClaim(
        { type: 'invariantsHold', ...ended },
        evidenceAtEnd({ violations: [], losses: [], cleanedBelow: new Map() }),
      ).holds,
    ).toBe(true);
  });

  test('fails the run on a violation or an unreached claim', () => {
    const run = playScenario(withClaims(minIsrRefusal, [{ type: 'invariantsHold', atMs: 2000 }]), { untilMs: 3000 });
    expect(passed(run)).toBe(true);
    expect(passed({ ...run, violations: [{ invariant: 'committed-prefix', at, detail: 'x' }] })).toBe(false);
    const short = playScenario(withClaims(minIsrRefusal, [{ type: 'invariantsHold', atMs: 2000 }]), { untilMs: 1000 });
    expect(short.claims[0]?.verdict).toBeNull();
    expect(passed(short)).toBe(false);
  });
});

describe('rejected commands', () => {
  const rejections: Scenario = {
    ...minIsrRefusal,
    commands: [
      { atMs: 1000, command: { type: 'resumeProcess', machine: 'b1' } },
      { atMs: 30_000, command: { type: 'createTopic', topic: 'orders', partitionCount: 1, replicationFactor: 1 } },
    ],
    untilMs: 40_000,
  };

  test('fails the run on an unexpected rejection by the world or by Kafka', () => {
    const run = playScenario(withClaims(rejections, []));
    expect(run.unexpected.map((one) => [one.command, one.reason])).toEqual([
      ['resumeProcess', expect.stringContaining('only a paused process can be resumed')],
      ['createTopic', expect.stringContaining('TopicExistsException')],
    ]);
    expect(passed(run)).toBe(false);
  });

  test('passes if a claim expects the rejection', () => {
    const run = playScenario(
      withClaims(rejections, [
        { type: 'commandRefused', atMs: 2000, command: 'resumeProcess', because: 'paused' },
        { type: 'refused', atMs: 40_000, error: 'TopicExistsException', client: 'admin' },
      ]),
    );
    expect(run.unexpected).toEqual([]);
    expect(passed(run)).toBe(true);
    expect(
      evaluateClaims(
        [{ type: 'commandRefused', atMs: 2000, command: 'resumeProcess', because: 'of the weather' }],
        rejections,
      ),
    ).toEqual([false]);
    expect(
      evaluateClaims([{ type: 'commandRefused', atMs: 40_000, sinceMs: 2000, command: 'resumeProcess' }], rejections),
    ).toEqual([false]);
  });
});
