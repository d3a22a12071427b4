import { type MouseEvent, useEffect, useRef } from 'react';
import type { PressPoint } from '../../interactions/press.ts';
import type { MarkedCard } from '../../../lessons/target.ts';
import { usePlayground, usePage, useStrings } from '../../context/playground-context.tsx';
import { setUiState } from '../../../app/store/playground-store.ts';
import { Icon } from '../../components/Icon.tsx';
import type { ProcessView } from '../../../projection/view.ts';
import { useSend } from '../../menus/use-send.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { isTaught, isTimeAdvancing } from '../../../app/store/selectors.ts';
import { useGuard } from '../../components/use-guard.ts';

/** Returns the point below a clicked button, where its menu opens. */
export function below({ currentTarget }: MouseEvent): PressPoint {
  const { left, bottom } = currentTarget.getBoundingClientRect();
  return { x: left, y: bottom };
}

/** Shows the numbers of the lesson texts that refer to a part of the stage. */
export function LessonMarks({ isAt }: { readonly isAt: (target: MarkedCard) => boolean }) {
  const marks = usePlayground((state) => state.uiState.marks);
  const numbers = [...new Set(marks.filter(({ target }) => isAt(target)).map(({ number }) => number))];
  const note = marks.find(({ target }) => isAt(target))?.note;
  const language = usePlayground((state) => state.preferences.language);
  const element = useRef<HTMLSpanElement>(null);
  const newest = marks.at(-1)?.number;
  const hasNewest = newest !== undefined && numbers.includes(newest);
  const isAdvancing = usePlayground(isTimeAdvancing);
  // A small stage scrolls, so bring the part that the newest text talks about into view. A replay may scroll it away.
  useEffect(() => {
    if (hasNewest) element.current?.parentElement?.scrollIntoView({ block: 'nearest' });
  }, [hasNewest, newest, isAdvancing]);
  if (note !== undefined)
    return (
      <span ref={element} className="lesson-marks cause-note">
        <span className="stage-mark">{note[language]}</span>
      </span>
    );
  return numbers.length === 0 ? null : (
    <span ref={element} className="lesson-marks" aria-hidden="true">
      {numbers.map((number) => (
        <span key={number} className="stage-mark">
          <Icon name="book" size={11} />
          {/* The feedback on the prediction has no numbered paragraph. */}
          {number === 0 ? '•' : number}
        </span>
      ))}
    </span>
  );
}

/** A machine's name as a button that opens its menu. */
export function MachineButton({ host, name }: { readonly host: string; readonly name: string }) {
  const { store } = usePage().playground;
  if (!usePlayground((state) => isTaught(state, 'menus'))) return <span className="machine-button">{name}</span>;
  const open = (event: MouseEvent): void =>
    setUiState(store, {
      menu: { kind: 'machine', host, peer: null, at: below(event) },
      selected: { kind: 'machine', host },
    });
  return (
    <button type="button" className="machine-button" aria-haspopup="menu" onClick={open}>
      <span>{name}</span>
      <Icon name="chevronDown" size={11} />
    </button>
  );
}

interface ProcessButtonProps {
  readonly machine: { readonly host: string; readonly process: ProcessView };
  readonly name: string;
  /** How the button ends a running process. */
  readonly ends: 'kill' | 'stop';
}

const COMMAND_TYPES = { kill: 'killProcess', stop: 'stopProcess', start: 'start', resume: 'resumeProcess' } as const;

/** Ends a running process, restarts one that is down, or resumes a paused one. */
export function ProcessButton({ machine, name, ends }: ProcessButtonProps) {
  const guard = useGuard();
  const { simple } = useStrings().stage;
  const send = useSend();
  const action = isDown(machine) ? 'start' : machine.process === 'paused' ? 'resume' : ends;
  return (
    <button
      type="button"
      className={action === ends ? 'btn process-button' : 'btn process-button go'}
      aria-label={simple.actionOn(simple.actions[action], name)}
      {...guard(action === 'resume' ? 'pause' : action)}
      onClick={() => send([{ type: COMMAND_TYPES[action], machine: machine.host }])}
    >
      <Icon name={action === ends ? 'power' : action === 'start' ? 'undo' : 'play'} size={13} />
      {simple.actions[action]}
    </button>
  );
}

/**
 * Returns whether the newest lesson text refers to a consumer. A number beside it would read as its partition, so its
 * card has the number and the consumer is highlighted.
 */
export function useIsMarked(host: string): boolean {
  return usePlayground(({ uiState: { marks } }) =>
    marks.some(
      ({ number, target }) => number === marks.at(-1)?.number && target.kind === 'machine' && target.host === host,
    ),
  );
}
