import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { FLOW_GROUPS, type FlowMarker, type FlowView, type FlowWatch } from '../../projection/flow/flow-view.ts';
import { selectMessage } from '../../app/show-message.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { useFrame, usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { usePaletteHandle } from '../context/palette-handles.ts';
import { useSize, type Size } from '../interactions/use-size.ts';
import { AXIS_PIXELS } from '../layout/flow-layout.ts';
import { flowScale } from '../layout/flow-scale.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { FlowBar } from './FlowBar.tsx';
import { CollapsedInterval, FlowBackground } from './FlowBackground.tsx';
import { FlowHeaders, HEAD_PIXELS } from './FlowHeaders.tsx';
import { FlowLegend } from './FlowLegend.tsx';
import { FlowLines } from './FlowLines.tsx';
import { FlowList } from './FlowList.tsx';
import { FlowMarks } from './FlowMarks.tsx';
import { FlowNow } from './FlowNow.tsx';
import { FlowScroller, type FlowViewport } from './flow-scroller.ts';
import { markStyle } from './flow-text.ts';
import { useColumns, useActiveColumns } from './use-columns.ts';
import { useFlowLayout } from './use-flow-layout.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import { useDerived } from '../subject/use-subject.ts';
import { expandedFlowSubject, flowScope, type FlowScope } from './flow-scope.ts';

interface FlowProps {
  /** Whose messages to show, or null for all. It defaults to the subject of the expanded flow. */
  readonly subject?: Selected | null;
  /** Further controls for the toolbar. */
  readonly children?: ReactNode;
}

/**
 * The message flow is a sequence diagram with one column per node, time running down, and a line from each message's
 * send to its arrival.
 */
export function Flow({ subject: given, children }: FlowProps) {
  const subject = useDerived((state) => (given === undefined ? expandedFlowSubject(state) : given));
  const strings = useStrings();
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  return (
    <section className="flow" aria-label={strings.flow.label}>
      <FlowBar subject={subject}>{children}</FlowBar>
      <div ref={frame} className="flow-frame">
        {size === null || size.height < 120 ? null : <SizedFlow size={size} subject={subject} />}
      </div>
      <FlowLegend />
    </section>
  );
}

/** The time scale for each timing, chosen so that a typical message has a visible slope. */
const PIXELS_PER_US = { classroom: 0.00028, kafka: 0.11 } as const;
/** Narrow columns crowd the lines, so time is stretched if the view is tall enough. */
const UPRIGHT = { maxWidth: 600, leastHeight: 380, range: 1.4 } as const;
const MIN_COLUMN_PIXELS = 46;
/** Below this column width, nodes without messages are hidden. */
const PREFERRED_COLUMN_PIXELS = 64;
/** The share of the height below the current time, for messages in flight. */
const AHEAD_FRACTION = 0.16;
const MIN_AHEAD_PIXELS = 46;
const MAX_SCREENS = 32;

