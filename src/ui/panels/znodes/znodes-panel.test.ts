import { describe, expect, test } from 'vitest';
import { mapKeys } from '../../../engine/kernel/persistent-map.ts';
import { newPlayer, playUntil } from '../../../runtime/in-process/player.ts';
import { firstLook } from '../../../scenario/built-in/first-look.ts';
import { truncationsOf, briefText, formattedText } from '../../../projection/znodes/znode-text.ts';
import { PARTITION_TRANSITIONS, REPLICA_TRANSITIONS } from '../../../projection/controller/controller-view.ts';
import { layoutStatechart } from '../../layout/statechart-layout.ts';
import { panelStringsEn as en } from '../../i18n/panel-strings-en.ts';
import { panelStringsKo as ko } from '../../i18n/panel-strings-ko.ts';
import { purposeOf } from './znode-purpose.ts';
import { committedTree } from '../../../engine/world/cluster-image.ts';

describe('znodes', () => {
  test('describes every Kafka and ZooKeeper path for any topic, broker or partition', () => {
    const player = newPlayer({
      ...firstLook,
      commands: [
        { atMs: 21_000, command: { type: 'alterConfig', topic: 'orders', set: { 'retention.ms': '1000' } } },
        { atMs: 22_000, command: { type: 'killProcess', machine: 'b3' } },
        { atMs: 23_000, command: { type: 'deleteTopic', topic: 'orders' } },
      ],
    });
    playUntil(player, 25_000);
    const paths = mapKeys(committedTree(player.world)?.nodes ?? { size: 0, root: null, keys: [], values: [] });
    expect(paths).toContain('/admin/delete_topics/orders');
    expect(paths.filter((path) => purposeOf(path) === 'other')).toEqual([]);
    expect(purposeOf('/brokers/topics/a.b/partitions/12/state')).toBe('state');
    expect(purposeOf('/somebody/elses')).toBe('other');
    for (const strings of [en, ko])
      for (const path of paths) expect(strings.znodes.purposes[purposeOf(path)], path).toMatch(/\.$/);
  });

  test('formats JSON data and leaves other data unchanged', () => {
    expect(formattedText('{"version":1,"isr":[1,2],"config":{}}')).toBe(
      '{\n  "version": 1,\n  "isr": [1, 2],\n  "config": {}\n}',
    );
    expect(formattedText('12')).toBe('12');
    expect(formattedText('{"torn":')).toBe('{"torn":');
    expect(briefText('{"controller_epoch":3,"isr":[1,2],"version":1,"leader":2}')).toBe(
      'leader 2, isr [1,2], controller_epoch 3',
    );
    expect(truncationsOf('leader 2, isr [1,2]')).toEqual(['leader 2, isr [1,2]', 'leader 2, …', 'leader …', '…']);
  });

  test("keeps a partition's ISR and a topic's first replicas in a short summary", () => {
    expect(truncationsOf(briefText('{"leader":1,"leader_epoch":0,"isr":[1,2,3]}'))).toContain(
      'leader 1, isr [1,2,3], …',
    );
    expect(truncationsOf(briefText('{"partitions":{"0":[1,2],"1":[2,3]}}'))).toContain('partitions {0:[1,2],…');
  });
});

test("lays out every state and transition of the engine's state machines without overlap", () => {
  for (const chart of [PARTITION_TRANSITIONS, REPLICA_TRANSITIONS]) {
    const layout = layoutStatechart<string>(chart, 292);
    expect(layout.states.map((state) => state.name)).toEqual(Object.keys(chart.states));
    expect(new Set(layout.states.map((state) => `${state.x} ${state.y}`)).size).toBe(layout.states.length);
    for (const state of layout.states) expect(state.x + state.width).toBeLessThanOrEqual(layout.width);
    const arrows = Object.entries<{ readonly on: Readonly<Partial<Record<string, string>>> }>(chart.states).flatMap(
      ([from, { on }]) => Object.values(on).flatMap((to) => (to === from ? [] : [`${from} ${to}`])),
    );
    expect(layout.edges.map((edge) => `${edge.from} ${edge.to}`).toSorted()).toEqual([...new Set(arrows)].toSorted());
  }
});
