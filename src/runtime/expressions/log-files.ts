import { listPaths, readFile, type FileTree } from '../../engine/kernel/files.ts';
import { arrayToList } from '../../engine/kernel/persistent-array.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { readOffsetCheckpoint } from '../../engine/log/checkpoint-files.ts';
import { INDEX_SUFFIX, LOG_SUFFIX, offsetOfFileName } from '../../engine/log/file-names.ts';
import { decodeOffsetIndex } from '../../engine/log/segment-index.ts';
import { baseOffset, lastOffset } from '../../engine/protocol/record-batch.ts';
import { batchesOfFile } from '../../projection/world-queries.ts';
import type { EvaluationContext } from './evaluation-context.ts';
import type { ExpressionFunction } from './functions.ts';
import type { Value } from './value.ts';

type Argument = Value | undefined;

/** Expression functions for a replica's files, as the broker's process sees them through the page cache. */
export const LOG_FILE_FUNCTIONS = {
  segments: segmentFunction((paths) => paths.length),
  bytes: segmentFunction((paths, files) => paths.reduce((sum, path) => sum + (mapGet(files, path)?.sizeBytes ?? 0), 0)),
  segmentOffsets: segmentFunction((paths) => paths.map(baseOffsetOf)),
  indexOffsets: segmentFunction((paths, files) =>
    paths.flatMap((path) => {
      const bytes = bytesOf(files, path.slice(0, -LOG_SUFFIX.length) + INDEX_SUFFIX);
      return arrayToList(decodeOffsetIndex(bytes, baseOffsetOf(path))).map(({ offset }) => offset);
    }),
  ),
  batchRange: {
    ...segmentFunction((paths, files, offset) => {
      const path = paths.findLast((one) => baseOffsetOf(one) <= Number(offset));
      const batches = path === undefined ? [] : batchesOfFile(bytesOf(files, path));
      const batch = batches.find((one) => baseOffset(one) <= Number(offset) && Number(offset) <= lastOffset(one));
      return batch === undefined ? null : [baseOffset(batch), lastOffset(batch)];
    }),
    min: 3,
    max: 3,
  },
  checkpoint: {
    min: 3,
    max: 3,
    read: (evidence, [key, broker, file]) => {
      const files = filesOf(evidence, broker);
      const read = files === undefined ? null : readOffsetCheckpoint(files, String(file));
      const entries = read?.ok === true ? read.entries : [];
      return entries.find(({ topic, partition }) => `${topic}-${partition}` === key)?.offset ?? null;
    },
  },
  fetchedFrom: { min: 2, max: 2, read: (evidence, [key, offset]) => firstFetchedOffset(evidence, key, offset) },
} satisfies Readonly<Record<string, ExpressionFunction>>;

/** Defines a function of a replica's `.log` files in any log directory. Without such files, its value is unknown. */
function segmentFunction(
  read: (paths: readonly string[], files: FileTree, more: Argument) => Value,
): ExpressionFunction {
  return {
    min: 2,
    max: 2,
    read: (evidence, [key, broker, more]) => {
      const files = filesOf(evidence, broker);
      if (files === undefined || typeof key !== 'string') return null;
      const paths = listPaths(files).filter((path) => path.endsWith(LOG_SUFFIX) && `/${path}`.includes(`/${key}/`));
      return paths.length === 0 ? null : read(paths, files, more);
    },
  };
}

function filesOf({ view, world }: EvaluationContext, broker: Argument): FileTree | undefined {
  const host = view.brokers.find((one) => one.brokerId === broker)?.host;
  return world.runners.find((one) => one.environment.spec.host === host)?.state.disk.cache;
}

function bytesOf(files: FileTree, path: string): Uint8Array {
  return readFile(files, path) ?? new Uint8Array(0);
}

function baseOffsetOf(path: string): number {
  return offsetOfFileName(path.slice(path.lastIndexOf('/') + 1)) ?? 0;
}

/** Returns the first offset in the response to the latest `fetchRecords` command from an offset since the opening. */
function firstFetchedOffset({ world, happened }: EvaluationContext, key: Argument, offset: Argument): number | null {
  const firstOffsets = happened('CommandDone').flatMap(({ event }) => {
    if (event.type !== 'CommandDone' || event.result.kind !== 'fetched') return [];
    const command = world.commands[event.commandId - world.firstCommandId]?.command;
    const isWanted =
      command?.type === 'fetchRecords' && `${command.topic}-${command.partition}` === key && command.offset === offset;
    return isWanted ? [event.result.offsets?.first ?? null] : [];
  });
  return firstOffsets.at(-1) ?? null;
}
