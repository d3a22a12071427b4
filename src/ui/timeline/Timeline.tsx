import { useMemo, useRef } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { updatesOncePerSecond, isTimeAdvancing } from '../../app/store/selectors.ts';
import { useFrame, usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { useSize } from '../interactions/use-size.ts';
import { clockText, ticksOf, TIMELINE_ZOOMS } from '../layout/timeline-layout.ts';
import { SvgText } from '../stage/SvgText.tsx';
import { BranchLines } from './BranchLines.tsx';
import { Markers } from './Markers.tsx';
import { Scrubber } from './Scrubber.tsx';
import { HEAD_Y, labelSize, LINE_Y, padOf, xAtTime, type Span } from './span.ts';
import { TrafficWave } from './TrafficWave.tsx';
import { useTimeWindow } from './use-time-window.ts';

/** Shows virtual time from left to right, with event markers and the playhead. */
export function Timeline() {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const strings = useStrings();
  return (
    <div className="timeline" role="group" aria-label={strings.timeline.label}>
      <div ref={frame} className="timeline-line">
        {size === null || size.width < 40 ? null : <TimelineTrack width={size.width} />}
      </div>
      <ZoomButtons />
    </div>
  );
}

function ZoomButtons() {
  const { playground } = usePage();
  const strings = useStrings();
  const zoom = usePlayground((state) => state.uiState.timelineZoom);
  const at = TIMELINE_ZOOMS.findIndex((value) => value === zoom);
  const turn = (by: number): void => {
    const next = TIMELINE_ZOOMS[at + by];
    if (next !== undefined) setUiState(playground.store, { timelineZoom: next });
  };
  return (
    <div className="timeline-zoom">
      <IconButton icon="plus" label={strings.timeline.zoomIn} isOff={at <= 0} onPress={() => turn(-1)} size="small" />
      <IconButton
        icon="minus"
        label={strings.timeline.zoomOut}
        isOff={at >= TIMELINE_ZOOMS.length - 1}
        onPress={() => turn(1)}
        size="small"
      />
    </div>
  );
}

function TimelineTrack({ width }: { readonly width: number }) {
  const window = useTimeWindow();
  const size = usePlayground(labelSize);
  const span = useMemo(() => ({ window, x0: padOf(width), x1: width - padOf(width) }), [window, width]);
  const ticks = useMemo(() => ticksOf(span.window, span.x0, span.x1), [span]);
  return (
    <>
      <Scrubber span={span}>
        <ProgressBar {...span} />
        <svg width={width} height={80}>
          <TrafficWave {...span} y={LINE_Y} />
          {ticks.map((tick) => (
            <g key={tick.atUs}>
              <path d={`M${tick.x} ${LINE_Y + 4}v${tick.label === null ? 3 : 6}`} stroke="var(--line-2)" />
              {tick.label === null ? null : (
                <SvgText
                  x={tick.x}
                  y={LINE_Y + 21}
                  text={tick.label}
                  size={size}
                  mono
                  color="var(--ink-3)"
                  anchor="middle"
                />
              )}
            </g>
          ))}
          <Markers {...span} />
        </svg>
        <Playhead {...span} />
      </Scrubber>
      <BranchLines {...span} />
    </>
  );
}

/**
 * The progress bar, including the part ahead while viewing the past. It changes every frame, so only the compositor
 * moves it.
 */
function ProgressBar(span: Span) {
  const bar = useRef<HTMLDivElement>(null);
  const headUs = usePlayground(({ time }) => (time.standing === 'live' ? null : time.headUs));
  // Translate rather than scale: only then does the browser avoid re-layerising the page.
  const upTo = (atUs: number): string => `translateX(${pixelOf(span, atUs) - span.x1}px)`;
  useFrame((nowUs) => {
    if (bar.current !== null) bar.current.style.transform = upTo(nowUs);
  });
  const place = { left: span.x0, top: LINE_Y - 1.5, width: span.x1 - span.x0 };
  return (
    <div className="timeline-track" style={place}>
      {headUs === null ? null : <div className="ahead" style={{ transform: upTo(headUs) }} />}
      <div ref={bar} className="played" />
    </div>
  );
}

/** Snaps to a device pixel, which keeps text sharp and leaves most frames with nothing to move. */
function pixelOf(span: Span, atUs: number): number {
  const ratio = window.devicePixelRatio;
  return Math.round(xAtTime(span, atUs) * ratio) / ratio;
}

/** The minimum interval between updates of a running clock. */
const CLOCK_MS = 60;

function Playhead(span: Span) {
  const { store } = usePage().playground;
  const written = useRef({ text: '', wallMs: -Infinity });
  const head = useRef<HTMLDivElement>(null);
  const clock = useRef<HTMLSpanElement>(null);
  useFrame((nowUs) => {
    if (head.current !== null) head.current.style.transform = `translateX(${pixelOf(span, nowUs)}px)`;
    const wallMs = performance.now();
    const state = store.getState();
    if (clock.current === null || (isTimeAdvancing(state) && wallMs - written.current.wallMs < CLOCK_MS)) return;
    const text = clockText(nowUs, updatesOncePerSecond(state) ? 'seconds' : 'millis');
    if (text === written.current.text) return;
    written.current = { text, wallMs };
    const node =
      clock.current.firstChild instanceof Text ? clock.current.firstChild : clock.current.appendChild(new Text());
    node.data = text;
  });
  return (
    <div ref={head} className="playhead" style={{ height: HEAD_Y + 19 }}>
      <span ref={clock} className="mono" />
    </div>
  );
}
