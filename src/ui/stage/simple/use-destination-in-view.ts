import { useEffect, type RefObject } from 'react';
import { isTimeAdvancing } from '../../../app/store/selectors.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import type { MessageRouter } from '../motion/message-route.ts';

/** The space to keep around a destination, so that its card is in view too. */
const MARGIN = 70;

/**
 * Scrolls a narrow stage to where the current message of an action's story is going. It leaves the stage alone during
 * the stories of sample records, while the run is paused, and while a lesson points at something.
 */
export function useDestinationInView(scene: RefObject<HTMLElement | null>, route: MessageRouter): void {
  const { store } = usePage().playground;
  const id = usePlayground((state) =>
    state.stageStory !== null &&
    state.stageStory.cause !== null &&
    isTimeAdvancing(state) &&
    state.uiState.marks.length === 0
      ? state.stageStory.messages.find((one) => one.isLabelled && one.state === 'travelling')?.id
      : undefined,
  );
  useEffect(() => {
    const message = store.getState().stageStory?.messages.find((one) => one.id === id);
    const drawn = message === undefined ? undefined : route(message);
    const end = drawn?.isCompact === true ? drawn.path.at(message?.isResponse === true ? 0 : -1) : undefined;
    const stage = scene.current?.parentElement;
    if (end === undefined || stage === null || stage === undefined) return;
    const y = (scene.current?.offsetTop ?? 0) + end.y;
    const top = Math.min(y - MARGIN, Math.max(stage.scrollTop, y + MARGIN - stage.clientHeight));
    if (top !== stage.scrollTop) stage.scrollTo({ top });
  }, [id, route, scene, store]);
}
