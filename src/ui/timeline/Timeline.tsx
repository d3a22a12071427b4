import { useMemo, useRef } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { clockStartUs, isTimeAdvancing, isSimple } from '../../app/store/selectors.ts';
import { useFrame, usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { useSize } from '../interactions/use-size.ts';
import { clockText, ticksOf, TIMELINE_ZOOMS } from '../layout/timeline-layout.ts';
import { SvgText } from '../stage/shared/SvgText.tsx';
import { BranchLines } from './BranchLines.tsx';
import { Markers } from './Markers.tsx';
import { Scrubber } from './Scrubber.tsx';
import { labelSize, LINE_Y, PAD_X, xAtTime, type Span } from './span.ts';
import { TrafficWave } from './TrafficWave.tsx';
import { useTimeWindow } from './use-time-window.ts';

/** Shows virtual time from left to right, with event markers and the playhead. */
export function Timeline() {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const strings = useStrings();
  const isDetailed = !usePlayground(isSimple);
  const hasBranches = usePlayground((state) => state.time.branches.length > 1);
  return (
    <div className="timeline" role="group" aria-label={strings.timeline.label}>
      <Clock />
      <div ref={frame} className={isDetailed && hasBranches ? 'timeline-line with-branches' : 'timeline-line'}>
        {size === null || size.width < 40 ? null : <TimelineTrack width={size.width} />}
      </div>
      {isDetailed ? <ZoomButtons /> : null}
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
  // Simple has no zoom buttons. A served cluster keeps only its recent past.
  const window = useTimeWindow(usePlayground((state) => isSimple(state) && state.status?.host !== 'served'));
  const size = usePlayground(labelSize);
  const span = useMemo(() => ({ window, x0: PAD_X, x1: width - PAD_X }), [window, width]);
  const isDetailed = !usePlayground(isSimple);
  const ticks = useMemo(() => (isDetailed ? ticksOf(span.window, span.x0, span.x1) : []), [span, isDetailed]);
  return (
    <>
      <Scrubber span={span}>
        <ProgressBar {...span} />
        <svg width={width} height={80}>
          {isDetailed ? <TrafficWave {...span} y={LINE_Y} /> : null}
          {ticks.map((tick) => (
            <g key={tick.atUs} className="tick">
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
      {isDetailed ? <BranchLines {...span} /> : null}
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

/** Shows the displayed time in seconds. A paused run in Detailed adds milliseconds, which tell its steps apart. */
function Clock() {
  const text = usePlayground((state) =>
    clockText(
      Math.max(0, state.view.nowUs - clockStartUs(state)),
      isSimple(state) || isTimeAdvancing(state) ? 'seconds' : 'millis',
    ),
  );
  return <span className="mono clock">{text}</span>;
}
