import { describe, expect, test } from 'vitest';
import { mapEntries, mapKeys } from '../../engine/kernel/persistent-map.ts';
import { issueCommandNow, playUntil, type Player } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { projectZnodes, type ZnodesSnapshot } from './project-znodes.ts';
import { applyZnodes, rowAt, treeLines, type ZnodesView } from './znodes-state.ts';
import type { ZnodesDelta } from './znodes-view.ts';
import { bootedPlayer } from '../../testing/booted-player.ts';

/** Simulates a panel that watches one server and applies its deltas. */
function panelOf(player: Player, host: string): { look(): ZnodesDelta | null; view(): ZnodesView } {
  let image: ZnodesSnapshot | null = null;
  let shown: ZnodesView | null = null;
  return {
    look: () => {
      const projected = projectZnodes(player.world, host, image);
      if (projected === null) throw new Error(`${host} expected to be a ZooKeeper server`);
      image = projected.image;
      if (projected.delta !== null) shown = applyZnodes(shown, projected.delta);
      return projected.delta;
    },
    view: () => {
      if (shown === null) throw new Error('a view expected');
      return shown;
    },
  };
}

function wholeOf(player: Player, host: string): ZnodesView {
  const panel = panelOf(player, host);
  panel.look();
  return panel.view();
}

describe('the znode tree of a server', () => {
  test('equals a full projection after applying deltas through a kill, an expiry, a new topic and a restart', () => {
    const player = bootedPlayer(
      {
        ...firstLook,
        commands: [
          { atMs: 24_000, command: { type: 'killProcess', machine: 'b1' } },
          { atMs: 26_000, command: { type: 'killProcess', machine: 'zk2' } },
          {
            atMs: 27_000,
            command: { type: 'createTopic', topic: 'payments', partitionCount: 12, replicationFactor: 2 },
          },
          { atMs: 34_000, command: { type: 'start', machine: 'zk2' } },
          { atMs: 35_000, command: { type: 'start', machine: 'b1' } },
        ],
      },
      22_000,
    );
    const panels = ['zk1', 'zk2', 'zk3'].map((host) => ({ host, panel: panelOf(player, host) }));
    for (let ms = 22_000; ms <= 48_000; ms += 100) {
      playUntil(player, ms);
      for (const { panel } of panels) panel.look();
      if (ms % 2000 > 0) continue;
      for (const { host, panel } of panels) {
        const retained = panel.view();
        const anew = wholeOf(player, host);
        expect(mapEntries(retained.rows).filter(([, row]) => row.presence !== 'gone')).toEqual(mapEntries(anew.rows));
        expect(retained.head).toEqual(anew.head);
      }
    }
    expect(mapKeys(wholeOf(player, 'zk2').rows)).toContain('/brokers/topics/payments/partitions/11/state');
  });

  test('produces no delta when nothing changed, and only the written path after a write', () => {
    const player = bootedPlayer(firstLook, 24_000);
    const panel = panelOf(player, 'zk1');
    expect(panel.look()?.rows.length).toBeGreaterThan(30);
    expect(panel.look()).toBeNull();
    issueCommandNow(player, { type: 'alterConfig', topic: 'orders', set: { 'retention.ms': '1000' } });
    const entry = new Set<string>();
    for (let ms = 24_000; ms < 27_000; ms += 50) {
      playUntil(player, ms);
      for (const row of panel.look()?.rows ?? []) entry.add(row.path);
    }
    expect([...entry].toSorted()).toEqual([
      '/config/changes',
      '/config/changes/config_change_0000000000',
      '/config/topics/orders',
    ]);
  });

  test("shows a paused server's stale tree and marks where the leader's differs", () => {
    const player = bootedPlayer(firstLook, 22_000);
    const leader = wholeOf(player, 'zk1').head.leader?.host;
    const behind = leader === 'zk1' ? 'zk2' : 'zk1';
    issueCommandNow(player, { type: 'pauseProcess', machine: behind });
    issueCommandNow(player, { type: 'alterConfig', topic: 'orders', set: { 'retention.ms': '1000' } });
    issueCommandNow(player, { type: 'createTopic', topic: 'payments', partitionCount: 1, replicationFactor: 1 });
    playUntil(player, 27_000);
    const view = wholeOf(player, behind);
    expect(rowAt(view, '/config/topics/orders')).toMatchObject({
      presence: 'here',
      stat: { version: 0 },
      leaderHas: { version: 1 },
    });
    expect(rowAt(view, '/brokers/topics/payments')).toMatchObject({ presence: 'ahead' });
    expect(rowAt(view, '/controller')).toMatchObject({ presence: 'here', leaderHas: null });
    expect(view.head.lastZxid).toBeLessThan(view.head.leader?.lastZxid ?? 0);
  });

  test('shows an ephemeral znode disappearing with its session, and lists watchers even of missing paths', () => {
    const player = bootedPlayer(firstLook, 22_000);
    const panel = panelOf(player, 'zk1');
    panel.look();
    const owner = rowAt(panel.view(), '/brokers/ids/1')?.stat?.ephemeralOwner;
    expect(panel.view().head.sessions.find((session) => session.sessionId === owner)).toMatchObject({ client: 'b1' });
    expect(rowAt(panel.view(), '/controller')?.watchers.map((one) => `${one.client} ${one.list}`)).toEqual([
      'b1 data',
      'b2 data',
      'b3 data',
    ]);
    const controller = `b${(JSON.parse(rowAt(panel.view(), '/controller')?.data ?? '{}') as { brokerid?: number }).brokerid}`;
    expect(rowAt(panel.view(), '/brokers/ids')?.watchers).toMatchObject([{ client: controller, list: 'child' }]);
    expect(rowAt(panel.view(), '/admin/reassign_partitions')).toMatchObject({
      presence: 'awaited',
      watchers: [{ client: controller }],
    });
    issueCommandNow(player, { type: 'killProcess', machine: 'b1' });
    const seen: string[] = [];
    for (let ms = 22_000; ms < 45_000; ms += 100) {
      playUntil(player, ms);
      panel.look();
      const presence = rowAt(panel.view(), '/brokers/ids/1')?.presence ?? 'nothing';
      if (presence !== seen.at(-1)) seen.push(presence);
    }
    expect(seen).toEqual(['here', 'gone', 'nothing']);
    const expiry = panel.view().head.transactions.find(({ steps }) => steps[0]?.type === 'closeSession');
    expect(expiry).toMatchObject({ client: 'b1', steps: [{ expired: true }] });
  });
});

test('lists the children of expanded paths, with numeric names in numeric order', () => {
  const player = bootedPlayer(
    {
      ...firstLook,
      commands: [{ atMs: 21_000, command: { type: 'createPartitions', topic: 'orders', totalCount: 12 } }],
    },
    26_000,
  );
  const { children } = wholeOf(player, 'zk1');
  const open = new Set(['/brokers', '/brokers/topics', '/brokers/topics/orders', '/brokers/topics/orders/partitions']);
  const lines = treeLines(children, (path) => open.has(path));
  expect(lines.filter((line) => line.level === 5).map((line) => line.name)).toEqual(
    Array.from({ length: 12 }, (_, i) => String(i)),
  );
  expect(lines.find((line) => line.path === '/brokers/ids')).toMatchObject({ childCount: 3, isOpen: false, level: 2 });
});
