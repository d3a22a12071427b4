import { memo } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { committedOffsetOf } from '../../../projection/committed.ts';
import type { SegmentView, Tile } from '../../../projection/disk/replica-disk-view.ts';
import { brokerById, replicaOn } from '../../../projection/lookup.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';
import { Entrance } from '../motion/Entrance.tsx';
import { KeyShape } from '../shared/KeyShape.tsx';
import { markedRecord } from '../shared/followed-records.ts';
import { useSubject } from '../shared/use-subject.ts';
import type { PlacedTile } from './disk-frame.ts';
import { hasBytes, hasOffset, hasOffsets, isChecked, isInLog, SLIDE_SETTLES, type DiskScene } from './disk-scene.ts';
import { useLookupStep } from './lookup-steps.tsx';
import { useCursor } from './use-cursor.ts';
import '../../theme/followed-batch.css';

/** Draws each batch in the page cache, on the disk or in both. */
export function Batches({ scene }: { readonly scene: DiskScene }) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().disk.tile;
  const all = scene.segments.flatMap(({ segment, tiles }) => tiles.map((placed) => ({ segment, placed })));
  const canOpen = ({ tile }: PlacedTile): boolean => tile.batchCount > 0 && tile.removed !== 'all';
  const openable = all.map(({ placed }) => placed).filter(canOpen);
  const open = (placed: PlacedTile | undefined): void =>
    setUiState(store, { openBatch: placed?.tile.offsets?.from ?? null });
  const cursor = useCursor(
    openable.map(({ tile }) => tile.offsets?.from ?? 0),
    (index) => open(openable[index]),
  );
  return (
    <div className="disk-list" {...(openable.length === 0 ? {} : { 'aria-label': strings.list, ...cursor.list })}>
      {all.map(({ segment, placed }) => {
        const index = openable.indexOf(placed);
        const option = {
          id: cursor.idOf(index),
          role: 'option',
          'aria-selected': index === cursor.index,
          onClick: () => open(placed),
        };
        return (
          <div
            key={placed.id}
            className="disk-batch"
            data-segment={isInLog(segment) ? segment.path : undefined}
            data-offset={placed.tile.offsets?.from}
            {...(index < 0 ? { 'aria-hidden': true } : option)}
          >
            <Copies scene={scene} segment={segment} placed={placed} />
          </div>
        );
      })}
    </div>
  );
}

/** A low tile has one line for its record count, which needs this width unless it is abbreviated. */
const MIN_WIDTH_FOR_COUNT_IN_WORDS = 64;

interface CopiesProps {
  readonly scene: DiskScene;
  readonly segment: SegmentView;
  readonly placed: PlacedTile;
}

function Copies({ scene, segment, placed: { tile, x, width } }: CopiesProps) {
  const strings = usePanelStrings().disk.tile;
  const { frame, disk, host, partition } = scene;
  const { append, write, load, lookup, removal } = disk.changes;
  const isStored = tile.removed !== 'all';
  const isFound =
    useLookupStep(lookup) >= 3 && lookup?.baseOffset === segment.baseOffset && lookup.position === tile.position;
  const isOpen = isStored && disk.opened !== null && hasOffset(tile, disk.opened.offsets.from);
  const tone = useTone(scene, tile);
  const isFollowed = useIsFollowed(scene, tile);
  const subject = useSubject(
    ...(tile.offsets === null ? [] : [{ kind: 'record', key: partition.key, offset: tile.offsets.from } as const]),
  );
  const dirtySubject = useSubject({ kind: 'unflushed', key: partition.key, host });
  const look = `batch-tile ${tone}${isFollowed ? ' followed' : ''}${isFound || isOpen ? ' found' : isChecked(disk, segment, tile) && isStored ? ' checked' : ''}`;
  const isNarrow = width < 46 || frame.tileHeight < 46;
  const count =
    isFollowed && tile.label?.kind === 'records'
      ? strings.batchOf(tile.label.count, isNarrow && width < MIN_WIDTH_FOR_COUNT_IN_WORDS)
      : undefined;
  const face = <Face {...{ tile, count, isNarrow }} showsKey={disk.config?.isCompacted ?? false} />;
  const box = (top: number): React.CSSProperties => ({ left: x, top, width, height: frame.tileHeight });
  const distance = { '--distance': `${frame.diskTileY - frame.cacheTileY}px` };
  // What a power cut lost is drawn where it was missing.
  const isLost = !isStored && removal?.cause === 'powerCut';
  // A segment of which nothing is cached has one note for all of its tiles.
  const isEvicted =
    isStored &&
    tile.cached === 'none' &&
    disk.pageCache !== undefined &&
    segment.tiles.some(({ cached }) => cached !== 'none');
  const isAppended = isStored && append !== undefined && tile.batchCount === 1 && hasOffsets(tile, append);
  const isLoaded = load !== undefined && hasBytes(tile, segment.path, load.ranges);
  const isWritten = write !== undefined && tile.isOnDisk && hasBytes(tile, segment.path, write.ranges);
  return (
    <>
      <span className="sr-only">{strings.describe(tile)}</span>
      {isEvicted ? (
        <div className="batch-tile evicted" style={box(frame.cacheTileY)} aria-hidden="true">
          {strings.notCached}
        </div>
      ) : tile.cached === 'none' || isLost ? null : tile.cached === 'loading' ? (
        <div className="batch-tile hole" style={box(frame.cacheTileY)} data-place="cache" />
      ) : (
        <div
          className={`${look} ${isLoaded ? 'rising' : 'dropping'}${tile.cached === 'some' ? ' partly' : ''}`}
          style={{ ...box(frame.cacheTileY), ...distance }}
          aria-hidden="true"
          data-place="cache"
          data-subject={subject ?? (isStored && !tile.isOnDisk ? dirtySubject : undefined)}
        >
          <Entrance sinceUs={isAppended ? append.atUs : isLoaded ? load.doneUs : null} settles={SLIDE_SETTLES} />
          {tile.cached === 'some' ? strings.partlyCached : face}
        </div>
      )}
      {tile.isOnDisk || isLost ? (
        <div
          className={`${look} sinking`}
          style={{ ...box(frame.diskTileY), ...distance }}
          aria-hidden="true"
          data-place="disk"
          data-subject={subject}
        >
          <Entrance sinceUs={isWritten ? write.atUs : null} settles={SLIDE_SETTLES} />
          {face}
        </div>
      ) : (
        <div className="batch-tile hole" style={box(frame.diskTileY)} data-place="disk" />
      )}
    </>
  );
}

