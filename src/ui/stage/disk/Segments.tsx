import { showFiles } from '../../../app/store/panels.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { brokerByHost } from '../../../app/store/selectors.ts';
import type { SegmentView } from '../../../projection/disk/replica-disk-view.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { Entrance } from '../motion/Entrance.tsx';
import { useSubject } from '../shared/use-subject.ts';
import type { PlacedHidden, PlacedSegment } from './disk-frame.ts';
import { SLIDE_SETTLES, type DiskScene } from './disk-scene.ts';
import { StepNumber, useLookupStep } from './lookup-steps.tsx';
import { useCursor } from './use-cursor.ts';

const NAME_DIGITS = 20;
/** A segment says when it expires only if that is this near. */
const SHOWN_EXPIRY_S = 3600;

/** The outline and heading of each segment. A name opens its file, and a count shows one of the segments behind it. */
export function Segments({ scene }: { readonly scene: DiskScene }) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().disk.segments;
  const { files } = scene.frame;
  const items = [...scene.segments, ...scene.hidden].sort((a, b) => a.x - b.x);
  const open = (item: PlacedSegment | PlacedHidden | undefined): void => {
    if (item === undefined) return;
    if ('hidden' in item) setUiState(store, { chosenSegment: item.hidden.next, openBatch: null });
    else if (!store.getState().uiState.isBareEmbed) showFiles(store, scene.host, { path: item.segment.path });
  };
  const cursor = useCursor(
    items.map((_, i) => i),
    (index) => open(items[index]),
  );
  if (items.length === 0) return null;
  return (
    <div className="disk-list" aria-label={strings.name} {...cursor.list}>
      {items.map((item, i) => (
        <div
          key={'hidden' in item ? `hidden ${i}` : item.segment.baseOffset}
          id={cursor.idOf(i)}
          role="option"
          aria-selected={i === cursor.index}
          className={'hidden' in item ? 'hidden-segments' : `disk-segment ${item.segment.state}`}
          style={{ left: item.x, top: files.y, width: item.width, height: files.height }}
          onClick={() => open(item)}
        >
          {'hidden' in item ? (
            <span title={strings.hidden(item.hidden.count)}>
              <b aria-hidden="true">+{item.hidden.count}</b>
              <span className="sr-only">{strings.hidden(item.hidden.count)}</span>
            </span>
          ) : (
            <Segment scene={scene} placed={item} />
          )}
        </div>
      ))}
    </div>
  );
}

function Segment({ scene, placed: { segment } }: { readonly scene: DiskScene; readonly placed: PlacedSegment }) {
  const strings = usePanelStrings().disk;
  const { frame, disk, partition, host } = scene;
  const { baseOffset, tiles, state, sizeBytes } = segment;
  const { roll, lookup } = disk.changes;
  const isFound = useLookupStep(lookup) >= 1 && lookup?.baseOffset === baseOffset;
  const isOff = usePlayground(({ view }) => brokerByHost(view, host)?.process === 'off');
  const subject = useSubject({ kind: 'segment', key: partition.key, host, offset: baseOffset });
  const isCold = tiles.length > 0 && tiles.every(({ cached }) => cached === 'none');
  const isCorrupt = tiles.some(({ damage }) => damage === 'corrupt');
  const mayBeEvicted = disk.pageCache !== undefined;
  const note = isOff
    ? strings.cache.empty
    : isCold && state !== 'removed'
      ? strings.cache[isCorrupt || mayBeEvicted ? 'uncached' : 'cold']
      : null;
  const limitBytes = state === 'active' ? disk.config?.segmentBytes : undefined;
  return (
    <>
      <Entrance sinceUs={roll?.baseOffset === baseOffset ? roll.atUs : null} settles={SLIDE_SETTLES} />
      <div className="segment-head" data-subject={subject}>
        <span className={isFound ? 'segment-name found' : 'segment-name'}>
          <span>{'0'.repeat(NAME_DIGITS - String(baseOffset).length)}</span>
          <b>{baseOffset}</b>.log
        </span>
        {isFound ? (
          <p className="lookup-text">
            <StepNumber step={1} />
            {strings.lookup.segment(lookup.offset)}
          </p>
        ) : (
          <SegmentNote scene={scene} segment={segment} limitBytes={limitBytes} />
        )}
        {limitBytes === undefined ? null : (
          <i className="segment-fill" style={{ width: `${Math.min(100, (100 * sizeBytes) / limitBytes)}%` }} />
        )}
      </div>
      {note === null ? null : (
        <p className="band-note" style={{ top: frame.cacheTileY - frame.files.y, height: frame.tileHeight }}>
          {note}
        </p>
      )}
    </>
  );
}

interface NoteProps {
  readonly scene: DiskScene;
  readonly segment: SegmentView;
  readonly limitBytes: number | undefined;
}

function SegmentNote({ scene, segment, limitBytes }: NoteProps) {
  const strings = usePanelStrings().disk.segments;
  const { state, sizeBytes, expiresUs, compactedFromBytes } = segment;
  const secondsLeft = usePlayground(({ view }) => {
    const seconds = expiresUs === null ? Infinity : Math.ceil((expiresUs - view.nowUs) / 1_000_000);
    return seconds > SHOWN_EXPIRY_S ? null : Math.max(0, seconds);
  });
  const cause = scene.disk.changes.removal?.cause;
  if ((state === 'removed' || state === 'replaced') && cause !== undefined)
    return <p className="bad">{strings.removed[cause]}</p>;
  if (compactedFromBytes !== null) return <p>{strings.compacted(compactedFromBytes, sizeBytes)}</p>;
  return (
    <p>
      {state === 'active' ? <b>{strings.active}</b> : strings.closed} · {strings.size(sizeBytes, limitBytes)}
      {secondsLeft === null ? null : (
        <span className={secondsLeft === 0 ? 'bad' : undefined}> · {strings.expires(secondsLeft)}</span>
      )}
    </p>
  );
}
