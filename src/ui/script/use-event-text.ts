import type { StepTime } from '../../lessons/format/lesson.ts';
import { waitsForEvent } from '../../lessons/script/edit-script.ts';
import { useLocalize } from '../lessons/use-lesson.ts';
import { usePanelStrings } from '../context/playground-context.tsx';

/** Returns a function that says what a step waits for, or null for a fixed time. A wait without words is shown as it is written. */
export function useEventText(): (at: StepTime) => string | null {
  const { script } = usePanelStrings();
  const inLanguage = useLocalize();
  return (at) => {
    if (!waitsForEvent(at)) return null;
    const text = at.label === undefined ? [at.event ?? [], at.when ?? []].flat().join(' · ') : inLanguage(at.label);
    return at.afterMs === undefined ? text : `${text} (${script.later(Math.round(at.afterMs) / 1000)})`;
  };
}
