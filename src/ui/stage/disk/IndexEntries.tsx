import type { IndexEntryView, Lookup, SegmentView } from '../../../projection/disk/replica-disk-view.ts';
import { usePanelStrings } from '../../context/playground-context.tsx';
import { clamp } from '../../layout/geometry.ts';
import { useSubject } from '../shared/use-subject.ts';
import type { PlacedSegment } from './disk-frame.ts';
import { isInLog, lossOf, type DiskScene } from './disk-scene.ts';
import { StepNumber, useLookupStep } from './lookup-steps.tsx';
import { Wire, Wires } from './Wire.tsx';

const LABEL_WIDTH = 88;
const USED_LABEL_WIDTH = 150;

interface Mark {
  /** This is null where a lookup found no entry, and starts at the beginning of the file. */
  readonly entry: IndexEntryView | null;
  readonly segment: SegmentView;
  readonly x: number;
  readonly isUsed: boolean;
  /** The left edge of its label, or null if a neighbour's label has taken the room. */
  readonly left: number | null;
}

/** Draws the entries of each segment's `.index` below the bytes that they point to. */
export function IndexEntries({ scene }: { readonly scene: DiskScene }) {
  const { frame, disk } = scene;
  const strings = usePanelStrings().disk;
  const lookup = useLookupStep(disk.changes.lookup) >= 2 ? disk.changes.lookup : undefined;
  const marks = scene.segments
    .filter(({ segment }) => lossOf(disk, segment) === null)
    .flatMap((placed) => marksOf(placed, lookup?.baseOffset === placed.segment.baseOffset ? lookup : undefined));
  const top = frame.diskTileY + frame.tileHeight + 2;
  const [first] = scene.segments;
  const isEmpty = scene.segments.every(({ segment }) =>
    segment.tiles.every(({ indexEntry, removed }) => indexEntry === null && removed === 'none'),
  );
  if (marks.length === 0 && isEmpty && first !== undefined)
    return (
      <p className="band-note" style={{ left: first.x + 8, width: first.width - 16, top: frame.indexY, height: 30 }}>
        {strings.index.none}
      </p>
    );
  return (
    <>
      <Wires>
        {marks.map(({ x, isUsed }) => (
          <Wire
            key={x}
            tone={isUsed ? 'fetch' : 'quiet'}
            points={[
              [x, frame.indexY],
              [x, top],
            ]}
          />
        ))}
      </Wires>
      {marks.map((mark) => (
        <EntryLabel key={mark.x} scene={scene} mark={mark} />
      ))}
    </>
  );
}

function EntryLabel({ scene, mark }: { readonly scene: DiskScene; readonly mark: Mark }) {
  const { frame, disk, partition, host } = scene;
  const { entry, segment, isUsed, left } = mark;
  const { lookup } = disk.changes;
  const strings = usePanelStrings().disk;
  const subject = useSubject({ kind: 'index', key: partition.key, host, offset: segment.baseOffset });
  return left === null ? null : (
    <p
      className={`index-entry${isUsed ? ' found' : entry?.isOnDisk === false ? ' hole' : ''}`}
      style={{ left, top: frame.indexY, width: isUsed ? USED_LABEL_WIDTH : LABEL_WIDTH }}
      title={entry === null || entry.moreCount === 0 ? undefined : strings.index.more(entry.moreCount)}
      data-subject={subject}
      data-segment={isInLog(segment) ? segment.path : undefined}
    >
      {isUsed ? <StepNumber step={2} /> : null}
      <span>
        <span>
          {isUsed && lookup !== undefined
            ? strings.lookup.entry(entry?.offset ?? null, lookup.offset)
            : strings.index.offset(entry?.offset ?? 0)}
        </span>
        <span>{strings.index.position(entry?.position ?? 0)}</span>
      </span>
    </p>
  );
}

function marksOf({ x, width, tiles, segment }: PlacedSegment, lookup: Lookup | undefined): readonly Mark[] {
  const entries = tiles.flatMap(({ tile: { indexEntry: entry, position, sizeBytes, removed }, ...span }) =>
    entry === null || removed === 'all'
      ? []
      : [
          {
            entry,
            x: span.x + (span.width * (entry.position - position)) / sizeBytes,
            isUsed: entry.position === lookup?.entry?.position,
          },
        ],
  );
  const start = lookup?.entry === null ? [{ entry: null, x: (tiles[0]?.x ?? x) + 5, isUsed: true }] : [];
  const taken: { readonly left: number; readonly right: number }[] = [];
  return [...start, ...entries]
    .sort((a, b) => Number(b.isUsed) - Number(a.isUsed))
    .map((mark) => {
      const size = mark.isUsed ? USED_LABEL_WIDTH : LABEL_WIDTH;
      const left = clamp(mark.x - size / 2, x + 4, x + width - size - 4);
      const isFree = taken.every((other) => left + size < other.left || other.right < left);
      if (isFree) taken.push({ left, right: left + size });
      return { ...mark, segment, left: isFree ? left : null };
    })
    .filter((mark) => mark.left !== null || taken.every(({ left, right }) => mark.x < left || right < mark.x));
}
