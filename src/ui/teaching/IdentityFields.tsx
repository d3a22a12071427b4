import { MAX_NAME_CHARS } from '../../lessons/results/result-link.ts';
import { isSameLearner, isUnnamed, type Identity } from '../../lessons/work/identity.ts';
import type { Learner } from '../../lessons/work/learners.ts';
import { Field } from '../components/Modal.tsx';
import { useLearners } from '../lessons/page-work.ts';

interface IdentityFieldsProps {
  readonly labels: Identity;
  readonly typed: Identity;
  readonly onChange: (typed: Identity) => void;
}

/** Asks for a name and a student number. The browser must not suggest those of the previous learner. */
export function IdentityFields({ labels, typed, onChange }: IdentityFieldsProps) {
  return (
    <div className="teaching-row hand-in-names">
      {(['name', 'studentNumber'] as const).map((field) => (
        <Field key={field} label={labels[field]}>
          <input
            value={typed[field]}
            maxLength={MAX_NAME_CHARS}
            autoComplete="off"
            onChange={(event) => onChange({ ...typed, [field]: event.currentTarget.value })}
          />
        </Field>
      ))}
    </div>
  );
}

/** Returns the typed identity. A student number alone keeps the name of the learner who already has it. */
export function completed({ name, studentNumber }: Identity, existing: Learner | undefined): Identity {
  return { name: name.trim() || (existing?.identity.name ?? ''), studentNumber: studentNumber.trim() };
}

/** Returns the named learner with this identity, unless there is none or it is the open one. */
export function useOtherLearner(identity: Identity): Learner | undefined {
  return useLearners(({ all, open }) =>
    isUnnamed(identity) || isSameLearner(identity, open.identity)
      ? undefined
      : all.find((learner) => isSameLearner(learner.identity, identity)),
  );
}
