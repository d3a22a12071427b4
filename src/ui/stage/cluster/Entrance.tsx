import { useLayoutEffect, useRef } from 'react';
import { useFrame, usePage, usePlayground } from '../../context/playground-context.tsx';
import { settledShare } from '../motion/settle.ts';

/** Sets `--entered` on its parent, which rises from 0 to 1 after `sinceUs`. It draws nothing itself. */
export function Entrance({ sinceUs }: { readonly sinceUs: number | null }) {
  const isEntering = usePlayground((state) => sinceUs !== null && settledShare(state, sinceUs, state.view.nowUs) < 1);
  return isEntering && sinceUs !== null ? <Progress sinceUs={sinceUs} /> : null;
}

function Progress({ sinceUs }: { readonly sinceUs: number }) {
  const { store, session } = usePage().playground;
  const marker = useRef<HTMLSpanElement>(null);
  const draw = (nowUs: number): void =>
    marker.current?.parentElement?.style.setProperty(
      '--entered',
      settledShare(store.getState(), sinceUs, nowUs).toFixed(2),
    );
  useFrame(draw);
  useLayoutEffect(() => {
    const parent = marker.current?.parentElement;
    draw(session.presentUs());
    return () => void parent?.style.removeProperty('--entered');
  });
  return <span ref={marker} hidden />;
}
