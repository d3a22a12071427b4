import { useMemo, useRef } from 'react';
import { clockStartUs } from '../../app/store/selectors.ts';
import { lazyComponent } from '../components/lazy-component.tsx';
import { useFrame, usePlayground, useStrings } from '../context/playground-context.tsx';
import { useSize } from '../interactions/use-size.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { Markers } from './Markers.tsx';
import { Scrubber } from './Scrubber.tsx';
import { LINE_Y, PAD_X, xAtTime, type Span } from './span.ts';
import { useTimeWindow } from './use-time-window.ts';

const LoadMarkers = lazyComponent(async () => (await import('./LoadMarkers.tsx')).LoadMarkers, Markers);

/** Shows virtual time from left to right, with event markers and the playhead. */
export function Timeline() {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const strings = useStrings();
  return (
    <div className="timeline" role="group" aria-label={strings.timeline.label}>
      <Clock />
      <div ref={frame} className="timeline-line">
        {size === null || size.width < 40 ? null : <TimelineTrack width={size.width} />}
      </div>
    </div>
  );
}

function TimelineTrack({ width }: { readonly width: number }) {
  // A served cluster keeps only its recent past.
  const window = useTimeWindow(usePlayground(({ status }) => status?.host !== 'served'));
  const isUnderLoad = usePlayground(({ view }) => view.load !== null);
  const span = useMemo(() => ({ window, x0: PAD_X, x1: width - PAD_X }), [window, width]);
  return (
    <Scrubber span={span}>
      <ProgressBar {...span} />
      <svg width={width} height={80}>
        {isUnderLoad ? <LoadMarkers {...span} /> : <Markers {...span} />}
      </svg>
      <Playhead {...span} />
    </Scrubber>
  );
}

/**
 * The progress bar, including the part ahead while viewing the past. It changes every frame, so only the compositor
 * moves it.
 */
function ProgressBar(span: Span) {
  const bar = useRef<HTMLDivElement>(null);
  const headUs = usePlayground(({ time }) => (time.mode === 'live' ? null : time.headUs));
  const startUs = usePlayground(({ status }) => status?.served?.historyStartUs ?? 0);
  // Translate rather than scale: only then does the browser avoid re-layerising the page.
  const upTo = (atUs: number): string => `translateX(${pixelOf(span, atUs) - span.x1}px)`;
  useFrame((nowUs) => {
    if (bar.current !== null) bar.current.style.transform = upTo(nowUs);
  });
  const place = { left: span.x0, top: LINE_Y - 2, width: span.x1 - span.x0 };
  return (
    <div className="timeline-track" style={place}>
      {headUs === null ? null : <div className="ahead" style={{ transform: upTo(headUs) }} />}
      <div ref={bar} className="played" />
      {startUs <= span.window.fromUs ? null : <div className="expired" style={{ transform: upTo(startUs) }} />}
    </div>
  );
}

/** Snaps to a device pixel, which keeps text sharp and leaves most frames with nothing to move. */
function pixelOf(span: Span, atUs: number): number {
  const ratio = window.devicePixelRatio;
  return Math.round(xAtTime(span, atUs) * ratio) / ratio;
}

function Playhead(span: Span) {
  const head = useRef<HTMLDivElement>(null);
  useFrame((nowUs) => {
    if (head.current !== null) head.current.style.transform = `translateX(${pixelOf(span, nowUs)}px)`;
  });
  return <div ref={head} className="playhead" style={{ top: LINE_Y }} />;
}

export function Clock() {
  const text = usePlayground((state) => clockText(Math.max(0, state.view.nowUs - clockStartUs(state)), 'seconds'));
  return <span className="mono clock">{text}</span>;
}
