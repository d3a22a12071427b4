import { type PointerEvent, use, useRef } from 'react';
import { createPortal } from 'react-dom';
import { useFrame, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { usePaletteHandle, type Switch } from '../../context/palette-handles.ts';
import { Icon } from '../../components/Icon.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { pointerWithin } from '../../interactions/pointer-within.ts';
import type { ReplicaGrid } from '../../layout/replica-grid.ts';
import type { StageLayout } from '../../layout/stage-types.ts';
import { centredOn, visibleArea, NO_ZOOM } from '../../layout/zoom.ts';
import { appearanceOfHost, type BrokerAppearance } from '../shared/appearance.ts';
import { Legend, LegendList, LegendPortalContext } from './Legend.tsx';
import type { StageZoom } from '../gestures/use-zoom.ts';

interface ZoomToolsProps {
  readonly layout: StageLayout;
  readonly zoom: StageZoom;
  readonly step: (way: 'in' | 'out') => void;
  /** Toggles the legend on a stage that is too short to always show it. */
  readonly legend: Switch;
}

/** Zoom buttons, and a minimap while the stage is zoomed in. */
export function ZoomTools({ layout, zoom, step, legend }: ZoomToolsProps) {
  const strings = useStrings();
  usePaletteHandle('zoom', (way) => (way === 'whole' ? zoom.to(NO_ZOOM) : step(way)));
  const isZoomedOut = zoom.settled.k === 1;
  const place = use(LegendPortalContext);
  // A phone has little space and supports pinching, so it shows the tools only while zoomed in.
  const hasTools = layout.form !== 'phone' || !isZoomedOut;
  return (
    <>
      {place === null ? null : createPortal(<LegendList field={gridForm(layout)} />, place)}
      {hasTools ? (
        <div className="stage-tools">
          {isZoomedOut ? null : <MiniMap layout={layout} zoom={zoom} />}
          <div className="stage-buttons">
            {layout.form === 'wide' && layout.legend === null ? <LegendButton layout={layout} legend={legend} /> : null}
            <div className="stage-zoom" role="group" aria-label={strings.stage.zoom.label}>
              <IconButton
                icon="minus"
                size="small"
                keys="-"
                label={strings.stage.zoom.out}
                onPress={() => step('out')}
                isOff={isZoomedOut}
              />
              <IconButton icon="plus" size="small" keys="+" label={strings.stage.zoom.in} onPress={() => step('in')} />
              <IconButton
                icon="whole"
                size="small"
                keys="0"
                label={strings.stage.zoom.whole}
                onPress={() => zoom.to(NO_ZOOM)}
                isOff={isZoomedOut}
              />
            </div>
          </div>
        </div>
      ) : null}
    </>
  );
}

function gridForm({ card: { density, field } }: StageLayout): ReplicaGrid['form'] | null {
  return density === 'dense' ? (field?.form ?? null) : null;
}

/** The width taken by the buttons at the right and the margin at the left. */
const BESIDE_LEGEND = 130;

/** Toggles the legend on a short stage, which has no row for it. */
function LegendButton({ layout, legend }: Pick<ZoomToolsProps, 'layout' | 'legend'>) {
  const { label } = useStrings().stage.legend;
  usePaletteHandle('legend', legend);
  const width = layout.width - BESIDE_LEGEND;
  return (
    <>
      {legend.isOn ? (
        <svg className="stage-legend" width={width} height={24}>
          <Legend bounds={{ x: 8, y: 0, width: width - 16, height: 24 }} field={gridForm(layout)} />
        </svg>
      ) : null}
      <button
        type="button"
        className="btn icon small"
        aria-label={label}
        title={label}
        aria-expanded={legend.isOn}
        onClick={() => legend.turn()}
      >
        <Icon name="info" size={14} />
      </button>
    </>
  );
}

/** The minimap is smaller on a phone, where it would cover the zoomed area. */
const MAP_WIDTHS = { wide: 168, phone: 84 } as const;
function MiniMap({ layout, zoom }: { readonly layout: StageLayout; readonly zoom: StageZoom }) {
  const strings = useStrings();
  const viewport = useRef<SVGRectElement>(null);
  const width = MAP_WIDTHS[layout.form];
  const scale = width / layout.width;
  useFrame(() => {
    const seen = visibleArea(zoom.live.current, layout);
    for (const side of ['x', 'y', 'width', 'height'] as const) viewport.current?.setAttribute(side, String(seen[side]));
  });
  const appearance = (event: PointerEvent<SVGSVGElement>): void => {
    if (event.buttons === 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    const { x, y } = pointerWithin(event.currentTarget, event);
    zoom.to(centredOn({ x: x / scale, y: y / scale }, zoom.live.current.k, layout));
  };
  return (
    <svg
      className="stage-map"
      width={width}
      height={layout.height * scale}
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      role="img"
      aria-label={strings.stage.zoom.map}
      onPointerDown={appearance}
      onPointerMove={appearance}
    >
      <rect
        x={layout.strip.x}
        y={layout.strip.y}
        width={layout.strip.width}
        height={layout.strip.height}
        rx={12}
        fill="var(--control)"
        opacity={0.5}
      />
      {layout.cards.map((card) => (
        <MapCard key={card.host} card={card} />
      ))}
      {[...layout.left.boxes, ...layout.right.boxes].map((box) => (
        <rect key={box.host} x={box.x} y={box.y} width={box.width} height={box.height} rx={12} fill="var(--line)" />
      ))}
      <rect
        ref={viewport}
        className="stage-sight"
        fill="var(--focus)"
        fillOpacity={0.16}
        stroke="var(--focus)"
        strokeWidth={2 / scale}
        rx={4}
      />
    </svg>
  );
}

const MAP_COLORS: Readonly<Record<BrokerAppearance, string>> = {
  live: 'var(--isr)',
  dead: 'var(--dead)',
  zombie: 'var(--stale)',
  isolated: 'var(--out)',
  paused: 'var(--ink-3)',
  starting: 'var(--dirty)',
  recovering: 'var(--dirty)',
};

/** A broker in the minimap: filled if healthy, otherwise outlined. */
function MapCard({ card }: { readonly card: StageLayout['cards'][number] }) {
  const appearance = usePlayground((state) => appearanceOfHost(state.view, card.host)) ?? 'live';
  const isHealthy = appearance === 'live';
  return (
    <g>
      <rect
        x={card.x + 5}
        y={card.y + 5}
        width={card.width - 10}
        height={card.height - 10}
        rx={14}
        fill={isHealthy ? 'var(--isr)' : 'none'}
        fillOpacity={0.35}
        stroke={MAP_COLORS[appearance]}
        strokeWidth={8}
      />
      <text
        x={card.x + card.width / 2}
        y={card.y + card.height / 2 + 24}
        textAnchor="middle"
        style={{ fontSize: 68, fontWeight: 700, fill: 'var(--ink)' }}
      >
        {card.brokerId}
      </text>
    </g>
  );
}
