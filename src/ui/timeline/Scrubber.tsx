import type { KeyboardEvent, PointerEvent, ReactNode } from 'react';
import { ANY_EVENT } from '../../runtime/api/time.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { clockStartUs, isTimeAdvancing } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { clockText } from '../layout/timeline-layout.ts';
import { timeAtX, type Span } from './span.ts';
import { pointerWithin } from '../interactions/pointer-within.ts';

/** The fraction of the visible time range that an arrow key moves by. */
const KEY_STEP = 1 / 160;
const PAGE_STEP = 1 / 8;

/** While time advances it counts whole seconds, so that a screen reader is not interrupted in every frame. */
function valueMsOf(state: PlaygroundState): number {
  const stepMs = isTimeAdvancing(state) ? 1000 : 1;
  return Math.floor(state.view.nowUs / 1000 / stepMs) * stepMs;
}

/** A slider that seeks to any time by pointer or keyboard. Shift with an arrow key goes to the adjacent event. */
export function Scrubber({ span, children }: { readonly span: Span; readonly children: ReactNode }) {
  const { playground } = usePage();
  const strings = useStrings();
  const { session, store } = playground;
  const startUs = (): number => clockStartUs(store.getState());
  const valueMs = usePlayground(valueMsOf);
  const maxMs = usePlayground(({ time }) => (time.mode === 'live' ? valueMs : Math.floor(time.headUs / 1000)));
  const valueText = usePlayground((state) =>
    clockText(Math.max(0, state.view.nowUs - clockStartUs(state)), isTimeAdvancing(state) ? 'seconds' : 'millis'),
  );
  const seekToPointer = (event: PointerEvent<HTMLDivElement>): void => {
    session.seekTo(timeAtX(span, pointerWithin(event.currentTarget, event).x));
  };
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    const lengthUs = span.window.toUs - span.window.fromUs;
    const by = (share: number): void =>
      session.seekTo(Math.max(startUs(), session.presentUs() + Math.round(lengthUs * share)));
    switch (event.key) {
      case 'ArrowLeft':
      case 'ArrowDown':
        if (event.shiftKey) session.stepToPreviousEvent(ANY_EVENT);
        else by(-KEY_STEP);
        break;
      case 'ArrowRight':
      case 'ArrowUp':
        if (event.shiftKey) session.stepToNextEvent(ANY_EVENT);
        else by(KEY_STEP);
        break;
      case 'PageDown':
        by(-PAGE_STEP);
        break;
      case 'PageUp':
        by(PAGE_STEP);
        break;
      case 'Home':
        session.seekTo(startUs());
        break;
      case 'End':
        session.returnToLive();
        break;
      default:
        return;
    }
    event.preventDefault();
  };
  return (
    <div
      className="scrubber"
      role="slider"
      tabIndex={0}
      aria-label={strings.timeline.moment}
      aria-valuemin={0}
      aria-valuemax={maxMs}
      aria-valuenow={valueMs}
      aria-valuetext={valueText}
      title={strings.timeline.scrub}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        seekToPointer(event);
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) seekToPointer(event);
      }}
    >
      {children}
    </div>
  );
}
