import { resolveLogDirs } from '../../../engine/broker/contract/log-dirs.ts';
import { required } from '../../../engine/kernel/assert.ts';
import { namesInFolder } from '../../../engine/kernel/files.ts';
import { mapGet } from '../../../engine/kernel/persistent-map.ts';
import { US_PER_MS, type InstantUs } from '../../../engine/kernel/units.ts';
import { batchAt, indexOfPosition } from '../../../engine/log/batch-list.ts';
import { floorSegmentIndex, segmentAt, type LogState } from '../../../engine/log/log-state.ts';
import { retentionTimestampMs } from '../../../engine/log/segment.ts';
import { fileStatus } from '../../../engine/machine/disk-view.ts';
import { brokerOfProgram } from '../../../engine/machine/process-kinds.ts';
import { PAGE_BYTES, pageCount } from '../../../engine/machine/page-ranges.ts';
import type { Runner } from '../../../engine/machine/runner.ts';
import type { World } from '../../../engine/world/world-state.ts';
import { instantOfDate } from '../../clock.ts';
import { brokerRunner, logSource } from '../../focus/replica-log.ts';
import type { StoryBuilder } from '../story-builder.ts';
import { DISK_EFFECT_US } from '../story-view.ts';
import type { OffsetRange } from '../../view.ts';
import { DiskChangeLog } from './change-log.ts';
import { CHECKPOINT_KINDS, checkpointOf } from '../../disk/checkpoints.ts';
import { openBatch } from '../../disk/opened-batch.ts';
import { recentChanges, type RecentChanges } from './recent-changes.ts';
import type { SegmentRemoval } from '../../disk/removed-batches.ts';
import {
  TILES_PER_COLUMN,
  type DiskWatch,
  type ReplicaDiskView,
  type SegmentView,
} from '../../disk/replica-disk-view.ts';
import { batchesIn, segmentFiles, type SegmentFile } from '../../disk/segment-files.ts';
import { segmentWindow, spansOf, type SegmentWindow } from '../../disk/segment-window.ts';
import { lostTiles, tilesOf, type TileContext } from '../../disk/tiles.ts';
import { writeBackOf } from '../../disk/write-back-time.ts';

const CHANGE_LOGS = new WeakMap<StoryBuilder, DiskChangeLog>();

/** What the view of one frame is made from. */
interface Scene extends RecentChanges {
  readonly world: World;
  readonly runner: Runner;
  /** The log in the broker's memory, which only supplies its configs and offsets. */
  readonly log: LogState | null;
  readonly files: readonly SegmentFile[];
  /** The offset of the followed record's latest append, whose batch stays in view. */
  readonly followed: number | undefined;
}

/** A segment of the log, or one that has just left it. */
interface Column {
  readonly baseOffset: number;
  readonly file: SegmentFile;
  readonly removal: SegmentRemoval | undefined;
}

/** Returns a replica's files at the world's time, up to which `story` must have read. */
export function projectDisk(world: World, watch: DiskWatch, story: StoryBuilder): ReplicaDiskView {
  const { brokerId, columnCount } = watch;
  const key = story.log.watch.focus;
  const runner = brokerRunner(world, brokerId);
  const source = runner && logSource(runner, key);
  const log = source !== undefined && 'logEndOffset' in source ? source : null;
  const folder = runner === undefined ? null : (log?.dir ?? folderOf(runner, key));
  if (runner === undefined || folder === null) return { key, brokerId, columnCount, ...NO_REPLICA };
  const { disk, process } = runner.state;
  const changeLog = changeLogOf(story, runner, folder);
  const files = segmentFiles(disk, folder);
  const offSinceUs = process.status === 'off' ? process.statusSinceUs : null;
  const followed = story.record?.partition === key ? story.record.offsets.at(-1) : undefined;
  const scene: Scene = { world, runner, log, files, followed, ...recentChanges(changeLog, world.nowUs, offSinceUs) };
  return {
    key,
    brokerId,
    columnCount,
    folder,
    segmentCount: files.length,
    ...segmentsOf(scene, watch),
    config: log && { segmentBytes: log.config.segmentBytes, isCompacted: log.config.compact },
    dirty: dirtyOffsets(files),
    ...pageCacheOf(runner),
    checkpoints: CHECKPOINT_KINDS.map((kind) => ({
      ...checkpointOf(disk.cache, folder, kind),
      isRewritten: offSinceUs === null && world.nowUs < (changeLog.rewrittenUs.get(kind) ?? -Infinity) + DISK_EFFECT_US,
    })),
    changes: scene.changes,
    opened: watch.opened === null ? null : openBatch(files, watch.opened, world.codecs),
  };
}