/** Water blue is only for committed records. A tile that has both kinds is plain. */
function useTone({ disk: { brokerId, key } }: DiskScene, tile: Tile): string {
  return usePlayground(({ view, stageStory }) => {
    const replica = replicaOn(brokerById(view, brokerId), key);
    const { offsets, removed, damage } = tile;
    if (removed !== 'none') return removed === 'all' ? 'struck' : 'thinned';
    if (damage !== null || offsets === null) return 'damaged';
    if (replica === undefined || offsets.end <= replica.logStartOffset) return 'plain';
    const record = stageStory?.record;
    const isMine =
      record?.isMine === true && record.partition === key && record.offsets.some((one) => hasOffset(tile, one));
    const committed = committedOffsetOf(replica);
    const tone = offsets.end <= committed ? 'committed' : offsets.from >= committed ? 'dry' : 'plain';
    return isMine && tile.batchCount === 1 && tone === 'committed' && replica.divergedFrom === null ? 'mine' : tone;
  });
}

/** Returns whether a tile is the batch of the followed record. */
function useIsFollowed({ disk: { brokerId, key } }: DiskScene, tile: Tile): boolean {
  const isOneBatch = tile.batchCount === 1 && tile.removed === 'none' && tile.damage === null;
  return usePlayground((state) => {
    const offset = isOneBatch ? markedRecord(state, key, brokerId)?.offset : undefined;
    return offset !== undefined && hasOffset(tile, offset);
  });
}

interface FaceProps {
  readonly tile: Tile;
  /** The record count of the followed batch, as text. */
  readonly count: string | undefined;
  readonly showsKey: boolean;
  readonly isNarrow: boolean;
}

const Face = memo(function Face({ tile, count, showsKey, isNarrow }: FaceProps) {
  const strings = usePanelStrings().disk.tile;
  const { offsets, label, batchCount, removed, sizeBytes } = tile;
  const word = wordOf(tile, { showsKey, isNarrow }, strings);
  const hasShape = showsKey && label?.kind === 'key' && word === label.text;
  return (
    <>
      <span className="batch-offsets">
        {hasShape ? (
          <svg width={12} height={12} viewBox="0 0 12 12">
            <KeyShape name={label.text} />
          </svg>
        ) : null}
        {offsets === null ? (
          `${sizeBytes} B`
        ) : (
          <>
            <span>{offsets.from}</span>
            {offsets.end - offsets.from > 1 ? <span>–{offsets.end - 1}</span> : null}
          </>
        )}
      </span>
      {word === undefined ? null : (
        <span className={batchCount > 1 || removed === 'some' ? 'batch-word wraps' : 'batch-word'}>{word}</span>
      )}
      {count === undefined ? null : <span className="batch-word record-count">{count}</span>}
    </>
  );
});

/** Returns what a tile says below its offsets. */
function wordOf(
  { damage, removed, batchCount, label }: Tile,
  { showsKey, isNarrow }: Pick<FaceProps, 'showsKey' | 'isNarrow'>,
  strings: PanelDictionary['disk']['tile'],
): string | undefined {
  if (damage !== null) return strings[damage];
  if (removed === 'some') return strings.thinned;
  if (batchCount > 1) return strings.batches(batchCount, isNarrow);
  if (label?.kind === 'empty') return strings.empty;
  if (label?.kind === 'records') return undefined;
  return label?.kind === 'marker' || showsKey ? label?.text : undefined;
}
