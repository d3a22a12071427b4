import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../machine/contract.ts';
import { causesOf, type CausedStep, type Causes, type Replay } from './causes.ts';
import type { Scenario } from './scenario.ts';
import { applyIssued, issueCommand, runUntil, type WorldSink } from './world.ts';
import { newWorld } from './new-world.ts';
import type { World } from './world-state.ts';

const SCENARIO: Scenario = {
  format: 1,
  name: 'causes',
  title: { en: 'Causes', ko: '원인' },
  seed: 3,
  cluster: {
    mode: 'zookeeper',
    zookeeperServers: 1,
    brokers: [{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }],
    brokerConfigs: {},
    timing: 'classroom',
    epochMs: 1_700_000_000_000,
    topics: [{ topic: 'orders', partitionCount: 6, replicationFactor: 3 }],
    producers: [
      {
        name: 'p',
        config: { configs: { acks: 'all' }, topic: 'orders', recordsPerSecond: 2, keyCount: 2, valueBytes: 10 },
      },
    ],
    consumers: [],
  },
  commands: [],
  claims: [],
  untilMs: 50_000,
};

const END_US = 42_000_000;
const BACK_US = 64_000_000;
const log: TraceRecord[] = [];
const world = newWorld(SCENARIO);
runUntil(world, 24_000_000, {});
const victim = leaderOfController(world) === 'b1' ? 'b2' : 'b1';
issueCommand(world, { type: 'killProcess', machine: victim });
runUntil(world, END_US, { trace: (record) => log.push(record) });

let replayedUs = 0;
const replay: Replay = (fromUs, toUs, sink) => {
  replayedUs += toUs - fromUs;
  const again = newWorld(SCENARIO);
  playTo(again, fromUs, {});
  playTo(again, toUs, sink);
};
const causes = causesOf(replay, END_US);

function playTo(again: World, toUs: number, sink: WorldSink): void {
  for (const issued of world.commands.slice(again.commands.length)) {
    if (issued.atUs >= toUs) break;
    runUntil(again, issued.atUs, sink);
    applyIssued(again, issued);
  }
  runUntil(again, toUs, sink);
}

function leaderOfController({ runners }: World): string {
  const found = runners.find(
    ({ state }) => state.process.state?.kind === 'kafka' && state.process.state.state.controller.active !== null,
  );
  return found?.environment.spec.host ?? '';
}

function causalChain(from: Causes, record: TraceRecord, key: string | null = null): CausedStep[] {
  const way: CausedStep[] = [];
  for (let step = from.stepOf(record.id), effect: CausedStep | null = null; step !== null && way.length < 60;) {
    way.push(step);
    const cause: CausedStep | null = from.causeOf(step, effect, key);
    effect = step;
    step = cause;
  }
  return way;
}

function typesOf(way: readonly CausedStep[]): string[] {
  return way.flatMap(({ traces }) => traces.map(({ event }) => event.type));
}

describe('causes', () => {
  test('traces each packet, timer or disk step back to the earlier step that produced it', () => {
    const step = causes.stepOf((log.at(-1) as TraceRecord).id) as CausedStep;
    for (const one of causalChain(causes, log.at(-1) as TraceRecord).slice(1)) {
      expect(one.id.atUs).toBeLessThanOrEqual(step.id.atUs);
    }
    if (step.origin.type !== 'step') throw new Error('a step behind it');
    const cause = causes.causeOf(step, null) as CausedStep;
    expect(cause.id.machine).toBe(step.origin.machine);
    expect(step.origin.sequence).toBeGreaterThanOrEqual(cause.firstSequence);
    expect(step.origin.sequence).toBeLessThan(cause.endSequence);
  });

  test('ends a causal chain at a command', () => {
    const killed = log.find(({ event }) => event.type === 'ProcessKilled') as TraceRecord;
    const step = causes.stepOf(killed.id) as CausedStep;
    expect(step.origin).toEqual({ type: 'command', commandId: 0 });
    expect(causes.causeOf(step, null)).toBeNull();
  });

  test('attributes queued work to the step that enqueued it', () => {
    const elected = log.filter(({ event }) => event.type === 'LeaderElected');
    expect(elected.length).toBeGreaterThan(0);
    for (const record of elected) {
      const types = typesOf(causalChain(causes, record));
      expect(types).toContain('BrokerFailureHandled');
      expect(types).toContain('ZooKeeperSessionExpiring');
    }
  });

  test('attributes a queued ISR change to its own request', () => {
    const back: TraceRecord[] = [];
    issueCommand(world, { type: 'start', machine: victim });
    runUntil(world, BACK_US, { trace: (record) => back.push(record) });
    const causesOfReturn = causesOf(replay, BACK_US);
    const changes = back.filter(({ event }) => event.type === 'IsrChanged' && event.by === 'leader');
    expect(changes.length).toBeGreaterThan(1);
    for (const record of changes) {
      const { event } = record;
      const key = event.type === 'IsrChanged' ? `${event.topic}-${event.partition}` : '';
      const requested = causalChain(causesOfReturn, record, key).flatMap(({ traces }) =>
        traces.filter((one) => one.event.type === 'IsrChangeRequested'),
      );
      expect(
        requested.some(
          (one) => one.event.type === 'IsrChangeRequested' && `${one.event.topic}-${one.event.partition}` === key,
        ),
      ).toBe(true);
    }
  });

  test('replays lazily and only as far back as needed', () => {
    expect(replayedUs).toBeGreaterThan(0);
    replayedUs = 0;
    const fresh = causesOf(replay, END_US);
    expect(replayedUs).toBe(0);
    const last = log.at(-1) as TraceRecord;
    expect(fresh.stepOf(last.id)?.traces.some(({ event }) => event.type === last.event.type)).toBe(true);
    expect(replayedUs).toBe(4_000_000);
  });
});
