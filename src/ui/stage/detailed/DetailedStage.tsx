import {
  memo,
  useEffect,
  useMemo,
  useRef,
  useState,
  type FocusEvent,
  type KeyboardEvent,
  type MouseEvent,
} from 'react';
import { selectMessage } from '../../../app/show-message.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { focusKey } from '../../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { SvgTerms } from '../../glossary/Prose.tsx';
import type { Size } from '../../interactions/use-size.ts';
import type { Point, Rect } from '../../layout/geometry.ts';
import { fitStage, layoutStage } from '../../layout/stage-layout.ts';
import type { StageLayout } from '../../layout/stage-types.ts';
import { cardFormAt, movedBy, panToReveal, zoomedCard, toStage, NO_ZOOM, type ZoomedCard } from '../../layout/zoom.ts';
import { BrokerCard } from './BrokerCard.tsx';
import { LinkLabels, NetworkLinks } from './NetworkLinks.tsx';
import { DragHint } from '../gestures/DragHint.tsx';
import { createNodesSelector } from './stage-nodes.ts';
import { Clients } from './Clients.tsx';
import { EnsembleStrip } from './EnsembleStrip.tsx';
import { ReplicaGridLayer } from '../canvas/ReplicaGridLayer.tsx';
import { Legend } from './Legend.tsx';
import { dragItemAt } from '../gestures/drag-item.ts';
import { PacketLayer, type PacketHitTest } from '../canvas/PacketLayer.tsx';
import { StageMarks } from './StageMarks.tsx';
import { CaptionedMatrix } from './TrafficMatrix.tsx';
import { useDrag } from '../gestures/use-drag.ts';
import { useZoom, type StageZoom } from '../gestures/use-zoom.ts';
import { steppedZoom } from '../gestures/zoom-target.ts';
import { ZoomTools } from './ZoomTools.tsx';
import { pointerWithin, zoomOf } from '../../interactions/pointer-within.ts';
import { ZoneOutlines } from './ZoneOutlines.tsx';

/** Draws every machine, partition and message as SVG, with zooming and dragging. */
export const DetailedStage = memo(function DetailedStage({ frame }: { readonly frame: Size }) {
  const { playground } = usePage();
  const strings = useStrings();
  const cast = usePlayground(useMemo(() => createNodesSelector(), []));
  const focus = usePlayground(focusKey);
  const [isLegendRequested, setIsLegendRequested] = useState(false);
  const { width, height, scale } = useMemo(
    () => fitStage({ ...frame, focus: null, isLegendRequested, ...cast }),
    [frame, isLegendRequested, cast],
  );
  const size = useMemo(() => ({ width, height }), [width, height]);
  const input = useMemo(() => ({ ...size, focus, isLegendRequested, ...cast }), [size, focus, isLegendRequested, cast]);
  const layout = useMemo(() => layoutStage(input), [input]);
  const layers = useRef<HTMLDivElement>(null);
  const zoom = useZoom(layers, size);
  const { k } = zoom.settled;
  const shown = useMemo(() => zoomedCard(layout, input, k), [layout, input, k]);
  const isDense = layout.traffic !== 'packets' && shown.card.field !== null;
  useEffect(() => {
    if (!isDense) return undefined;
    setUiState(playground.store, { isDense: true });
    return () => setUiState(playground.store, { isDense: false });
  }, [playground, isDense]);
  const carry = useDrag(layers, (target, at) =>
    dragItemAt(target, at, { field: shown.card.field, partitions: input.partitions, focus, brokers: input.brokers }),
  );
  const step = (way: 'in' | 'out'): void =>
    zoom.to(
      steppedZoom(zoom.live.current, way === 'in' ? ZOOM_STEP : 1 / ZOOM_STEP, {
        view: playground.store.getState().view,
        layout,
        input,
      }),
    );
  const hitTest = useRef<PacketHitTest>(() => null);
  /** Packets are painted over everything except link labels, so hit-test them first. */
  const onClickCapture = (event: MouseEvent<HTMLDivElement>): void => {
    if (event.target instanceof Element && event.target.closest('.cable-labels') !== null) return;
    const message = event.detail === 0 ? null : hitTest.current(pointerWithin(event.currentTarget, event));
    if (message === null) return;
    event.stopPropagation();
    selectMessage(playground, message.id);
  };
  const onFocusCapture = (event: FocusEvent<HTMLDivElement>): void => {
    carry.onFocusCapture(event);
    if (event.target.matches(':focus-visible') && event.target !== event.currentTarget)
      reveal(event.target, event.currentTarget, zoom, layout);
  };
  return (
    <>
      <div
        className="stage-fit"
        data-scale={scale}
        style={
          scale === 1 ? undefined : { width, height, left: (frame.width - width * scale) / 2, scale: String(scale) }
        }
      >
        <div
          ref={layers}
          role="presentation"
          className={k > 1 ? 'stage-layers zoomed' : 'stage-layers'}
          onClickCapture={onClickCapture}
          onKeyDownCapture={carry.onKeyDownCapture}
          onKeyDown={(event) => onZoomKey(event, zoom, layout, step)}
          onFocusCapture={onFocusCapture}
        >
          <svg
            className="stage"
            width={layout.width}
            height={layout.height}
            role="group"
            aria-label={strings.stage.label}
            {...FOCUSABLE}
            data-form={layout.form}
          >
            <g className="world">
              <StageParts layout={layout} focus={focus} shown={shown} k={k} />
            </g>
          </svg>
          {shown.card.field === null ? null : (
            <ReplicaGridLayer layout={layout} focus={focus} card={shown} zoom={zoom} />
          )}
          {layout.traffic === 'packets' ? <PacketLayer layout={layout} hitTest={hitTest} zoom={zoom.live} /> : null}
          <svg className="cable-labels" width={layout.width} height={layout.height} aria-hidden="true">
            <g className="world">
              {layout.traffic === 'packets' ? <LinkLabels layout={layout} /> : null}
              <StageMarks layout={layout} />
            </g>
          </svg>
        </div>
        {carry.dragging === null ? null : <DragHint layout={layout} zoom={zoom.settled} dragging={carry.dragging} />}
      </div>
      <SvgTerms drawing={layers} />
      <ZoomTools
        layout={layout}
        zoom={zoom}
        step={step}
        legend={{ isOn: isLegendRequested, turn: () => setIsLegendRequested(!isLegendRequested) }}
      />
    </>
  );
});

