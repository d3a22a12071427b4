import { deadEndOf } from '../../lessons/dead-end.ts';
import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { Icon } from '../components/Icon.tsx';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { actionLabel } from './task-actions.ts';
import { useGuide, useLocalize } from './use-lesson.ts';
import { scrollToText } from './scroll-to-text.ts';

const MAX_NAMED_DETOURS = 2;

/** Says why the task makes no progress, and offers to rewind to before the cause. */
export function DeadEndNotice({ open }: { readonly open: OpenLesson }) {
  const dictionary = useStrings();
  const strings = dictionary.lessons.deadEnd;
  const guide = useGuide();
  const inLanguage = useLocalize();
  const servers = usePlayground((state) => state.view.run.servers);
  // Only whether there is a dead end depends on the time.
  const deadEnd = usePlayground(({ view }) => deadEndOf(open, view.nowUs) !== null) ? deadEndOf(open, Infinity) : null;
  if (deadEnd === null) return null;
  const { reason, detours, rewindUs } = deadEnd;
  const named = detours
    .slice(0, MAX_NAMED_DETOURS)
    .map(({ kind, command }) =>
      (kind === 'early' ? strings.early : strings.other)(actionLabel(servers, dictionary, command)),
    );
  const comparison = named.length === 0 ? [strings.timing] : named;
  return (
    <div ref={scrollToText} className="lesson-dead-end" role="status">
      <p>
        {reason === null
          ? [strings.stalled, ...(open.lesson.hidesSolution === true ? [] : comparison)].join(' ')
          : inLanguage(reason)}
      </p>
      <button type="button" className="btn pri" onClick={() => guide.rewind(rewindUs)}>
        <Icon name="undo" size={14} />
        {detours.length === 0 ? strings.rewindToStart : strings.rewind}
      </button>
    </div>
  );
}
