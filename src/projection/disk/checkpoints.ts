import { contentOfFile, type FileImage, type FileTree } from '../../engine/kernel/files.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';
import {
  LEADER_EPOCH_CHECKPOINT,
  RECOVERY_POINT_CHECKPOINT,
  REPLICATION_OFFSET_CHECKPOINT,
} from '../../engine/log/file-names.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { memoize } from '../memoize.ts';
import type { CheckpointLine, CheckpointView } from './replica-disk-view.ts';

export const CHECKPOINT_KINDS = ['highWatermark', 'recoveryPoint', 'leaderEpoch'] as const;

const MAX_EPOCH_LINES = 3;

type Content = Pick<CheckpointView, 'lines' | 'foldedCount'>;

const NO_CONTENT: Content = { lines: [], foldedCount: 0 };

/** Reads a checkpoint file for the replica in `folder`. The offset checkpoints are in the log directory above it. */
export function checkpointOf(
  files: FileTree,
  folder: string,
  kind: CheckpointView['kind'],
): Omit<CheckpointView, 'isRewritten'> {
  const start = folder.lastIndexOf('/') + 1;
  const path = {
    highWatermark: folder.slice(0, start) + REPLICATION_OFFSET_CHECKPOINT,
    recoveryPoint: folder.slice(0, start) + RECOVERY_POINT_CHECKPOINT,
    leaderEpoch: `${folder}/${LEADER_EPOCH_CHECKPOINT}`,
  }[kind];
  const image = mapGet(files, path);
  return { kind, path, ...(image === undefined ? NO_CONTENT : contentOf(image, kind, folder.slice(start))) };
}

/** Returns the offset that a checkpoint has for the replica, or null if it has no line for it. */
export function checkpointedOffset({ lines }: Content): number | null {
  return lines.find((line) => line.kind === 'offset')?.offset ?? null;
}

/** A file of thousands of partitions is read once for each of its versions. */
const contentOf = memoize((image: FileImage, kind: CheckpointView['kind'], key: string): Content =>
  parse(new TextDecoder().decode(contentOfFile(image)), kind, key),
);

function parse(text: string, kind: CheckpointView['kind'], key: string): Content {
  const [version, count, ...entries] = text.split('\n').filter((line) => line !== '');
  if (version === undefined) return NO_CONTENT;
  const { topic, partition } = parsePartitionName(key);
  const shown =
    kind === 'leaderEpoch'
      ? entries.slice(-MAX_EPOCH_LINES)
      : entries.filter((line) => line.startsWith(`${topic} ${partition} `));
  return {
    lines: [
      { kind: 'version', text: version },
      ...(count === undefined ? [] : [{ kind: 'count', text: count } as const]),
      ...shown.map((line) => entryOf(line, kind)),
    ],
    foldedCount: entries.length - shown.length,
  };
}

function entryOf(text: string, kind: CheckpointView['kind']): CheckpointLine {
  const [, first, offset] = /(?:^| )(\d+) (\d+)$/.exec(text) ?? [];
  if (offset === undefined) return { kind: 'malformed', text };
  return kind === 'leaderEpoch'
    ? { kind: 'epoch', text, epoch: Number(first), offset: Number(offset) }
    : { kind: 'offset', text, offset: Number(offset) };
}
