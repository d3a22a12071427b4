import type { Command } from '../engine/world/command.ts';
import type { ClusterMode, TimedCommand } from '../engine/world/scenario.ts';
import type { Cue, Cued } from '../scenario/format/cue.ts';
import { sceneLink } from './scenes.ts';

interface Frame {
  readonly at: Cue;
  readonly commands: readonly Cued<TimedCommand>[];
}

const ON_B1 = 'topic=orders brokerId=1';
const orders = { topic: 'orders', partition: 0 } as const;
const b1 = { machine: 'b1' } as const;

function at(seconds: number, command: Command): Cued<TimedCommand> {
  return { atMs: seconds * 1000, command };
}

function after(event: string, afterMs = 300, count = 1): Cue {
  return { when: `count("${event}") >= ${count}`, afterMs };
}

function framesOf(mode: ClusterMode) {
  const segmentBytes = mode === 'kraft' ? 'internal.segment.bytes' : 'segment.bytes';
  const configure = (seconds: number, set: Record<string, string>): Cued<TimedCommand> =>
    at(seconds, { type: 'alterConfig', topic: 'orders', set });
  const tiny = configure(23, { [segmentBytes]: '460', 'index.interval.bytes': '130' });
  const fetch = (seconds: number): Cued<TimedCommand> =>
    at(seconds, { type: 'fetchRecords', broker: 1, ...orders, offset: 33 });
  const whileDirty = after(`SegmentRolled ${ON_B1}`, 3300, 8);
  const cut = { at: whileDirty, command: { type: 'powerOff', ...b1, tornPages: true } } as const;
  const restart = [tiny, cut, at(90, { type: 'start', ...b1 })];
  const compact = [configure(24, { [segmentBytes]: '800' }), configure(55, { 'cleanup.policy': 'compact' })];
  const diverge = [
    ...['b2', 'b3'].map((to) => at(40, { type: 'cutLink', from: 'b1', to })),
    at(43, { type: 'killProcess', ...b1 }),
    ...['b2', 'b3'].map((to) => at(57, { type: 'healLink', from: 'b1', to })),
    at(58, { type: 'start', ...b1 }),
  ];
  return {
    append: { at: after(`RecordsAppended ${ON_B1}`, 300, 22), commands: [] },
    writeBack: { at: { when: "flushedOffset('orders-0', 1) >= 20", afterMs: 600 }, commands: [] },
    roll: { at: after(`SegmentRolled ${ON_B1}`, 300, 2), commands: [tiny] },
    lookup: { at: { notBeforeMs: 58_000 }, commands: [tiny, fetch(55)] },
    kill: {
      at: after('ProcessKilled'),
      commands: [tiny, { at: whileDirty, command: { type: 'killProcess', ...b1 } }],
    },
    powerCut: { at: after('PoweredOff'), commands: [tiny, cut] },
    recovery: { at: after(`BecameFollower ${ON_B1}`, 600), commands: restart },
    coldRead: { at: { notBeforeMs: 114_000 }, commands: [...restart, fetch(110)] },
    retention: { at: after(`SegmentsDeleted ${ON_B1}`), commands: [tiny, configure(50, { 'retention.ms': '22000' })] },
    cleaning: { at: after(`LogCleaned ${ON_B1}`), commands: compact },
    cleaned: { at: after(`LogCleaned ${ON_B1}`, 2500), commands: compact },
    truncation: { at: after(`LogTruncated ${ON_B1}`), commands: diverge },
    corrupt: {
      at: after('PageCorrupted', 9000),
      commands: [
        tiny,
        at(45, { type: 'corruptPage', ...b1, path: 'orders-0/00000000000000000000.log', page: 0, byte: 240 }),
      ],
    },
  } satisfies Record<string, Frame>;
}

export type DiskFrameName = keyof ReturnType<typeof framesOf>;

/** Returns a link, without the leading `#/1/`, to broker 1's disk in the default cluster just after something happened to it. */
export function diskFrameLink(name: DiskFrameName, mode: ClusterMode = 'kraft'): string {
  const { at: cue, commands }: Frame = framesOf(mode)[name];
  return sceneLink(`default-cluster?mode=${mode}&stage=disk`, cue, commands);
}
