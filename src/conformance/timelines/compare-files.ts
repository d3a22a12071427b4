import { firstDifference } from '../checker.ts';
import { numberOf, textOf, type Timeline, type TimelineLine } from './timeline.ts';

/** Files by name: the text of small ones, `140 bytes` of others. */
export type Files = Readonly<Record<string, string>>;

/** What a checkpoint file of a broker said from a time on. */
export interface CheckpointVersion {
  readonly ms: number;
  readonly broker: number;
  readonly file: string;
  readonly text: string;
}

/** How often a broker writes them: when in such an interval it does was chance in the recording. */
const INTERVAL_MS: Readonly<Record<string, number>> = { 'replication-offset-checkpoint': 5000 };
export const LONGEST_INTERVAL_MS = 60_000;

/** Whether the recorded brokers deleted segments of a partition for their age, which hung on when they looked. */
export function hasAgedOut(timeline: Timeline, partition: string): boolean {
  return timeline.lines.some(
    (line) =>
      line.event === 'dir' &&
      line.fields['partition'] === partition &&
      JSON.stringify(line.fields['files']).includes('.deleted"'),
  );
}

/** The files of a partition's folder beside the recorded ones; null when they agree. A snapshot tells of idempotent producers what ours are not yet. */
export function folderProblem(recorded: Files, found: Files, producers: 'plain' | 'idempotent'): string | null {
  const comparable = (files: Files): Files =>
    Object.fromEntries(
      Object.entries(files).map(([name, text]) => [
        name,
        name.endsWith('.snapshot') && producers === 'idempotent' ? 'there' : text.replace(/(topic_id: ).*$/s, '$1*'),
      ]),
    );
  return firstDifference([['files', comparable(recorded), comparable(found)]]);
}

/**
 * A checkpoint as it was read once, beside all that ours said about that time: it must name the partitions that one of them names, and of each
 * an offset that ours had come to by then. A broker that died may have written its last one a while before.
 */
export function checkpointProblem(line: TimelineLine, versions: readonly CheckpointVersion[]): string | null {
  const file = textOf(line, 'file');
  const intervalMs = INTERVAL_MS[file] ?? LONGEST_INTERVAL_MS;
  const ours = versions.filter(
    (version) =>
      version.file === file && version.broker === numberOf(line, 'broker') && version.ms <= line.ms + intervalMs,
  );
  if (ours.length === 0) return `${file} is not there`;
  const recorded = offsetsOf(line.fields['entries'] as readonly string[]);
  const said = ours.map(({ text }) => offsetsOf(text.split('\n').slice(2, -1)));
  const around = said.filter((_, i) => (ours[i + 1]?.ms ?? Infinity) >= line.ms - intervalMs);
  const namesSame = around.some((offsets) => [...offsets.keys()].join() === [...recorded.keys()].join());
  const cameThere = [...recorded].every(([partition, offset]) => {
    const all = said.flatMap((offsets) => offsets.get(partition) ?? []);
    return offset >= Math.min(...all) && offset <= Math.max(...all);
  });
  if (namesSame && cameThere) return null;
  const textOfOffsets = (offsets: ReadonlyMap<string, number>): string =>
    [...offsets].map((entry) => entry.join(' ')).join(', ') || 'no entries';
  return `${file}: expected ${textOfOffsets(recorded)}, got ${around.map(textOfOffsets).join('; then ')}`;
}

/** `orders 0 12` as partition to offset, in order of partitions: Kafka's order is that of a hash map. */
function offsetsOf(entries: readonly string[]): ReadonlyMap<string, number> {
  return new Map(
    entries
      .map(
        (entry) => [entry.slice(0, entry.lastIndexOf(' ')), Number(entry.slice(entry.lastIndexOf(' ') + 1))] as const,
      )
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  );
}
