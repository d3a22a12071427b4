import { useState } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import {
  codeResultOf,
  decodeResultLink,
  encodeResultLink,
  MAX_NAME_CHARS,
  resultOf,
} from '../../lessons/results/result-link.ts';
import { Field, Modal } from '../components/Modal.tsx';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { LinkOrFile } from './LinkOrFile.tsx';
import { useLessons, useOpenExercise } from './use-lesson.ts';

export function HandInButton({ className }: { readonly className: string }) {
  const { store } = usePage().playground;
  return (
    <button type="button" className={className} onClick={() => setUiState(store, { dialog: 'handIn' })}>
      {usePanelStrings().teaching.handIn}
    </button>
  );
}

/** Makes the link that a learner sends to the teacher. */
export function HandInDialog() {
  const { store } = usePage().playground;
  const { teaching, code } = usePanelStrings();
  const open = useLessons((state) => state.open);
  const exercise = useOpenExercise();
  const [name, setName] = useState('');
  const [headUs] = useState(() => store.getState().view.nowUs);
  const result =
    exercise === null
      ? open && resultOf(open, name, headUs)
      : codeResultOf(exercise.lesson, { ...exercise.state, seed: exercise.run.seed }, name);
  if (result === null) return null;
  const isUnfinished = open === null ? exercise?.hasPassed !== true : result.goalsUs.length < open.reached.length;
  const link = encodeResultLink(result);
  return (
    <Modal title={teaching.handIn}>
      <p className="note">{open === null ? code.handInHint : teaching.handInHint}</p>
      {isUnfinished ? <p>{open === null ? code.notPassed : teaching.unfinished}</p> : null}
      <Field label={teaching.yourName}>
        <input
          value={name}
          maxLength={MAX_NAME_CHARS}
          autoComplete="name"
          onChange={(event) => setName(event.currentTarget.value)}
        />
      </Field>
      {decodeResultLink(link).ok ? (
        <LinkOrFile fragment={link} fileName="result.txt" />
      ) : (
        <p role="alert">{teaching.runTooLong}</p>
      )}
    </Modal>
  );
}
