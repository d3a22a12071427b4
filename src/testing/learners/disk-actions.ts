import { showLevel } from '../../app/store/levels.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import { shownDisk } from '../../app/store/shown-disk.ts';
import type { Command } from '../../engine/world/command.ts';
import { pick, type Prng } from '../../simulation/prng.ts';
import { sendCommands } from '../../ui/menus/use-send.ts';
import type { Action } from './actions.ts';
import type { LearnerPage } from './learner-page.test-support.tsx';

/** The weights that are added to `ACTION_WEIGHTS` in Disk. */
export const DISK_ACTION_WEIGHTS: readonly (readonly [RegExp, number])[] = [
  [/^click (Power off|Restart)/, 30],
  [/^disk /, 60],
];

const CONFIGS: readonly Record<string, string>[] = [
  { 'cleanup.policy': 'compact' },
  { 'cleanup.policy': 'compact,delete', 'retention.ms': '15000' },
  { 'retention.ms': '15000' },
  { 'retention.bytes': '900' },
  { 'flush.messages': '3' },
];

/** Returns the actions of Disk that are not buttons: its lists, its menus and its form. */
export function diskActions({ playground, container }: LearnerPage): readonly Action[] {
  const state = playground.store.getState();
  const [disk, row] = [shownDisk(state), focusPartition(state)];
  if (disk === null || row === null) return [];
  const { topic, partition, replicas } = row;
  const machine = `b${disk.brokerId}`;
  const end = disk.segments.at(-1)?.tiles.at(-1)?.offsets?.end ?? 0;
  const sending = (id: string, commandOf: (prng: Prng) => Command): Action => ({
    id: `disk ${id}`,
    perform: (prng) => sendCommands(playground, [commandOf(prng)]),
  });
  const clicking = (id: string, selector: string): readonly Action[] => {
    const elements = [...container.querySelectorAll<HTMLElement>(selector)];
    return elements.length === 0 ? [] : [{ id: `disk ${id}`, perform: (prng) => pick(prng, elements).click() }];
  };
  const stored = disk.segments.filter(
    ({ state: one, tiles }) => one === 'closed' && tiles.some(({ isOnDisk }) => isOnDisk),
  );
  return [
    ...clicking('open a batch', '.disk-batch[role=option]'),
    ...clicking('show more segments', '.hidden-segments'),
    {
      id: 'disk choose a broker',
      perform: (prng) => showLevel(playground.store, { level: 'disk', chosenBroker: pick(prng, replicas) }),
    },
    sending('fetch', (prng) => ({
      type: 'fetchRecords',
      broker: disk.brokerId,
      topic,
      partition,
      offset: prng.below(end + 3),
    })),
    sending('configure', (prng) => ({ type: 'alterConfig', topic, set: pick(prng, CONFIGS) })),
    sending('tear pages', () => ({ type: 'powerOff', machine, tornPages: true })),
    ...stored.slice(-1).map(({ path, sizeBytes }) =>
      sending('corrupt', (prng) => ({
        type: 'corruptPage',
        machine,
        path,
        page: 0,
        byte: prng.below(Math.min(4096, sizeBytes)),
      })),
    ),
  ];
}
