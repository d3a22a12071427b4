import { replayOf, type OpenLesson } from '../../lessons/open-lesson.ts';
import type { LessonText } from '../../lessons/texts.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { clockText } from '../layout/timeline-layout.ts';
import { useGuide } from './use-lesson.ts';

interface ReplayButtonProps {
  readonly open: OpenLesson;
  /** A statement of the explanation, or null for the verdict. */
  readonly text: LessonText | null;
  readonly isCurrent: boolean;
}

/** Replays the interval that a text describes, if it has one. The current button takes the place of the past bar. */
export function ReplayButton({ open, text, isCurrent }: ReplayButtonProps) {
  const { lessonEnd } = usePanelStrings();
  const guide = useGuide();
  const span = replayOf(open, text ?? open.lesson.prediction);
  return span === null ? null : (
    <button type="button" className="btn lesson-replay" aria-current={isCurrent} onClick={() => guide.replay(text)}>
      <Icon name="undo" size={12} />
      {lessonEnd.replay(clockText(span.untilUs, 'seconds'))}
    </button>
  );
}
