import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { groupsOf } from '../../projection/groups/project-groups.ts';
import { recordsOfReplica } from '../../projection/world-queries.ts';
import { passed, playScenario } from '../../runtime/in-process/play-scenario.ts';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { manualProducer, oneBroker } from '../../scenario/format/building-blocks.ts';
import type { Command } from './command.ts';
import type { Scenario } from './scenario.ts';

function scenarioFile(name: string): Scenario {
  return JSON.parse(
    readFileSync(new URL(`../../testing/cases/scenarios/${name}.json`, import.meta.url), 'utf8'),
  ) as Scenario;
}

function traced(scenario: Scenario) {
  const events: { readonly type: string }[] = [];
  const player = newPlayer(scenario, { onTrace: ({ event }) => events.push(event) });
  return { player, events, ofType: (type: string) => events.filter((event) => event.type === type) };
}

test('a follower drops the response to a fetch from an older leader epoch, so acks=all does not stall', () => {
  expect(passed(playScenario(scenarioFile('epoch-bump-stalls-follower')))).toBe(true);
});

test('the admin client returns to its bootstrap servers when the brokers that it knows are gone', () => {
  const scenario = scenarioFile('admin-client-rebootstrap');
  const { player, ofType } = traced(scenario);
  playUntil(player, scenario.untilMs);
  expect(ofType('CommandRefused')).toEqual([]);
  expect(ofType('CommandDone').at(-1)).toMatchObject({ commandId: 4, text: 'parcels' });
});

describe('a consumer that uses assign() with a group id', () => {
  const manual = (group: string): Scenario => ({
    ...defaultCluster,
    commands: [
      {
        atMs: 33_000,
        command: {
          type: 'addConsumer',
          name: 'manual',
          config: { configs: { 'auto.offset.reset': 'earliest' }, topic: 'orders', partitions: [0], group },
        } satisfies Command,
      },
    ],
  });

  test('commits without joining, and resumes at its committed offset', () => {
    const { player, ofType } = traced(manual('audit'));
    const audit = () => groupsOf(player.world).find(({ groupId }) => groupId === 'audit');
    playUntil(player, 50_000);
    issueCommandNow(player, { type: 'stopProcess', machine: 'manual' });
    playUntil(player, 56_000);
    expect(audit()).toMatchObject({ state: 'Empty', members: [] });
    const offset = audit()?.offsets[0]?.committedOffset;
    expect(offset).toBeGreaterThan(20);
    issueCommandNow(player, { type: 'start', machine: 'manual' });
    playUntil(player, 66_000);
    expect(ofType('PositionReset').at(-1)).toMatchObject({ client: 'manual', offset, reason: 'committed offset' });
    expect(ofType('GroupJoining')).not.toContainEqual(expect.objectContaining({ client: 'manual' }));
  });

  test('cannot commit while the group has members, and keeps reading', () => {
    const { player, ofType } = traced(manual('billing'));
    playUntil(player, 55_000);
    expect(ofType('CommitFailed').at(-1)).toMatchObject({ client: 'manual', error: 'CommitFailedException' });
    expect(groupsOf(player.world)[0]?.members).toHaveLength(1);
    expect(ofType('RecordsConsumed').slice(-4)).toContainEqual(expect.objectContaining({ client: 'manual' }));
  });
});

describe("a record's own timestamp", () => {
  const DAY_MS = 86_400_000;

  /** Returns the values that are left of two records with these timestamps, well after their retention time. */
  function survivors(retentionMs: number, ...offsetsMs: readonly number[]) {
    const cluster = oneBroker({
      topics: [
        { topic: 't', partitionCount: 1, replicationFactor: 1, configs: { 'retention.ms': String(retentionMs) } },
      ],
      producers: [{ name: 'p', config: manualProducer('t', {}) }],
      consumers: [],
    });
    const { player } = traced({
      ...defaultCluster,
      cluster: { ...cluster, brokerConfigs: { ...cluster.brokerConfigs, 'log.retention.check.interval.ms': '5000' } },
    });
    playUntil(player, 25_000);
    for (const offsetMs of offsetsMs)
      issueCommandNow(player, {
        type: 'produce',
        client: 'p',
        topic: 't',
        partition: 0,
        key: null,
        value: String(offsetMs),
        timestampMs: cluster.epochMs + offsetMs,
      });
    playUntil(player, 90_000);
    return recordsOfReplica(player.world, 1, 't-0')?.map(({ value }) => Number(value));
  }

  test('makes an old record expire at once', () => {
    expect(survivors(7 * DAY_MS, 0)).toEqual([0]);
    expect(survivors(7 * DAY_MS, -30 * DAY_MS)).toEqual([]);
  });

  test('keeps a whole segment if it is in the future', () => {
    expect(survivors(10_000, 0)).toEqual([]);
    expect(survivors(10_000, 365 * DAY_MS, -365 * DAY_MS)).toEqual([365 * DAY_MS, -365 * DAY_MS]);
  });
});
