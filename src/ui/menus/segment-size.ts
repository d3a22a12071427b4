import type { Command } from '../../engine/world/command.ts';
import { valueWithoutOverride } from '../../projection/topics/topic-settings.ts';
import type { TopicView, View } from '../../projection/view.ts';

const KIB = 1024;
const MIB = KIB * KIB;
const GIB = KIB * MIB;

/** The sizes that the menus offer, with their names. */
export const SEGMENT_SIZES: ReadonlyMap<number, string> = new Map([
  [KIB, '1 KiB'],
  [16 * KIB, '16 KiB'],
  [MIB, '1 MiB'],
  [GIB, '1 GiB'],
]);

const [USUAL, INTERNAL] = ['segment.bytes', 'internal.segment.bytes'] as const;

export function segmentBytesOf(view: Pick<View, 'configs'>, { configs }: TopicView): number {
  return Number(configs[INTERNAL] ?? configs[USUAL] ?? valueWithoutOverride(USUAL, view.configs));
}

/** Kafka 4 rejects a `segment.bytes` below 1 MiB. Its `internal.segment.bytes` has no such limit, and takes precedence. */
export function segmentConfigName(view: Pick<View, 'run'>, sizeBytes: number): string {
  return view.run.mode === 'kraft' && sizeBytes < MIB ? INTERNAL : USUAL;
}

export function segmentSizeChange(
  view: Pick<View, 'run'>,
  { topic, configs }: TopicView,
  sizeBytes: number,
): Extract<Command, { type: 'alterConfig' }> {
  const name = segmentConfigName(view, sizeBytes);
  const remove = name === USUAL && INTERNAL in configs ? { remove: [INTERNAL] } : {};
  return { type: 'alterConfig', topic, set: { [name]: String(sizeBytes) }, ...remove };
}