function SizedFlow({ size, subject }: { readonly size: Size; readonly subject: Selected | null }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const look = usePlayground((state) => state.uiState.flow);
  const range = size.width < UPRIGHT.maxWidth && size.height >= UPRIGHT.leastHeight ? UPRIGHT.range : 1;
  const pixelsPerUs = usePlayground((state) => PIXELS_PER_US[state.view.run.timing]) * look.zoom * range;
  const view = usePlayground((state) => state.flow);
  const scope = useDerived((state) => flowScope(state, subject));
  const all = useColumns(scope.separatesServers);
  const allColumns = useMemo(() => all.filter(({ id }) => !scope.hidden.includes(id)), [all, scope.hidden]);
  const height = size.height - HEAD_PIXELS;
  const [heldUs, setHeldUs] = useState<number | null>(null);
  const [screens, setScreens] = useState(2);
  const selected = usePlayground((state) =>
    state.uiState.selected?.kind === 'message' ? state.uiState.selected.id : null,
  );
  // All messages count once the user scrolls back or selects one.
  const inReach =
    view === null
      ? NONE
      : heldUs === null && selected === null
        ? lastScreen(view, { height, pixelsPerUs })
        : view.messages;
  const columns = useActiveColumns(allColumns, inReach, (size.width - AXIS_PIXELS) / PREFERRED_COLUMN_PIXELS);
  useWatch(scope, { untilUs: heldUs, screens, screenUs: Math.round(height / pixelsPerUs) });
  const width = Math.max(size.width, AXIS_PIXELS + columns.length * MIN_COLUMN_PIXELS);
  const layout = useFlowLayout(view, { width, columns, pixelsPerUs });
  const aheadPixels = Math.max(MIN_AHEAD_PIXELS, Math.round(height * AHEAD_FRACTION));
  const scroller = useScroller({ layout, height, aheadPixels, heldUs });
  // While following, the current time is ahead of the last update.
  const lastUs = layout.scale.ranges.at(-1)?.range.toUs ?? 0;
  const whole = Math.max(
    height,
    Math.ceil(layout.scale.yOf(lastUs) + aheadPixels + (heldUs === null ? height / 4 : 0)),
  );

  const [cursor, setCursor] = useState<number | null>(null);
  const open = useCallback((id: number) => selectMessage(playground, id), [playground]);
  const reveal = (id: number): void => {
    if (scroller.reveal(id) && heldUs === null) setHeldUs(playground.session.presentUs());
  };
  useRevealed(selected, layout.lines.length > 0, reveal);
  const unfold = useCallback(
    (atUs: number) => {
      const { flow } = playground.store.getState().uiState;
      setUiState(playground.store, { flow: { ...flow, unfolded: [...flow.unfolded, atUs] } });
    },
    [playground],
  );
  const lookOf = useCallback(
    (mark: FlowMarker) => markStyle(servers, strings, language, mark),
    [servers, strings, language],
  );
  const reachBack = (): void => {
    if (view?.hasEarlier === true) setScreens(Math.min(MAX_SCREENS, screens * 2));
  };
  const earlier = (): void => {
    if (scroller.pageBack()) reachBack();
    setHeldUs(heldUs ?? playground.session.presentUs());
  };
  usePaletteHandle('flow', { isHeld: heldUs !== null, earlier, toNow: () => setHeldUs(null) });
  const onScroll = (): void => {
    const meant = scroller.scrolled();
    if (meant === 'hold') setHeldUs(playground.session.presentUs());
    else if (meant === 'follow') setHeldUs(null);
    else if (meant === 'earlier') reachBack();
  };
  return (
    <>
      <div ref={(element) => scroller.attach(element)} className="flow-scroll" tabIndex={0} onScroll={onScroll}>
        <FlowHeaders columns={columns} layout={layout} />
        <svg
          className="flow-drawing"
          data-picture="flow"
          width={width}
          height={whole}
          role="group"
          aria-label={strings.flow.label}
        >
          <FlowBackground
            layout={layout}
            columns={columns}
            downtimes={view?.downtimes ?? NONE}
            leaderships={view?.leaderships ?? NONE}
            height={whole}
          />
          <FlowLines lines={layout.lines} selected={selected} cursor={cursor} onPress={open} />
          {layout.scale.ranges.map((placed) => (
            <CollapsedInterval key={placed.range.fromUs} placed={placed} width={width} onOpen={unfold} />
          ))}
          <FlowNow layout={layout} heldUs={heldUs} height={whole} />
          {/* Drawn last, so that the time line and its packets do not cover the labels. */}
          <FlowMarks marks={layout.marks} lookOf={lookOf} />
        </svg>
      </div>
      <FlowList
        lines={layout.lines}
        columns={columns}
        cursor={cursor}
        onWalk={(id) => {
          setCursor(id);
          reveal(id);
        }}
        onOpen={open}
      />
      {heldUs === null ? null : (
        <p className="flow-held">
          {strings.flow.asOf(clockText(heldUs, 'millis'))}
          <button type="button" className="btn slim" onClick={() => setHeldUs(null)}>
            {strings.flow.toNow}
          </button>
        </p>
      )}
      {view !== null && view.messages.length === 0 ? <p className="flow-empty">{strings.flow.empty}</p> : null}
    </>
  );
}

const NONE: readonly never[] = [];

function lastScreen(
  { ranges, messages }: FlowView,
  { height, pixelsPerUs }: { readonly height: number; readonly pixelsPerUs: number },
): FlowView['messages'] {
  const scale = flowScale(ranges, pixelsPerUs);
  const fromUs = scale.timeAt(scale.yOf(ranges.at(-1)?.toUs ?? 0) - height);
  return messages.filter(({ arrivesUs }) => arrivesUs >= fromUs);
}

/** Subscribes to the flow with the user's filters while the component is mounted. */
function useWatch(
  { focus, hidden, involving, separatesServers }: FlowScope,
  { untilUs, screens, screenUs }: Pick<FlowWatch, 'untilUs' | 'screens' | 'screenUs'>,
): void {
  const { playground } = usePage();
  const { without, unfolded } = usePlayground((state) => state.uiState.flow);
  useEffect(() => {
    const groups = FLOW_GROUPS.filter((group) => !without.includes(group));
    playground.watchFlow({
      focus,
      ...(involving === null ? {} : { involving }),
      hidden,
      groups,
      separatesServers,
      untilUs,
      screenUs,
      screens,
      unfolded,
    });
  }, [playground, hidden, without, separatesServers, involving, unfolded, focus, untilUs, screenUs, screens]);
  useEffect(() => () => playground.watchFlow(null), [playground]);
}

function useScroller({ layout, height, aheadPixels, heldUs }: FlowViewport): FlowScroller {
  const { playground } = usePage();
  const [scroller] = useState(() => new FlowScroller());
  useLayoutEffect(
    () => scroller.take({ layout, height, aheadPixels, heldUs }, playground.session.presentUs()),
    [scroller, layout, height, aheadPixels, heldUs, playground],
  );
  useFrame((nowUs) => scroller.follow(nowUs));
  return scroller;
}

/** Scrolls a message that was selected elsewhere into view once it appears. */
function useRevealed(selected: number | null, isThere: boolean, reveal: (id: number) => void): void {
  const shown = useRef<number | null>(null);
  useEffect(() => {
    if (!isThere || shown.current === selected) return;
    shown.current = selected;
    if (selected !== null) reveal(selected);
  });
}
