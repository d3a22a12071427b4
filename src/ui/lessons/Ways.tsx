import { useEffect } from 'react';
import { partAt, type OpenLesson } from '../../lessons/open-lesson.ts';
import { textsOf } from '../../lessons/texts.ts';
import { useWords } from '../app/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { Unbroken } from '../components/Unbroken.tsx';
import { useSaid } from './use-lesson.ts';

/** A slim page has room for the lesson or for its cluster, which stands below it. */
export function WayToCluster() {
  const words = useWords().lessons;
  return (
    <button type="button" className="btn ghost to-cluster" onClick={() => go(showCluster, '.to-lesson')}>
      {words.toCluster}
      <Icon name="chevronDown" size={12} />
    </button>
  );
}

/** Stays above the cluster, and says the task there. The page goes to the cluster when the run begins or a move is shown, and to the lesson with each other step. */
export function WayToLesson({ open }: { readonly open: OpenLesson }) {
  const words = useWords().lessons;
  const say = useSaid(open);
  const isRunning = partAt(open) === 'doing' && open.end === null;
  useEffect(() => {
    if (isRunning) showCluster();
    else showLesson();
  }, [open.lesson, open.at, isRunning]);
  useEffect(() => {
    if (open.isShowing) showCluster();
  }, [open.isShowing]);
  const text = isRunning ? textsOf(open.lesson).find(({ place }) => place === 'task') : undefined;
  const task = text === undefined ? null : say(text);
  return (
    <button type="button" className="to-lesson" onClick={() => go(showLesson, '.to-cluster')}>
      <Icon name="chevronDown" size={12} />
      <b className={task === null ? undefined : 'sr-only'}>{words.toLesson}</b>
      {task === null ? null : (
        <span>
          <Unbroken text={task} />
        </span>
      )}
    </button>
  );
}

/** The keyboard comes along, to the button that leads back. */
function go(show: () => void, wayBack: string): void {
  show();
  document.querySelector<HTMLElement>(wayBack)?.focus({ preventScroll: true });
}

function showLesson(): void {
  document.querySelector('.left-dock')?.scrollIntoView();
}

function showCluster(): void {
  const main = document.querySelector<HTMLElement>('.main');
  main?.style.setProperty(
    'scroll-margin-top',
    `${document.querySelector<HTMLElement>('.to-lesson')?.offsetHeight ?? 0}px`,
  );
  main?.scrollIntoView();
}
