import type { StepTime } from '../../lessons/format/lesson.ts';
import { waitsForEvent } from '../../lessons/script/edit-script.ts';
import { describeWait } from './describe-wait.ts';
import { usePlayground, usePanelStrings } from '../context/playground-context.tsx';

/** Returns a function that says what a step waits for, or null for a fixed time. */
export function useEventText(): (at: StepTime) => string | null {
  const { script } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  return (at) => {
    if (!waitsForEvent(at)) return null;
    const text = describeWait(at, script, language);
    return at.afterMs === undefined ? text : `${text} (${script.later(Math.round(at.afterMs) / 1000)})`;
  };
}
