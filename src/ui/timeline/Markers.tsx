import { memo, useMemo } from 'react';
import { FAULT_WEIGHT, type MarkerTone } from '../../projection/narration/markers.ts';
import { usePlayground } from '../context/playground-context.tsx';
import { Glyph } from '../components/Icon.tsx';
import { measure } from '../interactions/measure.ts';
import { clockText, separatorsOf, placeMarkLabels } from '../layout/timeline-layout.ts';
import { SvgText } from '../stage/SvgText.tsx';
import { mergeMarkers, type PlacedMarker } from './merge-markers.ts';
import { LABEL_Y, labelSize, LINE_Y, type Span } from './span.ts';

const TONES: Readonly<Record<MarkerTone, string>> = {
  out: 'var(--out)',
  isr: 'var(--isr)',
  leader: 'var(--leader)',
  control: 'var(--control)',
  plain: 'var(--ink-2)',
};

/** The timeline's event markers. While viewing the past, they include later events. */
export const Markers = memo(function Markers({ window, x0, x1 }: Span) {
  const events = usePlayground((state) => state.course ?? state.view.events);
  const language = usePlayground((state) => state.preferences.language);
  const servers = usePlayground((state) => state.view.run.servers);
  const size = usePlayground(labelSize);
  const marks = useMemo(
    () => mergeMarkers(servers, events, language, { window, x0, x1 }),
    [servers, events, language, window, x0, x1],
  );
  const { labels, partings } = useMemo(() => {
    const preferredPositions = marks.map((mark) => ({
      x: mark.x,
      width: measure(mark.label, { size }),
      weight: mark.marker.weight,
      canShift: mark.marker.weight >= FAULT_WEIGHT,
    }));
    const spots = placeMarkLabels(preferredPositions, 2, x1 + x0 - 2);
    return { labels: spots, partings: separatorsOf(preferredPositions, spots) };
  }, [marks, x0, x1, size]);
  return (
    <g>
      {marks.map((mark, i) => (
        <TimelineMarker key={mark.event.id} mark={mark} labelX={labels[i]?.x ?? null} size={size} />
      ))}
      <path d={partings.map((x) => `M${x} ${LABEL_Y + 3}v${-size - 3}`).join('')} stroke="var(--ink-3)" />
    </g>
  );
});

function TimelineMarker({
  mark,
  labelX,
  size,
}: {
  readonly mark: PlacedMarker;
  readonly labelX: number | null;
  readonly size: number;
}) {
  const color = TONES[mark.marker.tone];
  return (
    <g>
      <title>
        {mark.told.map(({ event, marker }) => `${clockText(event.atUs, 'millis')} ${marker.label}`).join('\n')}
      </title>
      {labelX === null ? null : <path d={`M${mark.x} ${LINE_Y}V${LABEL_Y + 5}`} stroke={color} strokeWidth={1.3} />}
      <MarkerIcon mark={mark} color={color} />
      {labelX === null ? null : <SvgText x={labelX} y={LABEL_Y} text={mark.label} size={size} color={color} />}
    </g>
  );
}

function MarkerIcon({ mark, color }: { readonly mark: PlacedMarker; readonly color: string }) {
  const { x } = mark;
  switch (mark.marker.shape) {
    case 'cross':
      return (
        <g>
          <circle cx={x} cy={LINE_Y} r={7} fill="var(--bg-2)" stroke={color} strokeWidth={1.5} />
          <Glyph name="cross" x={x - 5} y={LINE_Y - 5} size={10} color={color} weight={2.4} />
        </g>
      );
    case 'crown':
      return (
        <g>
          <circle cx={x} cy={LINE_Y} r={8} fill="var(--leader-fill)" />
          <Glyph name="crown" x={x - 5.5} y={LINE_Y - 5.8} size={11} color="var(--on-leader)" />
        </g>
      );
    case 'diamond':
      return <path d={`M${x} ${LINE_Y - 6}l6 6-6 6-6-6z`} fill="var(--bg-2)" stroke={color} strokeWidth={1.5} />;
    case 'dot':
      return <circle cx={x} cy={LINE_Y} r={4} fill="var(--bg-2)" stroke={color} strokeWidth={1.5} />;
    default:
      return (
        <g>
          <circle cx={x} cy={LINE_Y} r={6} fill="var(--bg-2)" stroke={color} strokeWidth={1.5} />
          <path
            d={`M${x - 3} ${LINE_Y}h6${mark.marker.shape === 'plus' ? `M${x} ${LINE_Y - 3}v6` : ''}`}
            stroke={color}
            strokeWidth={1.8}
          />
        </g>
      );
  }
}
