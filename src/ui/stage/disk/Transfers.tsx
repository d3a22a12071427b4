import type { ByteRange, SegmentView } from '../../../projection/disk/replica-disk-view.ts';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { bottomOf } from '../../layout/geometry.ts';
import { useSubject } from '../shared/use-subject.ts';
import { extentOf, middleOf, type PlacedSegment } from './disk-frame.ts';
import { hasBytes, isChecked, isLost, lossOf, type DiskScene } from './disk-scene.ts';
import { Label } from './Label.tsx';
import { Wire, Wires } from './Wire.tsx';

const RING_RADIUS = 7;

interface PartProps {
  readonly scene: DiskScene;
  readonly placed: PlacedSegment;
}

/** What waits to move between the page cache and the disk, and what has just moved or never will. */
export function Transfers({ scene }: { readonly scene: DiskScene }) {
  return scene.segments.map((placed) => (
    <div key={placed.segment.baseOffset}>
      <DirtyPages scene={scene} placed={placed} />
      <Between scene={scene} placed={placed} />
      <Losses scene={scene} placed={placed} />
    </div>
  ));
}

function DirtyPages({ scene: { frame, disk, partition, host }, placed }: PartProps) {
  const strings = usePanelStrings().disk;
  const subject = useSubject({ kind: 'unflushed', key: partition.key, host });
  const { dirtyBytes, baseOffset } = placed.segment;
  const extent = extentOf(placed.tiles.filter(({ tile }) => !tile.isOnDisk && tile.removed === 'none'));
  if (extent === null || dirtyBytes === 0) return null;
  const y = frame.cacheTileY + frame.tileHeight + 4;
  return (
    <>
      <i className="dirty-pages" style={{ left: extent.x, top: y, width: extent.width }} data-subject={subject} />
      {disk.changes.lookup?.baseOffset === baseOffset ? null : (
        <Label within={placed} x={middleOf(extent)} y={y + 11} tone="dirty">
          {strings.dirty(dirtyBytes)}
        </Label>
      )}
    </>
  );
}

/** The gap between the bands has room for one thing in each segment. */
function Between({ scene: { frame, disk }, placed }: PartProps) {
  const strings = usePanelStrings().disk.transfers;
  const { segment, tiles } = placed;
  const { load, write, recovery } = disk.changes;
  const tilesIn = (ranges: readonly ByteRange[] = []): typeof tiles =>
    tiles.filter(({ tile }) => tile.isOnDisk && !isLost(tile) && hasBytes(tile, segment.path, ranges));
  const [loaded, written] = [tilesIn(load?.ranges), tilesIn(write?.ranges)];
  const isRecovered = recovery?.segments.includes(segment.baseOffset) === true && tiles.length > 0;
  const [top, bottom] = [bottomOf(frame.cache) - 4, frame.diskTileY - 2];
  const y = (bottomOf(frame.cache) + frame.disk.y) / 2 - 9;
  const isUp = loaded.length > 0;
  const moved = isUp ? loaded : written;
  const text = isUp
    ? strings[isRecovered ? 'readAndChecked' : 'read']
    : write !== undefined && moved.length > 0
      ? strings[write.by]
      : isRecovered
        ? strings.checked
        : null;
  const extent = extentOf(moved) ?? extentOf(tiles.filter(({ tile }) => isChecked(disk, segment, tile))) ?? placed;
  const tone = isUp || moved.length === 0 ? 'fetch' : 'dirty';
  if (text === null) {
    const dirty = extentOf(tiles.filter(({ tile }) => !tile.isOnDisk && tile.removed === 'none'));
    return segment.writeBack === null || dirty === null ? null : (
      <Label within={placed} x={middleOf(dirty)} y={y} tone="dirty">
        <Countdown writeBack={segment.writeBack} mayComeSooner={disk.pageCache !== undefined} />
      </Label>
    );
  }
  return (
    <>
      <Wires>
        {moved.map((one) => {
          const x = middleOf(one);
          return (
            <Wire
              key={one.id}
              tone={tone}
              points={
                isUp
                  ? [
                      [x, bottom],
                      [x, top - 6],
                    ]
                  : [
                      [x, top],
                      [x, bottom],
                    ]
              }
            />
          );
        })}
      </Wires>
      <Label within={placed} x={middleOf(extent)} y={y} tone={`${tone} backed`}>
        {text}
      </Label>
    </>
  );
}

function Countdown({
  writeBack: { sinceUs, dueUs, isWriting },
  mayComeSooner,
}: {
  readonly writeBack: NonNullable<SegmentView['writeBack']>;
  /** A small page cache starts write-back as soon as a tenth of it is dirty. */
  readonly mayComeSooner: boolean;
}) {
  const strings = usePanelStrings().disk.transfers;
  const secondsLeft = usePlayground(({ view }) =>
    dueUs === null ? null : Math.max(0, Math.ceil((dueUs - view.nowUs) / 1_000_000)),
  );
  if (dueUs === null || secondsLeft === null) return isWriting ? strings.writing : strings.stuck;
  const share = Math.min(1, (secondsLeft * 1_000_000) / (dueUs - sinceUs));
  return (
    <>
      <svg className="write-back-ring" width={18} height={18} aria-hidden="true">
        <circle cx={9} cy={9} r={RING_RADIUS} />
        <circle
          cx={9}
          cy={9}
          r={RING_RADIUS}
          strokeDasharray={`${share * 2 * Math.PI * RING_RADIUS} 100`}
          transform="rotate(-90 9 9)"
        />
      </svg>
      <span role="timer">{strings[mayComeSooner ? 'atLatest' : 'countdown'](secondsLeft)}</span>
    </>
  );
}

/** Says why the batches at the end of a segment are struck out. */
function Losses({ scene: { frame, disk }, placed }: PartProps) {
  const strings = usePanelStrings().disk.losses;
  const cause = lossOf(disk, placed.segment);
  const extent = extentOf(placed.tiles.filter(({ tile }) => isLost(tile)));
  if (extent === null || cause === null) return null;
  return (
    <Label within={placed} x={middleOf(extent)} y={frame.diskTileY + frame.tileHeight + 3} tone="bad">
      {strings[cause]}
    </Label>
  );
}
