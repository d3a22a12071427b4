import { useState } from 'react';
import { isExecutable, type StatementName } from '../../projection/application-code.ts';
import {
  addStatement,
  isEditable,
  moveStatement,
  moveStatementBefore,
  removeStatement,
  type Edit,
} from '../../lessons/code/edit-program.ts';
import { startingCode } from '../../lessons/code/exercise-code.ts';
import { usePage } from '../context/playground-context.tsx';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { useExercise } from './use-exercise.ts';

type EditorStrings = PanelDictionary['code']['editor'];

/** The result of the learner's last action. Screen readers announce it, and a rejection is also shown. */
export interface Feedback {
  /** Distinguishes two results with the same text. */
  readonly id: number;
  readonly isRejection: boolean;
  readonly text: (strings: EditorStrings) => string;
}

/** What the learner can do to the lines of a program. Lines are counted from 1. */
export interface Edits {
  readonly add: (name: StatementName, afterLine: number) => void;
  readonly move: (line: number, direction: 'up' | 'down') => void;
  readonly moveBefore: (line: number, beforeLine: number) => void;
  readonly remove: (line: number) => void;
  readonly toggleCrash: (line: number) => void;
  readonly undo: () => void;
  readonly reset: () => void;
}

/** `onEdited` receives the line of the statement that an edit has added or moved. */
export function useEdits(onEdited: (line: number) => void): { edits: Edits; feedback: Feedback | null } {
  const session = useExercise();
  const { playground } = usePage();
  const [feedback, setFeedback] = useState<Feedback | null>(null);
  const report = (isRejection: boolean) => (text: Feedback['text']) =>
    setFeedback((last) => ({ id: (last?.id ?? 0) + 1, isRejection, text }));
  const [announce, reject] = [report(false), report(true)];
  const program = () => session.state.code.program;
  const apply = (edit: Edit | null, describe: (strings: EditorStrings, line: number) => string): void => {
    if (edit === null) return reject(({ atEdge }) => atEdge);
    if (!edit.ok) return reject(({ rejected }) => rejected(edit.error));
    const before = session.state.code;
    session.edit({ ...before, program: edit.program });
    onEdited(edit.line);
    if (session.state.code === before) setFeedback(null);
    else announce((strings) => describe(strings, edit.line));
  };
  const change = (line: number, edit: () => Edit | null, describe: Parameters<typeof apply>[1]): void =>
    isEditable(session.exercise, program(), line) ? apply(edit(), describe) : reject(({ isFixed }) => isFixed(line));
  const toggleCrash = async (line: number): Promise<void> => {
    if (!isExecutable(program()[line - 1] ?? 'end')) return reject(({ neverRuns }) => neverRuns(line));
    const { client } = session.exercise;
    const instance = playground.store.getState().view.applications?.instances.find(({ host }) => host === client);
    const isSet = instance?.crashLine === line && !session.state.isRestarting;
    const outcome = await playground.session.send({ type: 'crashAtLine', client, line: isSet ? null : line });
    if (outcome.ok) announce(({ crashSet, crashCleared }) => (isSet ? crashCleared : crashSet(line)));
    else reject(() => outcome.reason);
  };
  const edits: Edits = {
    add: (name, afterLine) => apply(addStatement(program(), name, afterLine), ({ added }, line) => added(line)),
    move: (line, direction) => change(line, () => moveStatement(program(), line, direction), movedText),
    moveBefore: (line, beforeLine) => change(line, () => moveStatementBefore(program(), line, beforeLine), movedText),
    remove: (line) =>
      change(
        line,
        () => removeStatement(program(), line),
        ({ removed }) => removed(line),
      ),
    toggleCrash: (line) => void toggleCrash(line),
    undo: () => {
      if (session.state.earlier.length > 0) announce(({ undone }) => undone);
      session.undoEdit();
    },
    reset: () => {
      const before = session.state.code;
      session.edit(startingCode(session.exercise));
      if (session.state.code !== before) announce(({ wasReset }) => wasReset);
    },
  };
  return { edits, feedback };
}

function movedText({ moved }: EditorStrings, line: number): string {
  return moved(line);
}
