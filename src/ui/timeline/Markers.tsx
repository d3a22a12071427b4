import { memo, useMemo } from 'react';
import { FAULT_WEIGHT, type MarkerTone, type MarkerShape } from '../../projection/narration/markers.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { Glyph } from '../components/Icon.tsx';
import { measure } from '../interactions/measure.ts';
import { clockText, separatorsOf, placeMarkLabels } from '../layout/timeline-layout.ts';
import { SvgText } from '../components/SvgText.tsx';
import { MERGE_PIXELS, mergeMarkers, type PlacedMarker, eventsForSimple, eventsForNetwork } from './merge-markers.ts';
import { LABEL_Y, labelSize, LINE_Y, type Span, xAtTime } from './span.ts';
import { clockStartUs } from '../../app/store/selectors.ts';
import { useHasOnlyTaughtTerms } from '../glossary/use-has-only-taught-terms.ts';

const TONES: Readonly<Record<MarkerTone, string>> = {
  out: 'var(--out)',
  isr: 'var(--isr)',
  leader: 'var(--leader)',
  control: 'var(--control)',
  plain: 'var(--ink-2)',
};

/** A marker as it is drawn. */
interface DrawnMarker {
  readonly key: string;
  readonly x: number;
  readonly label: string;
  readonly tooltip: string;
  readonly shape: MarkerShape | 'message';
  readonly color: string;
  readonly weight: number;
}

interface MarkersProps extends Span {
  /** The changes to a run under load. They replace the markers of their own events, apart from faults. */
  readonly changes?: readonly { readonly atUs: number; readonly label: string }[];
}

/** The timeline's markers for events and for the user's messages. While viewing the past, they include later ones. */
export const Markers = memo(function Markers({ window, x0, x1, changes }: MarkersProps) {
  const events = usePlayground((state) => state.course ?? state.view.events);
  const commands = usePlayground((state) => state.time.userCommands);
  const language = usePlayground((state) => state.preferences.language);
  const servers = usePlayground((state) => state.view.run.servers);
  const client = usePlayground(({ view }) => view.network?.clients[0]?.host);
  const size = usePlayground(labelSize);
  const startUs = usePlayground(clockStartUs);
  const { yourMessage } = useStrings().timeline;
  const { lessons } = useStrings();
  const captions = usePlayground(({ story, uiState }) => (uiState.draftStartUs === null ? undefined : story?.captions));
  const hasOnlyTaughtTerms = useHasOnlyTaughtTerms();
  const marks = useMemo(() => {
    const span = { window, x0, x1 };
    const shown = client === undefined ? eventsForSimple(events) : eventsForNetwork(events, servers, client);
    const isHidden = ({ x, marker }: PlacedMarker): boolean =>
      marker.weight < FAULT_WEIGHT &&
      (changes ?? []).some(({ atUs }) => Math.abs(xAtTime(span, atUs) - x) < MERGE_PIXELS);
    const ofEvents = mergeMarkers(servers, shown, language, span).filter(
      (one) => hasOnlyTaughtTerms(one.label) && !isHidden(one),
    );
    const own = [
      ...(changes ?? []).map((change) => ({ ...change, color: 'var(--accent)' })),
      ...commands
        .filter(({ type }) => type === 'produce')
        .map(({ atUs }) => ({ atUs, label: yourMessage, color: 'var(--mine)' })),
      // A question pauses the run without a caption.
      ...(captions ?? [])
        .filter(({ text, pauses }) => text.en !== '' || pauses)
        .map(({ atMs, text }) => ({
          atUs: atMs * 1000,
          label: text.en === '' ? lessons.question : lessons.caption,
          color: 'var(--accent)',
        })),
    ];
    return [...ownMarkers(own, span), ...ofEvents.map((one) => eventMarker(one, startUs))];
  }, [
    hasOnlyTaughtTerms,
    servers,
    events,
    commands,
    changes,
    client,
    language,
    yourMessage,
    captions,
    lessons,
    startUs,
    window,
    x0,
    x1,
  ]);
  const { labels, partings } = useMemo(() => {
    const preferredPositions = marks.map(({ x, label, weight }) => ({
      x,
      width: measure(label, { size }),
      weight,
      canShift: weight >= FAULT_WEIGHT - 2,
    }));
    const spots = placeMarkLabels(preferredPositions, 2, x1 + x0 - 2);
    return { labels: spots, partings: separatorsOf(preferredPositions, spots) };
  }, [marks, x0, x1, size]);
  return (
    <g>
      {marks.map((mark, i) => (
        <TimelineMarker key={mark.key} mark={mark} labelX={labels[i]?.x ?? null} size={size} />
      ))}
      <path d={partings.map((x) => `M${x} ${LABEL_Y + 3}v${-size - 3}`).join('')} stroke="var(--ink-3)" />
    </g>
  );
});

function eventMarker({ event, marker, x, label, tooltipEvents }: PlacedMarker, startUs: number): DrawnMarker {
  const tooltip = tooltipEvents
    .map((one) => `${clockText(one.event.atUs - startUs, 'millis')} ${one.marker.label}`)
    .join('\n');
  return {
    key: `event ${event.id}`,
    x,
    label,
    tooltip,
    shape: marker.shape,
    color: TONES[marker.tone],
    weight: marker.weight,
  };
}

function ownMarkers(
  marks: readonly { atUs: number; label: string; color: string }[],
  span: Span,
): readonly DrawnMarker[] {
  return marks
    .filter(({ atUs }) => atUs >= span.window.fromUs && atUs <= span.window.toUs)
    .map(({ atUs, label, color }, i) => ({
      key: `message ${i}`,
      x: xAtTime(span, atUs),
      label,
      tooltip: `${clockText(atUs, 'millis')} ${label}`,
      shape: 'message',
      color,
      weight: FAULT_WEIGHT - 1,
    }));
}

function TimelineMarker({
  mark,
  labelX,
  size,
}: {
  readonly mark: DrawnMarker;
  readonly labelX: number | null;
  readonly size: number;
}) {
  const { color } = mark;
  return (
    <g>
      <title>{mark.tooltip}</title>
      {labelX === null ? null : <path d={`M${mark.x} ${LINE_Y}V${LABEL_Y + 5}`} stroke={color} strokeWidth={1.3} />}
      <MarkerIcon mark={mark} />
      {labelX === null ? null : <SvgText x={labelX} y={LABEL_Y} text={mark.label} size={size} color={color} />}
    </g>
  );
}

function MarkerIcon({ mark }: { readonly mark: DrawnMarker }) {
  const { x, color } = mark;
  switch (mark.shape) {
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
    case 'message':
      return <circle cx={x} cy={LINE_Y} r={6} fill={color} stroke="var(--bg-2)" strokeWidth={2} />;
    case 'dot':
      return <circle cx={x} cy={LINE_Y} r={4} fill="var(--bg-2)" stroke={color} strokeWidth={1.5} />;
    default:
      return (
        <g>
          <circle cx={x} cy={LINE_Y} r={6} fill="var(--bg-2)" stroke={color} strokeWidth={1.5} />
          <path
            d={`M${x - 3} ${LINE_Y}h6${mark.shape === 'plus' ? `M${x} ${LINE_Y - 3}v6` : ''}`}
            stroke={color}
            strokeWidth={1.8}
          />
        </g>
      );
  }
}
