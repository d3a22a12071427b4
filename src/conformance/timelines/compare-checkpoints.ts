import type { Replay } from './replay.ts';
import { type FileImage, readFile } from '../../engine/kernel/files.ts';
import { type TimelineLine, numberField, stringField, listField } from './timeline.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { utf8Decode, EMPTY_BYTES } from '../../engine/kernel/bytes.ts';
import { REPLICATION_OFFSET_CHECKPOINT } from '../../engine/log/file-names.ts';
import { compareStrings } from '../../engine/kernel/order.ts';

/** The contents of a broker's checkpoint file from a given time on. */
interface Version {
  readonly ms: number;
  readonly image: FileImage | undefined;
  readonly offsets: ReadonlyMap<string, number>;
}

/** The intervals at which Kafka writes its checkpoints. Their phase in the recording is chance. */
const HIGH_WATERMARK_INTERVAL_MS = 5000;
const OTHER_INTERVAL_MS = 60_000;

/** Follows the checkpoint files that a timeline shows, and compares them at the end. */
export class CheckpointWatcher {
  private readonly replay: Replay;
  private readonly files = new Map<
    string,
    { readonly host: string; readonly file: string; readonly versions: Version[] }
  >();
  private readonly playedMs = new Map<TimelineLine, number>();

  constructor(replay: Replay) {
    this.replay = replay;
    for (const line of replay.timeline.filter(({ event }) => event === 'checkpoint'))
      this.files.set(keyOf(line), {
        host: brokerHost(numberField(line, 'broker')),
        file: stringField(line, 'file'),
        versions: [],
      });
    this.poll();
    replay.cluster.addObserver({ advanced: () => this.poll() });
  }

  private poll(): void {
    const { cluster } = this.replay;
    for (const { host, file, versions } of this.files.values()) {
      const disk = cluster.diskOf(host);
      const image = mapGet(disk, file);
      if (image === undefined || versions.at(-1)?.image === image) continue;
      const entries = utf8Decode(readFile(disk, file) ?? EMPTY_BYTES)
        .split('\n')
        .slice(2, -1);
      versions.push({ ms: cluster.nowMs, image, offsets: offsetsOf(entries) });
    }
  }

  note(line: TimelineLine): void {
    this.playedMs.set(line, this.replay.cluster.nowMs);
  }

  /** Runs on until our brokers have written their checkpoints once more, and compares the noted lines. */
  finish(): void {
    const { cluster } = this.replay;
    for (const [line, ms] of this.playedMs) {
      const file = stringField(line, 'file');
      const intervalMs = file === REPLICATION_OFFSET_CHECKPOINT ? HIGH_WATERMARK_INTERVAL_MS : OTHER_INTERVAL_MS;
      const recorded = offsetsOf(listField(line, 'entries').map(String));
      const versions = this.files.get(keyOf(line))?.versions ?? [];
      let count = 0;
      const agreed = cluster.runUntil(ms + intervalMs - cluster.nowMs, () => {
        if (count === versions.length) return false;
        count = versions.length;
        return agrees(
          recorded,
          versions.filter((version) => version.ms <= ms + intervalMs),
          ms - intervalMs,
        );
      });
      const shown = [...new Set(versions.map(({ offsets }) => textOf(offsets)))].join('; then ') || 'no file';
      this.replay.check(line, agreed ? null : `${file}: expected ${textOf(recorded)}, got ${shown}`);
    }
  }
}

/**
 * Returns whether one of our versions since `fromMs` lists the recorded partitions, and whether our offsets passed
 * through the recorded ones. A stopped broker's last checkpoint may be older.
 */
function agrees(recorded: ReadonlyMap<string, number>, versions: readonly Version[], fromMs: number): boolean {
  const recent = versions.filter((_, i) => (versions[i + 1]?.ms ?? Infinity) >= fromMs);
  return (
    recent.some(({ offsets }) => [...offsets.keys()].join() === [...recorded.keys()].join()) &&
    [...recorded].every(([partition, offset]) => {
      const all = versions.map(({ offsets }) => offsets.get(partition) ?? 0);
      return offset >= Math.min(...all) && offset <= Math.max(...all);
    })
  );
}

function keyOf(line: TimelineLine): string {
  return `${numberField(line, 'broker')}/${stringField(line, 'file')}`;
}

function textOf(offsets: ReadonlyMap<string, number>): string {
  return [...offsets].map((entry) => entry.join(' ')).join(', ') || 'no entries';
}

/** Parses entries such as `orders 0 12` and sorts them by partition, because Kafka writes them in hash order. */
function offsetsOf(entries: readonly string[]): ReadonlyMap<string, number> {
  return new Map(
    entries
      .map(
        (entry) => [entry.slice(0, entry.lastIndexOf(' ')), Number(entry.slice(entry.lastIndexOf(' ') + 1))] as const,
      )
      .sort(([a], [b]) => compareStrings(a, b)),
  );
}
