import { useEffect, useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { clamp } from '../../layout/geometry.ts';
import { zoomOf } from '../../interactions/pointer-within.ts';

const STEP_PIXELS = 24;
/** The minimum sizes of a panel and of the stage beside it. */
const LIMITS = { width: { least: 320, left: 560 }, height: { least: 180, left: 400 } } as const;

/** The splitter between a panel and the stage, moved by dragging or the arrow keys. A double click resets it. */
export function PanelSplitter({ of }: { readonly of: 'width' | 'height' }) {
  const { playground } = usePage();
  const strings = useStrings();
  const edge = useRef<HTMLDivElement>(null);
  const chosen = usePlayground((state) => state.uiState.panelSizes[of]);
  /** The size when the user has not set one. */
  const [usual, setUsual] = useState<number>(LIMITS[of].least);
  const max = Math.max(LIMITS[of].least, (of === 'width' ? window.innerWidth : window.innerHeight) - LIMITS[of].left);
  const resize = (pixels: number | null): void => {
    const { panelSizes } = playground.store.getState().uiState;
    const size = pixels === null ? null : Math.round(clamp(pixels, LIMITS[of].least, max));
    setUiState(playground.store, { panelSizes: { ...panelSizes, [of]: size } });
  };
  const sizeNow = (): number =>
    edge.current?.parentElement?.[of === 'width' ? 'offsetWidth' : 'offsetHeight'] ?? LIMITS[of].least;
  useEffect(() => {
    if (chosen === null)
      setUsual(edge.current?.parentElement?.[of === 'width' ? 'offsetWidth' : 'offsetHeight'] ?? LIMITS[of].least);
  }, [chosen, of]);
  const onPointerMove = (event: PointerEvent<HTMLDivElement>): void => {
    const panel = event.currentTarget.parentElement?.getBoundingClientRect();
    if (panel === undefined || !event.currentTarget.hasPointerCapture(event.pointerId)) return;
    resize((of === 'width' ? panel.right - event.clientX : panel.bottom - event.clientY) / zoomOf(event.currentTarget));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const [larger, smaller] = of === 'width' ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
    if (event.key === larger) resize(sizeNow() + STEP_PIXELS);
    else if (event.key === smaller) resize(sizeNow() - STEP_PIXELS);
    else if (event.key === 'Home') resize(LIMITS[of].least);
    else if (event.key === 'End') resize(max);
    else if (event.key === 'Enter') resize(null);
    else return;
    event.preventDefault();
  };
  return (
    <div
      ref={edge}
      className={`panel-edge of-${of}`}
      role="separator"
      tabIndex={0}
      aria-label={strings.panels[of]}
      title={strings.panels.drag}
      aria-orientation={of === 'width' ? 'vertical' : 'horizontal'}
      aria-valuemin={LIMITS[of].least}
      aria-valuemax={max}
      aria-valuenow={chosen ?? usual}
      onPointerDown={(event) => {
        event.preventDefault();
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={onPointerMove}
      onDoubleClick={() => resize(null)}
      onKeyDown={onKeyDown}
    />
  );
}
