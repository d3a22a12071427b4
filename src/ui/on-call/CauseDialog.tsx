import { useState } from 'react';
import { DIAGNOSES, DIAGNOSIS_GROUPS, DIAGNOSIS_NAMES, type Diagnosis } from '../../lessons/on-call/diagnoses.ts';
import { Modal } from '../components/Modal.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import { useCase } from './use-case.ts';
import { PlaceField } from './PlaceField.tsx';

/** Lets the learner name the cause and its place, or give up. */
export function CauseDialog({ onDone }: { readonly onDone: () => void }) {
  const strings = usePanelStrings().onCall;
  const inLanguage = useLocalize();
  const { session } = useCase();
  const [answer, setAnswer] = useState<Diagnosis | null>(session.state.diagnosis);
  const submit = (): void => {
    onDone();
    if (answer !== null) session.nameCause(answer);
  };
  const giveUp = (): void => {
    onDone();
    session.giveUp();
  };
  return (
    <Modal
      help="learn/on-call"
      title={strings.whatCaused}
      submit={strings.submitAnswer}
      footnote={session.state.snapshot.firing.size === 0 ? strings.answerCloses : strings.whenDebrief}
      disabled={answer === null}
      onSubmit={submit}
      alternative={
        <button type="button" className="btn ghost" onClick={giveUp}>
          {strings.giveUp}
        </button>
      }
    >
      <div className="case-causes case-wide">
        {DIAGNOSIS_GROUPS.map((group) => (
          <fieldset key={group}>
            <legend>{strings.groups[group]}</legend>
            {DIAGNOSIS_NAMES.filter((name) => DIAGNOSES[name].group === group).map((name) => (
              <label key={name}>
                <input
                  type="radio"
                  name="cause"
                  checked={answer?.name === name}
                  onChange={() => setAnswer({ name, place: DIAGNOSES[name].places.map(() => '') })}
                />
                {inLanguage(DIAGNOSES[name].label)}
              </label>
            ))}
          </fieldset>
        ))}
      </div>
      <div className="case-place">
        {answer === null
          ? null
          : DIAGNOSES[answer.name].places.map((names, i) => (
              <PlaceField
                key={i}
                label={i === 0 ? inLanguage(DIAGNOSES[answer.name].where) : strings.fields.to}
                names={names}
                value={answer.place[i] ?? ''}
                onChange={(value) => setAnswer({ ...answer, place: answer.place.with(i, value) })}
              />
            ))}
      </div>
    </Modal>
  );
}
