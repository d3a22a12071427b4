import { expect, test } from 'vitest';
import { newPlayer, playUntil, issueCommandNow } from '../../runtime/in-process/player.ts';
import { projectMetadataLog } from './project-metadata-log.ts';
import { scenarioAsChosen } from '../../scenario/built-in/chosen-scenario.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';

const WATCH = { host: null, hidesRoutine: true };

function bootedPlayer() {
  const player = newPlayer(scenarioAsChosen(defaultCluster, { mode: 'kraft' }));
  playUntil(player, 30_000);
  return player;
}

test('lists records newest first, and NoOpRecords and internal topics only on request', () => {
  const { world } = bootedPlayer();
  const rows = projectMetadataLog(world, WATCH)?.rows ?? [];
  expect(new Set(rows.map(({ topic }) => topic))).toEqual(new Set([null, 'orders']));
  expect(rows.at(-1)).toMatchObject({ offset: 0, record: { type: 'LeaderChangeMessage' } });
  expect(rows.find(({ record }) => record.type === 'TopicRecord')?.json).toContain('"name":"orders"');
  const all = projectMetadataLog(world, { ...WATCH, hidesRoutine: false })?.rows ?? [];
  expect(all.map(({ topic }) => topic)).toContain('__consumer_offsets');
  expect(all[0]?.record.type).toBe('NoOpRecord');
});

test('has uncommitted records on an active controller whose standbys are down, and no log for those', () => {
  const player = bootedPlayer();
  const active = projectMetadataLog(player.world, WATCH)?.host;
  const standbys = ['c101', 'c102', 'c103'].filter((host) => host !== active);
  for (const machine of standbys) issueCommandNow(player, { type: 'killProcess', machine });
  playUntil(player, 40_000);
  const log = projectMetadataLog(player.world, { host: null, hidesRoutine: false });
  expect(log?.host).toBe(active);
  expect(log?.rows[0]?.offset).toBeGreaterThanOrEqual(log?.highWatermark ?? Infinity);
  expect(projectMetadataLog(player.world, { ...WATCH, host: standbys[0] ?? '' })).toBeNull();
});
