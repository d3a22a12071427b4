import { memo, useMemo } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import { MATRIX_HEAD } from '../../layout/dense-layout.ts';
import type { Rect } from '../../layout/geometry.ts';
import { replicationTable } from './replication-table.ts';
import { SvgText } from '../shared/SvgText.tsx';
import { brokerHost } from '../../../engine/metadata/hosts.ts';
import { isCut } from '../../../projection/lookup.ts';

/**
 * Shows replication traffic as a matrix when there are too many brokers for lines. Rows are followers and columns are
 * leaders; a larger square means more partitions.
 */
export const TrafficMatrix = memo(function TrafficMatrix({ bounds }: { readonly bounds: Rect }) {
  const { playground } = usePage();
  const strings = useStrings();
  const partitions = usePlayground((state) => state.view.partitions);
  const brokers = usePlayground((state) => state.view.brokers.map((broker) => broker.brokerId).join(' '));
  const live = usePlayground((state) => state.view.metadata.liveBrokers);
  const links = usePlayground((state) => state.view.links);
  const ids = useMemo(() => brokers.split(' ').map(Number), [brokers]);
  const table = useMemo(() => replicationTable(partitions), [partitions]);
  const pitch = (bounds.width - MATRIX_HEAD) / Math.max(1, ids.length);
  const cut = ids.flatMap((a) => ids.filter((b) => b > a && isCut(links, brokerHost(a), brokerHost(b)))).length;
  const { crowd } = strings.stage;
  const size = Math.min(10, pitch);
  // Label every other column if the numbers would touch.
  const step = measure(String(Math.max(...ids)), { size }) + 2 > pitch ? 2 : 1;
  return (
    <g
      role="img"
      aria-label={crowd.matrixAria(table.pairs.length, table.pairs.filter((pair) => pair.behind > 0).length, cut)}
    >
      {ids.map((id, i) => (
        <g key={id}>
          {i % step === 0 ? (
            <SvgText
              x={bounds.x + MATRIX_HEAD + (i + 0.5) * pitch}
              y={bounds.y + MATRIX_HEAD - 4}
              text={String(id)}
              size={size}
              anchor="middle"
              color={labelColor(id, live)}
            />
          ) : null}
          <SvgText
            x={bounds.x + MATRIX_HEAD - 4}
            y={bounds.y + MATRIX_HEAD + (i + 0.5) * pitch + size * 0.36}
            text={String(id)}
            size={size}
            anchor="end"
            color={labelColor(id, live)}
          />
        </g>
      ))}
      {ids.flatMap((follower, row) =>
        ids.map((leader, column) => {
          if (leader === follower) return null;
          const [x, y] = [bounds.x + MATRIX_HEAD + column * pitch, bounds.y + MATRIX_HEAD + row * pitch];
          const pair = table.of(follower, leader);
          const isBroken = isCut(links, brokerHost(follower), brokerHost(leader));
          const side = pair === null ? 0 : (pitch - 3) * (0.4 + 0.6 * Math.sqrt(pair.count / table.greatest));
          return (
            <g
              key={`${follower} ${leader}`}
              className="matrix-cell"
              onClick={(event) =>
                setUiState(playground.store, {
                  menu: {
                    kind: 'link',
                    host: brokerHost(follower),
                    peer: brokerHost(leader),
                    at: { x: event.clientX, y: event.clientY },
                  },
                })
              }
            >
              <title>
                {pair === null
                  ? ''
                  : `${crowd.pair(follower, leader, pair.count)}${pair.behind > 0 ? `, ${crowd.pairBehind(pair.behind)}` : ''}`}
              </title>
              <rect x={x + 1} y={y + 1} width={pitch - 2} height={pitch - 2} rx={2} fill="var(--well)" />
              {pair === null ? null : (
                <Square x={x + pitch / 2} y={y + pitch / 2} side={side} isBehind={pair.behind > 0} />
              )}
              {isBroken ? (
                <path
                  d={`M${x + 2} ${y + 2}l${pitch - 4} ${pitch - 4}m0 ${4 - pitch}l${4 - pitch} ${pitch - 4}`}
                  stroke="var(--out)"
                  strokeWidth={1.5}
                />
              ) : null}
            </g>
          );
        }),
      )}
    </g>
  );
});

function labelColor(brokerId: number, live: readonly number[]): string {
  return live.includes(brokerId) ? 'var(--ink-2)' : 'var(--out)';
}

/** A filled square if all its replicas are in sync, otherwise an outline in another colour. */
function Square({
  x,
  y,
  side,
  isBehind,
}: {
  readonly x: number;
  readonly y: number;
  readonly side: number;
  readonly isBehind: boolean;
}) {
  const inner = isBehind ? side - 2 : side;
  return (
    <rect
      x={x - inner / 2}
      y={y - inner / 2}
      width={Math.max(1, inner)}
      height={Math.max(1, inner)}
      rx={Math.min(2, side / 4)}
      fill={isBehind ? 'none' : 'var(--fetch)'}
      fillOpacity={0.8}
      stroke={isBehind ? 'var(--dirty)' : 'none'}
      strokeWidth={2}
    />
  );
}

/** The matrix with a caption, for the stage, where it has no heading. */
export function CaptionedMatrix({ bounds, stageWidth }: { readonly bounds: Rect; readonly stageWidth: number }) {
  const { matrixCaption } = useStrings().stage.crowd;
  return (
    <>
      <SvgText
        x={bounds.x}
        y={bounds.y - 7}
        text={matrixCaption}
        size={11}
        color="var(--ink-2)"
        maxWidth={stageWidth - 2 * bounds.x}
      />
      <TrafficMatrix bounds={bounds} />
    </>
  );
}