const NO_REPLICA = {
  folder: null,
  segmentCount: 0,
  segments: [],
  hiddenAfter: null,
  config: null,
  dirty: null,
  checkpoints: [],
  changes: {},
  opened: null,
} as const;

function pageCacheOf({ environment, state }: Runner): Pick<ReplicaDiskView, 'pageCache'> {
  const limitBytes = environment.spec.profile.hardware?.pageCacheBytes;
  if (limitBytes === undefined) return {};
  const { cachedRanges, counters } = state.disk;
  // Replacing a checkpoint file frees its pages for a moment.
  const isFull = counters.evictedBytes > 0 && pageCount(cachedRanges) * PAGE_BYTES >= 0.9 * limitBytes;
  return { pageCache: { limitBytes, isFull } };
}

function folderOf({ environment, state }: Runner, key: string): string | null {
  const program = required(brokerOfProgram(environment.spec.process), 'a broker');
  const folders = resolveLogDirs(program.configs).map(({ prefix }) => prefix + key);
  return folders.find((folder) => namesInFolder(state.disk.cache, folder).length > 0) ?? null;
}

function changeLogOf(story: StoryBuilder, { environment }: Runner, folder: string): DiskChangeLog {
  const known = CHANGE_LOGS.get(story);
  const changeLog = known?.folder === folder ? known : new DiskChangeLog(story, environment.spec.host, folder);
  CHANGE_LOGS.set(story, changeLog);
  changeLog.readOn();
  return changeLog;
}

function dirtyOffsets(files: readonly SegmentFile[]): OffsetRange | null {
  const ranges = files.flatMap((file) => {
    const { disk, path, image } = file;
    const durableBytes =
      mapGet(disk.dirtySinceUs, path) === undefined ? Infinity : fileStatus(disk, path)?.onDeviceUpTo;
    if (durableBytes === undefined || durableBytes >= image.dataEnd) return [];
    const { batches } = batchesIn(file);
    if (batches.length === 0) return [];
    const first = batchAt(batches, Math.max(0, indexOfPosition(batches, durableBytes + 1) - 1));
    return [{ from: first.baseOffset, end: batchAt(batches, batches.length - 1).lastOffset + 1 }];
  });
  const [first, last] = [ranges[0], ranges.at(-1)];
  return first === undefined || last === undefined ? null : { from: first.from, end: last.end };
}

function segmentsOf(scene: Scene, watch: DiskWatch): Pick<ReplicaDiskView, 'segments' | 'hiddenAfter'> {
  const { world, log, changes } = scene;
  const { lookup, load, restore } = changes;
  const { shown, hiddenAfter } = windowOf(scene, watch);
  const spans = spansOf(
    shown.map(({ segment }) => batchCountOf(segment)),
    watch.columnCount,
    TILES_PER_COLUMN,
  );
  const context: TileContext = {
    codecs: world.codecs,
    singledOut: [watch.opened, lookup?.offset, scene.followed].flatMap((offset) => offset ?? []),
    boundaries: [restore?.highWatermark, log?.highWatermark, log?.logStartOffset].flatMap((offset) => offset ?? []),
    lookup,
    loading: load !== undefined && world.nowUs <= load.doneUs ? load.ranges : [],
  };
  const segments = shown.map(({ segment, hiddenBefore }, i) => ({
    ...segmentOf(scene, segment, (spans[i] ?? 1) * TILES_PER_COLUMN, context),
    hiddenBefore,
    span: spans[i] ?? 1,
  }));
  return { segments, hiddenAfter };
}

/** Returns the log's segments, with those that have just left it in their former places. */
/** A segment that has just been removed is drawn if there is room, but is never counted. */
function windowOf(scene: Scene, watch: DiskWatch): SegmentWindow<Column> {
  const columns = columnsOf(scene);
  const wanted = wantedOffsets(scene, watch);
  const drawn = segmentWindow(columns, wanted, watch.columnCount).shown.map(({ segment }) => segment);
  const files = new Set(scene.files);
  const kept = columns.filter((column) => files.has(column.file) || drawn.includes(column));
  return segmentWindow(kept, wanted, watch.columnCount);
}

