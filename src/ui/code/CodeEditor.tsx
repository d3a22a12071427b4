import {
  useEffect,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type RefObject,
} from 'react';
import { javaListing } from '../../projection/application-code.ts';
import { isEditable } from '../../lessons/code/edit-program.ts';
import { applicationWith } from '../../lessons/code/exercise-code.ts';
import { Icon } from '../components/Icon.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { AddStatement } from './AddStatement.tsx';
import { AllConfigs } from './AllConfigs.tsx';
import { EditorHead } from './EditorHead.tsx';
import { EditorLine, LineActions } from './EditorLine.tsx';
import { useEdits, type Edits, type Feedback } from './use-edits.ts';
import { useExercise, useExerciseState, useInstances } from './use-exercise.ts';
import { useLineDrag } from './use-line-drag.ts';

/** The selected line. Each request for the focus is a new object. */
interface Cursor {
  readonly line: number;
  readonly takesFocus: boolean;
}

/** Shows the learner's program with its running lines, and lets them edit it. The lines are one Tab stop. */
export function CodeEditor({ form }: { readonly form: 'wide' | 'phone' }) {
  const strings = usePanelStrings().code.editor;
  const { exercise } = useExercise();
  const code = useExerciseState((state) => state.code);
  const lines = useMemo(() => javaListing(applicationWith(exercise, code)), [exercise, code]);
  const instances = useInstances();
  const list = useRef<HTMLDivElement>(null);
  const keysId = useId();
  const [cursor, setCursor] = useState<Cursor>(() => ({
    line:
      1 +
      Math.max(
        0,
        code.program.findLastIndex((_, i) => isEditable(exercise, code.program, i + 1)),
      ),
    takesFocus: false,
  }));
  const [hasActions, setHasActions] = useState(false);
  const selected = Math.min(cursor.line, lines.length);
  const select = (line: number): void => setCursor({ line, takesFocus: true });
  const { edits, feedback } = useEdits(select);
  const toggleActions = (line: number): void => {
    setHasActions(line !== selected || !hasActions);
    select(line);
  };
  const { drag, handleOf } = useLineDrag(list, {
    onDrop: ({ line, beforeLine }) => edits.moveBefore(line, beforeLine),
    onClick: toggleActions,
  });
  useLayoutEffect(() => {
    if (!cursor.takesFocus) return;
    list.current?.querySelector<HTMLElement>('[data-line][tabindex="0"]')?.focus();
    list.current?.querySelector('.code-actions')?.scrollIntoView({ block: 'nearest' });
  }, [cursor]);
  useFollowedLine(
    form === 'wide' ? list : null,
    instances.findLast((one) => one.status === 'running')?.execution?.line,
  );
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') {
      event.preventDefault();
      setHasActions(false);
    }
    if (!(event.target instanceof HTMLElement) || event.target.dataset['line'] === undefined) return;
    // A screen reader can focus a line without selecting it.
    const line = Number(event.target.dataset['line']);
    if (handleLineKey(event, { line, lineCount: lines.length, edits, select })) event.preventDefault();
  };
  return (
    <section className="code-card code-editor" aria-label={strings.label}>
      <EditorHead instances={instances} />
      <div className="code-scroll">
        <div
          ref={list}
          className="code-lines"
          role="grid"
          tabIndex={-1}
          aria-label={strings.label}
          aria-describedby={keysId}
          onKeyDown={onKeyDown}
        >
          {lines.flatMap((java, i) => {
            const line = i + 1;
            const common = { line, instances, edits, isEditable: isEditable(exercise, code.program, line) };
            const row = (
              <EditorLine
                key={line}
                {...common}
                java={java}
                isSelected={line === selected}
                drag={drag}
                handle={handleOf(line)}
                onPress={form === 'phone' ? toggleActions : select}
              />
            );
            return hasActions && line === selected && drag === null
              ? [row, <LineActions key="actions" {...common} />]
              : [row];
          })}
        </div>
      </div>
      <p id={keysId} hidden>
        {strings.keys}
      </p>
      <EditFeedback feedback={feedback} />
      <EditorFoot hint={form === 'wide' ? strings.crashHint : strings.tapHint} edits={edits} afterLine={selected} />
    </section>
  );
}

/** Keeps the running line within the visible part of a long program. */
function useFollowedLine(list: RefObject<HTMLElement | null> | null, line: number | undefined): void {
  useEffect(() => {
    const scroller = list?.current?.parentElement;
    const row = scroller?.querySelector(`[data-line="${line}"]`);
    // The lines must not move away under a pointer that is about to click one.
    if (!scroller || !row || scroller.matches(':hover')) return;
    const [inner, outer] = [row.getBoundingClientRect(), scroller.getBoundingClientRect()];
    scroller.scrollTop += Math.min(0, inner.top - outer.top) + Math.max(0, inner.bottom - outer.bottom);
  }, [list, line]);
}

interface KeyTarget {
  readonly line: number;
  readonly lineCount: number;
  readonly edits: Edits;
  readonly select: (line: number) => void;
}

/** Returns whether the key belongs to the code. */
function handleLineKey(event: KeyboardEvent, { line, lineCount, edits, select }: KeyTarget): boolean {
  const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
  const remove = (): void => (event.repeat ? undefined : edits.remove(line));
  const undo = (): void => {
    edits.undo();
    // The focused line may be gone.
    select(line);
  };
  const plain: Readonly<Record<string, () => void>> = {
    ArrowUp: () => (altKey ? edits.move(line, 'up') : select(Math.max(1, line - 1))),
    ArrowDown: () => (altKey ? edits.move(line, 'down') : select(Math.min(lineCount, line + 1))),
    Home: () => select(1),
    End: () => select(lineCount),
    Delete: remove,
    Backspace: remove,
    Enter: () => edits.toggleCrash(line),
  };
  const action = ctrlKey || metaKey ? (key === 'z' && !shiftKey ? undo : undefined) : plain[key];
  action?.();
  return action !== undefined;
}

function EditFeedback({ feedback }: { readonly feedback: Feedback | null }) {
  const strings = usePanelStrings().code.editor;
  return (
    <div role="status" className={feedback?.isRejection === true ? 'code-rejection' : 'sr-only'}>
      {feedback === null ? null : <p key={feedback.id}>{feedback.text(strings)}</p>}
    </div>
  );
}

function EditorFoot({
  hint,
  edits,
  afterLine,
}: {
  readonly hint: string;
  readonly edits: Edits;
  readonly afterLine: number;
}) {
  const strings = usePanelStrings().code.editor;
  return (
    <footer>
      <AddStatement afterLine={afterLine} onAdd={(name) => edits.add(name, afterLine)} />
      <IconButton icon="undo" className="ghost" label={strings.undoEdit} onPress={edits.undo} />
      <IconButton icon="restart" className="ghost" label={strings.reset} onPress={edits.reset} />
      <AllConfigs />
      <span className="code-tip">
        <Icon name="bolt" size={12} />
        {hint}
      </span>
    </footer>
  );
}
