import type { Replay } from './replay.ts';
import { recordTexts, fetchRecords } from './reads.ts';
import { type TimelineLine, stringField, numberField, objectField, type Timeline } from './timeline.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { listPaths, type FileTree, readFile } from '../../engine/kernel/files.ts';
import { firstDifference } from '../checker.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { utf8Decode, EMPTY_BYTES } from '../../engine/kernel/bytes.ts';
import { batchBytesAt } from '../../engine/log/recovery.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';

/** Compares a `dir` line: the files of a partition's directory and, if they were recorded, the records in its logs. */
export function compareDirectory(replay: Replay, line: TimelineLine): void {
  const partition = stringField(line, 'partition');
  const prefix = `${partition}/`;
  const disk = replay.cluster.diskOf(brokerHost(numberField(line, 'broker')));
  const paths = listPaths(disk, prefix);
  if (line.fields['files'] === null) return replay.check(line, firstDifference([['files', [], paths]]));
  const recorded = objectField(line, 'files');
  if (hasAgedOut(replay.timeline, line))
    return replay.skip(line, "Kafka's retention deleted records, because the recorder gave them old timestamps");
  const found = new Map(paths.map((path) => [path.slice(prefix.length), contentOf(disk, path)]));
  const records = storedRecords(disk, partition);
  replay.check(
    line,
    firstDifference([
      ['records', line.fields['records'] ?? records, records],
      ...[...new Set([...Object.keys(recorded), ...found.keys()])].map(
        (name) => [name, recorded[name], found.get(name)] as const,
      ),
    ]),
  );
}

/** Returns whether retention had deleted segments of the partition, and this replica's log start had moved too. */
function hasAgedOut(timeline: Timeline, dir: TimelineLine): boolean {
  const hasDeleted = (line: TimelineLine): boolean => JSON.stringify(line.fields['files']).includes('.log.deleted"');
  const firstEpoch = String(objectField(dir, 'files')['leader-epoch-checkpoint']).split('\n')[2] ?? '';
  return (
    hasDeleted(dir) ||
    (!firstEpoch.endsWith(' 0') &&
      timeline.some(
        (line) => line.event === 'dir' && line.fields['partition'] === dir.fields['partition'] && hasDeleted(line),
      ))
  );
}

/** Returns a file as the recorder lists it: the text of a checkpoint or metadata file, and the size of any other. */
function contentOf(disk: FileTree, path: string): string {
  if (!path.endsWith('-checkpoint') && !path.endsWith('partition.metadata'))
    return `${mapGet(disk, path)?.sizeBytes ?? 0} bytes`;
  return utf8Decode(readFile(disk, path) ?? EMPTY_BYTES).replace(/(topic_id: ).*$/s, '$1*');
}

export function batchesOf(bytes: Uint8Array): readonly Uint8Array[] {
  const batches: Uint8Array[] = [];
  let position = 0;
  for (let batch = batchBytesAt(bytes, 0); batch !== null; batch = batchBytesAt(bytes, position)) {
    batches.push(batch);
    position += batch.length;
  }
  return batches;
}

/** Checks that the in-sync replicas of each partition hold the records that its leader serves. */
export function compareReplicas(replay: Replay): void {
  const { cluster } = replay;
  for (const partition of clusterImage(cluster.world).partitions) {
    const { key, leader, isr } = partition;
    if (leader === null || leader < 0 || !cluster.isRunning(brokerHost(leader))) continue;
    const { records } = fetchRecords(cluster, leader, partition);
    const stored = (brokerId: number): readonly string[] =>
      storedRecords(cluster.diskOf(brokerHost(brokerId)), key).slice(0, records.length);
    replay.check(`${key} at the end`, firstDifference(isr.map((id) => [`broker ${id}`, records, stored(id)])));
  }
}

function storedRecords(disk: FileTree, partition: string): readonly string[] {
  const logs = listPaths(disk, `${partition}/`).filter((path) => path.endsWith('.log'));
  return logs.flatMap((path) => batchesOf(readFile(disk, path) ?? EMPTY_BYTES).flatMap(recordTexts));
}

/** Checks that a leader asks to add a replica to the ISR only once that replica stores every committed record. */
export function watchIsrExpansions(replay: Replay): void {
  const { cluster } = replay;
  const highWatermarks = new Map<string, number>();
  cluster.addObserver({
    trace: ({ event }) => {
      if (event.type !== 'HighWatermarkAdvanced' && event.type !== 'IsrChangeRequested') return;
      const partition = `${event.topic}-${event.partition}`;
      const key = `${partition} ${event.brokerId} ${event.leaderEpoch}`;
      if (event.type === 'HighWatermarkAdvanced') return void highWatermarks.set(key, event.highWatermark);
      const committed = highWatermarks.get(key) ?? 0;
      for (const brokerId of event.change === 'expand' ? event.replicas : []) {
        const endOffset =
          Number.parseInt(storedRecords(cluster.diskOf(brokerHost(brokerId)), partition).at(-1) ?? '-1') + 1;
        if (endOffset < committed)
          replay.check(
            'invariants',
            `broker ${brokerId} joins the ISR of ${partition} at offset ${endOffset}, below the high watermark ${committed}`,
          );
      }
    },
  });
}