function columnsOf({ files, removals, changes }: Scene): readonly Column[] {
  const struck = changes.removal?.isStruck === true ? removals : [];
  const removalOf = (path: string): SegmentRemoval | undefined => struck.find(({ file }) => file.path === path);
  const paths = new Set(files.map(({ path }) => path));
  const gone = struck.flatMap(({ file }) => (paths.has(file.path) ? [] : [file]));
  return [...files, ...gone]
    .map((file) => ({ baseOffset: file.baseOffset, file, removal: removalOf(file.path) }))
    .map((column) =>
      // A new segment can have the name of one that was just removed.
      column.removal?.fate === 'removed' && paths.has(column.file.path) ? { ...column, removal: undefined } : column,
    )
    .sort((a, b) => a.baseOffset - b.baseOffset);
}

/** Returns offsets in the segments that matter now, the most important first. */
function wantedOffsets({ changes, removals, files, runner, followed }: Scene, watch: DiskWatch): readonly number[] {
  const { lookup, removal, recovery, restore, load } = changes;
  const changed = removals.filter(({ offsets }) => offsets !== null).map(({ file }) => file.baseOffset);
  const { faults } = runner.state.disk;
  const baseOf = (isIt: (path: string) => boolean): number | undefined =>
    files.find(({ path }) => isIt(path))?.baseOffset;
  return [
    watch.opened,
    watch.around,
    lookup?.baseOffset,
    ...(removal?.cause === 'compaction' ? changed.slice(-2) : removal?.isStruck === true ? changed.slice(0, 1) : []),
    // The segment after those that retention removed is where the log now starts.
    removal?.isStruck === true && removal.cause !== 'compaction' ? removal.offsets?.end : null,
    restore?.highWatermark,
    recovery?.segments[0],
    load && baseOf((path) => path === load.ranges[0]?.path),
    faults && baseOf((path) => mapGet(faults.rot, path) !== undefined),
    followed,
  ].flatMap((offset) => offset ?? []);
}

function batchCountOf({ file, removal }: Column): number {
  const formerCount = removal === undefined ? 0 : batchesIn(removal.file).batches.length;
  return Math.max(batchesIn(file).batches.length, formerCount);
}

function segmentOf(
  scene: Scene,
  { file, removal }: Column,
  room: number,
  context: TileContext,
): Omit<SegmentView, 'hiddenBefore' | 'span'> {
  const { baseOffset, path } = file;
  if (removal !== undefined && removal.fate !== 'cut') {
    const former = {
      state: removal.fate,
      sizeBytes: removal.file.image.dataEnd,
      tiles: lostTiles(removal, room, context),
    };
    return { baseOffset, path, ...former, dirtyBytes: 0, writeBack: null, expiresUs: null, compactedFromBytes: null };
  }
  const status = required(fileStatus(file.disk, path), 'the file of a segment');
  return {
    baseOffset,
    path,
    state: file === scene.files.at(-1) ? 'active' : 'closed',
    sizeBytes: status.dataEnd,
    tiles: tilesOf(file, removal, room, context),
    dirtyBytes: status.dataEnd - status.onDeviceUpTo,
    writeBack: writeBackOf(scene.runner, status),
    expiresUs: expiryOf(scene, file),
    compactedFromBytes: formerBytesOf(scene, file),
  };
}

function expiryOf({ log, world }: Scene, { baseOffset }: SegmentFile): InstantUs | null {
  if (log === null || !log.config.delete || log.config.retentionMs < 0) return null;
  const segment = segmentAt(log, floorSegmentIndex(log, baseOffset));
  if (segment?.baseOffset !== baseOffset || segment.sizeBytes === 0) return null;
  return instantOfDate(world, retentionTimestampMs(segment)) + log.config.retentionMs * US_PER_MS;
}

function formerBytesOf({ removals, files }: Scene, file: SegmentFile): number | null {
  const end = files[files.indexOf(file) + 1]?.baseOffset ?? Infinity;
  const sizes = removals.flatMap(({ fate, file: { baseOffset, image } }) =>
    fate === 'replaced' && file.baseOffset <= baseOffset && baseOffset < end ? [image.dataEnd] : [],
  );
  const formerBytes = sizes.reduce((sum, size) => sum + size, 0);
  return formerBytes > file.image.dataEnd ? formerBytes : null;
}
