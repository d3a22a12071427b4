import type { ReactNode } from 'react';
import type { Append, Lookup } from '../../../projection/disk/replica-disk-view.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { processOnHost } from '../../../projection/lookup.ts';
import { offsetRange } from '../../../projection/narration/format.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { bottomOf, rightOf } from '../../layout/geometry.ts';
import { CurrentMessage } from '../motion/CurrentMessage.tsx';
import { isAtBroker } from '../../../projection/story/disk-steps.ts';
import { middleOf, type PlacedSegment, type PlacedTile } from './disk-frame.ts';
import { hasOffset, storedTiles, type DiskScene } from './disk-scene.ts';
import { StepNumber, useLookupStep } from './lookup-steps.tsx';
import { Wire, Wires } from './Wire.tsx';

/** The one request that the broker's bar shows: a lookup, a message of the story, or the latest append. */
export function Requests({ scene }: { readonly scene: DiskScene }) {
  const { lookup, append } = scene.disk.changes;
  const message = usePlayground(({ stageStory }) =>
    stageStory?.messages.find((one) => one.isLabelled && one.state !== 'waiting' && isAtBroker(one, scene.host)),
  );
  const isRunning = usePlayground(({ view }) => !isDown({ process: processOnHost(view, scene.host) ?? 'off' }));
  const { bar } = scene.frame;
  if (!isRunning) return null;
  if (lookup !== undefined) return <LookupPath scene={scene} lookup={lookup} />;
  if (message === undefined) return append === undefined ? null : <AppendPath scene={scene} append={append} />;
  return (
    <div className="disk-request" style={{ right: scene.frame.width - rightOf(bar) + 12, top: chipY(scene) }}>
      <CurrentMessage message={message} />
    </div>
  );
}

function chipY({ frame: { bar, form } }: DiskScene): number {
  return form === 'phone' ? bottomOf(bar) - 30 : (bar.height - 24) / 2;
}

function AppendPath({ scene, append }: { readonly scene: DiskScene; readonly append: Append }) {
  const strings = usePanelStrings().disk.requests;
  const holds = ({ tile }: PlacedTile): boolean => hasOffset(tile, append.end - 1);
  const segment = scene.segments.findLast((one) => storedTiles([one]).some(holds));
  const tile = segment && storedTiles([segment]).find(holds);
  if (segment === undefined || tile === undefined) return null;
  const isOwn = tile.tile.label?.kind === 'marker' || scene.partition.topic.startsWith('__');
  const source = append.role === 'follower' ? 'replicated' : isOwn ? 'coordinator' : 'produce';
  return (
    <Chute
      scene={scene}
      segment={segment}
      tile={tile}
      tone={source === 'replicated' ? 'fetch' : 'produce'}
      direction="down"
    >
      {strings[source]}
    </Chute>
  );
}

function LookupPath({ scene, lookup }: { readonly scene: DiskScene; readonly lookup: Lookup }) {
  const strings = usePanelStrings().disk;
  const step = useLookupStep(lookup);
  const { frame } = scene;
  const segment = scene.segments.find((one) => one.segment.baseOffset === lookup.baseOffset);
  const tileAt = (position: number): PlacedTile | undefined =>
    segment?.tiles.findLast(({ tile }) => tile.removed !== 'all' && tile.position <= position);
  const [start, found] = [tileAt(lookup.entry?.position ?? 0), tileAt(lookup.position)];
  if (segment === undefined || start === undefined || found === undefined) return null;
  const { from, end } = lookup.fetched;
  const y = frame.cacheTileY + frame.tileHeight + 2;
  const startX = start.x + (lookup.entry === null ? 5 : 0);
  const isLabelRight = segment.x + segment.width - middleOf(found) > 112;
  return (
    <>
      <Chute scene={scene} segment={segment} tile={step < 3 ? null : found} tone="fetch" direction="up">
        {strings.requests.fetch(lookup.offset)}
        {step < 3 ? null : (
          <>
            <Icon name="arrowRight" size={12} />
            {offsetRange(from, end)}
          </>
        )}
      </Chute>
      {step < 3 ? null : (
        <>
          <Wires>
            <path className="disk-wire fetch dotted" d={`M${startX} ${frame.diskTileY}V${y + 22}`} />
            <Wire
              tone="fetch"
              points={[
                [startX, y + 22],
                [middleOf(found), y + 22],
                [middleOf(found), y],
              ]}
            />
          </Wires>
          <p
            className="lookup-text scan"
            style={{
              top: y + 12,
              ...(isLabelRight ? { left: middleOf(found) + 8 } : { right: frame.width - startX + 6 }),
            }}
          >
            <StepNumber step={3} />
            {strings.lookup.scan(lookup.offset)}
          </p>
        </>
      )}
    </>
  );
}

interface ChuteProps {
  readonly scene: DiskScene;
  readonly segment: PlacedSegment;
  /** Without a tile, only the request is drawn. */
  readonly tile: PlacedTile | null;
  readonly tone: 'produce' | 'fetch';
  readonly direction: 'down' | 'up';
  readonly children: ReactNode;
}

/** A request in the broker's bar, joined to its batch along the free right edge of the segment's heading. */
function Chute({ scene, segment, tile, tone, direction, children }: ChuteProps) {
  const { frame } = scene;
  const { bar, cache, form } = frame;
  const edgeX = segment.x + segment.width - 12;
  // The bar's buttons take its left part.
  const x = Math.min(rightOf(bar) - 30, Math.max(edgeX, bar.x + (form === 'wide' ? 620 : form === 'phone' ? 0 : 780)));
  const top = chipY(scene);
  const [gapY, bandY] = [(bottomOf(bar) + frame.files.y) / 2, cache.y - 1];
  const points =
    tile &&
    ([
      [x, top + 24],
      [x, gapY],
      [edgeX, gapY],
      [edgeX, bandY],
      [middleOf(tile), bandY],
      [middleOf(tile), frame.cacheTileY - 1],
    ] as const);
  return (
    <>
      {points === null ? null : (
        <Wires>
          <Wire tone={tone} points={direction === 'up' ? points.toReversed() : points} />
        </Wires>
      )}
      <p className={`disk-request request-chip ${tone} ${direction}`} style={{ right: frame.width - x - 18, top }}>
        {children}
      </p>
    </>
  );
}
