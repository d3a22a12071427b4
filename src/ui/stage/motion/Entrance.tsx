import { useLayoutEffect, useRef } from 'react';
import { useFrame, usePage, usePlayground } from '../../context/playground-context.tsx';
import { settledShare } from './settle.ts';

interface EntranceProps {
  readonly sinceUs: number | null;
  /** How many times longer than other effects it takes. */
  readonly settles?: number;
}

/** Sets `--entered` on its parent, which rises from 0 to 1 after `sinceUs`. It draws nothing itself. */
export function Entrance({ sinceUs, settles = 1 }: EntranceProps) {
  const isEntering = usePlayground(
    (state) => sinceUs !== null && settledShare(state, sinceUs, state.view.nowUs, settles) < 1,
  );
  return isEntering && sinceUs !== null ? <Progress sinceUs={sinceUs} settles={settles} /> : null;
}

function Progress({ sinceUs, settles }: { readonly sinceUs: number; readonly settles: number }) {
  const { store, session } = usePage().playground;
  const marker = useRef<HTMLSpanElement>(null);
  const draw = (nowUs: number): void =>
    marker.current?.parentElement?.style.setProperty(
      '--entered',
      settledShare(store.getState(), sinceUs, nowUs, settles).toFixed(2),
    );
  useFrame(draw);
  useLayoutEffect(() => {
    const parent = marker.current?.parentElement;
    draw(session.presentUs());
    return () => void parent?.style.removeProperty('--entered');
  });
  return <span ref={marker} hidden />;
}