/** Like any scrollable region, the stage is focusable so that the keyboard can pan it. */
const FOCUSABLE = { tabIndex: 0 } as const;
const ZOOM_STEP = 1.5;
const KEY_PIXELS = 80;

/** Handles +, -, 0 and the arrow keys, unless the focused element uses them. */
function onZoomKey(
  event: KeyboardEvent,
  zoom: StageZoom,
  layout: StageLayout,
  step: (way: 'in' | 'out') => void,
): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const now = zoom.live.current;
  const arrow = ARROWS[event.key];
  if (event.key === '+' || event.key === '=') step('in');
  else if (event.key === '-') step('out');
  else if (event.key === '0') zoom.to(NO_ZOOM);
  else if (arrow !== undefined && now.k > 1)
    zoom.to(movedBy(now, { x: arrow.x * KEY_PIXELS, y: arrow.y * KEY_PIXELS }, layout));
  else return;
  event.preventDefault();
}

const ARROWS: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: 1, y: 0 },
  ArrowRight: { x: -1, y: 0 },
  ArrowUp: { x: 0, y: 1 },
  ArrowDown: { x: 0, y: -1 },
};

/** Pans the zoomed stage so that the focused element is visible. */
function reveal(element: Element, stage: Element, zoom: StageZoom, layout: StageLayout): void {
  const now = zoom.live.current;
  if (now.k === 1) return;
  const box = element.getBoundingClientRect();
  const scale = now.k * zoomOf(stage);
  const part: Rect = {
    ...toStage(now, pointerWithin(stage, { clientX: box.left, clientY: box.top })),
    width: box.width / scale,
    height: box.height / scale,
  };
  zoom.to(panToReveal(now, part, layout));
}

interface StagePartsProps {
  readonly layout: StageLayout;
  readonly focus: string | null;
  readonly shown: ZoomedCard;
  readonly k: number;
}

const StageParts = memo(function StageParts({ layout, focus, shown, k }: StagePartsProps) {
  const { density, field } = layout.card;
  return (
    <>
      <ZoneOutlines layout={layout} />
      <EnsembleStrip layout={layout} />
      {layout.traffic === 'packets' ? <NetworkLinks layout={layout} /> : null}
      {layout.cards.map((placed) => (
        <BrokerCard
          key={placed.host}
          placed={placed}
          card={shown.card}
          scale={shown.scale / k}
          focus={focus}
          form={cardFormAt(layout, k)}
          isInDenseLayout={layout.traffic === 'matrix'}
        />
      ))}
      <Clients layout={layout} />
      {layout.matrix === null ? null : <CaptionedMatrix bounds={layout.matrix} stageWidth={layout.width} />}
      {layout.legend === null ? null : (
        <Legend bounds={layout.legend} field={density === 'dense' ? (field?.form ?? null) : null} />
      )}
    </>
  );
});
