import { firstDifference } from '../checker.ts';
import { numberField, stringField, type Timeline, type TimelineLine } from './timeline.ts';

/** Maps file names to the text of small files, or to a size such as `140 bytes`. */
export type Files = Readonly<Record<string, string>>;

/** The contents of a broker's checkpoint file from a given time on. */
export interface CheckpointVersion {
  readonly ms: number;
  readonly broker: number;
  readonly file: string;
  readonly text: string;
}

/** The checkpoint intervals. Their phase in the recording was arbitrary. */
const INTERVAL_MS: Readonly<Record<string, number>> = { 'replication-offset-checkpoint': 5000 };
export const MAX_INTERVAL_MS = 60_000;

/** Returns whether retention deleted a partition's segments in the recording, which depended on when the check ran. */
export function hasAgedOut(timeline: Timeline, partition: string): boolean {
  return timeline.lines.some(
    (line) =>
      line.event === 'dir' &&
      line.fields['partition'] === partition &&
      JSON.stringify(line.fields['files']).includes('.deleted"'),
  );
}

/**
 * Compares a partition directory with the recorded one and returns null if they match. For idempotent producers, a
 * snapshot only has to exist.
 */
export function compareFolderFiles(recorded: Files, found: Files, producers: 'plain' | 'idempotent'): string | null {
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
 * Compares a recorded checkpoint with our versions up to about that time. It must list the same partitions as one of
 * them, with offsets that ours had reached. A dead broker's last checkpoint may be older.
 */
export function compareCheckpoint(line: TimelineLine, versions: readonly CheckpointVersion[]): string | null {
  const file = stringField(line, 'file');
  const intervalMs = INTERVAL_MS[file] ?? MAX_INTERVAL_MS;
  const ours = versions.filter(
    (version) =>
      version.file === file && version.broker === numberField(line, 'broker') && version.ms <= line.ms + intervalMs,
  );
  if (ours.length === 0) return `${file} is missing`;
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

/** Parses entries such as `orders 0 12` and sorts them by partition, because Kafka writes them in hash order. */
function offsetsOf(entries: readonly string[]): ReadonlyMap<string, number> {
  return new Map(
    entries
      .map(
        (entry) => [entry.slice(0, entry.lastIndexOf(' ')), Number(entry.slice(entry.lastIndexOf(' ') + 1))] as const,
      )
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  );
}
