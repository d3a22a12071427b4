import { useShallow } from 'zustand/react/shallow';
import { brokerByHost } from '../../../app/store/selectors.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { replicaOn } from '../../../projection/lookup.ts';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSubject } from '../shared/use-subject.ts';
import { middleOf, type PlacedTile } from './disk-frame.ts';
import { boundaryX, type DiskScene } from './disk-scene.ts';
import { Label } from './Label.tsx';
import { Wire, Wires } from './Wire.tsx';

/** Labels that are closer than this could overlap. */
const LABEL_ROOM = 330;

/** The offsets that divide the log, and why the cleaner removed a record. */
export function LogMarks({ scene }: { readonly scene: DiskScene }) {
  const strings = usePanelStrings().disk.marks;
  const { frame, disk, partition, host, segments } = scene;
  const { restore, removal } = disk.changes;
  const { highWatermark, logStartOffset, isLeader } = usePlayground(
    useShallow(({ view }) => {
      const broker = brokerByHost(view, host);
      const replica = broker === null || isDown(broker) ? null : replicaOn(broker, partition.key);
      // A broker has no high watermark until it has a role.
      return {
        highWatermark: replica?.role === 'none' ? undefined : replica?.highWatermark,
        logStartOffset: replica?.logStartOffset,
        isLeader: replica?.role === 'leader',
      };
    }),
  );
  const subject = useSubject(
    { kind: 'ownHighWatermark', key: partition.key, host },
    { kind: 'highWatermark', key: partition.key },
  );
  const isRetention =
    removal !== undefined && (removal.cause.startsWith('retention') || removal.cause === 'logStartOffset');
  const showsStart =
    logStartOffset !== undefined && (isRetention || logStartOffset > (disk.segments[0]?.baseOffset ?? Infinity));
  const marks = [
    restore && { offset: restore.highWatermark, text: strings.restored(restore.highWatermark), tone: 'restored' },
    showsStart ? { offset: logStartOffset, text: strings.logStart(logStartOffset), tone: 'start' } : undefined,
    highWatermark === undefined
      ? undefined
      : {
          offset: highWatermark,
          text: strings[isLeader ? 'highWatermark' : 'ownHighWatermark'](highWatermark),
          tone: 'watermark',
        },
  ].flatMap((mark) => {
    const x = mark === undefined ? null : boundaryX(segments, mark.offset);
    return mark === undefined || x === null ? [] : [{ ...mark, x }];
  });
  const top = frame.cacheTileY - 17;
  return (
    <>
      {marks.map(({ x, text, tone }, i) => {
        const isCrowded = marks.slice(0, i).some((other) => Math.abs(other.x - x) < LABEL_ROOM);
        const isLeft = tone === 'start' ? x > frame.width - 140 : x - frame.files.x > (tone === 'restored' ? 190 : 160);
        return (
          <p
            key={tone}
            className={`log-mark ${tone} ${isLeft ? 'to-left' : 'to-right'}`}
            style={{ left: x - 1, top, height: frame.tileHeight + 19 }}
          >
            {isCrowded ? null : <span data-subject={tone === 'start' ? undefined : subject}>{text}</span>}
          </p>
        );
      })}
      {removal?.cause === 'compaction' ? <LaterRecord scene={scene} /> : null}
    </>
  );
}

/** Points from the last record that the cleaner removed to the one that it kept for that key. */
function LaterRecord({ scene: { frame, segments } }: { readonly scene: DiskScene }) {
  const strings = usePanelStrings().disk.marks;
  const tiles = segments.filter(({ segment }) => segment.state !== 'active').flatMap((placed) => placed.tiles);
  const keyOf = ({ tile: { label } }: PlacedTile): string | null => (label?.kind === 'key' ? label.text : null);
  const [pair] = tiles.flatMap((from) => {
    const key = from.tile.removed === 'all' ? keyOf(from) : null;
    const to = tiles.find((one) => one.x > from.x && one.tile.removed === 'none' && keyOf(one) === key);
    return key === null || to === undefined ? [] : [{ key, from: middleOf(from), to: middleOf(to) }];
  });
  if (pair === undefined) return null;
  const { key, from, to } = pair;
  const y = frame.cacheTileY + frame.tileHeight + 2;
  const width = Math.max(220, to - from);
  return (
    <>
      <Wires>
        <Wire
          tone="plain"
          points={[
            [from, y],
            [from, y + 20],
            [to, y + 20],
            [to, y],
          ]}
        />
      </Wires>
      <Label within={{ x: (from + to - width) / 2, width }} x={(from + to) / 2} y={y + 11} tone="on-card">
        {strings.laterRecord(key)}
      </Label>
    </>
  );
}
