import type { IntendedRepair } from '../../lessons/on-call/intended-repair.ts';
import { DAMAGE_KINDS } from '../../lessons/on-call/order-ledger.ts';
import { weaknessesOf, type Outcome, type RepairDoubt, type Weakness } from '../../lessons/on-call/outcome.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { clockOf, placeText, stressText } from './case-text.ts';

/** Compares the learner's repair with the intended one: what was checked, each weaker guarantee, and the damage. */
export function RepairVerdict({ outcome }: { readonly outcome: Outcome }) {
  const { repairVerdict: strings, onCall } = usePanelStrings();
  const { verdict, recoveryMs, intended } = outcome;
  if (recoveryMs === null) return null;
  const weaknesses = weaknessesOf(outcome);
  const textOf = (weakness: Weakness): string => {
    if (weakness.kind === 'stress') return stressText(strings, weakness);
    if (weakness.kind === 'config') return strings.weakerConfig(weakness, strings.consequences[weakness.name]);
    const subject = weakness.subject.map((name) => placeText(onCall, name));
    return strings.guarantees[weakness.name]({ ...weakness, subject });
  };
  const doubtText = (doubt: RepairDoubt): string =>
    doubt.kind === 'config' ? strings.unknownConfig(doubt.name) : strings.doubts[doubt.kind];
  return (
    <section className="debrief-verdict">
      {verdict.outcome === 'passed' ? <p>{verdict.checked.map((check) => strings.checks[check]).join(' ')}</p> : null}
      {verdict.outcome === 'inconclusive'
        ? [...new Set(verdict.unchecked.map(doubtText))].map((text) => <p key={text}>{text}</p>)
        : null}
      {weaknesses.length === 0 ? null : (
        <>
          <h3>{strings.weaker}</h3>
          <ul>
            {weaknesses.map(textOf).map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </>
      )}
      {intended === null ? null : <DamageTable outcome={outcome} intended={intended} />}
    </section>
  );
}

function DamageTable({ outcome, intended }: { readonly outcome: Outcome; readonly intended: IntendedRepair }) {
  const { damage: strings } = usePanelStrings().repairVerdict;
  const { impact, verdict } = outcome;
  const failures = verdict.outcome === 'failed' ? verdict.failed : [];
  const avoidable = failures.flatMap((failure) => (failure.kind === 'damage' ? failure.damage : []));
  if (DAMAGE_KINDS.every((kind) => impact[kind] === 0)) return null;
  return (
    <table>
      {avoidable.length > 0 && impact.lost < intended.impact.lost ? <caption>{strings.trade}</caption> : null}
      <thead>
        <tr>
          <th scope="col">{strings.heading}</th>
          <th scope="col">{strings.yours}</th>
          <th scope="col">{strings.intended(clockOf(intended.atMs))}</th>
        </tr>
      </thead>
      <tbody>
        {DAMAGE_KINDS.filter((kind) => impact[kind] + intended.impact[kind] > 0).map((kind) => (
          <tr key={kind}>
            <th scope="row">{strings.kinds[kind]}</th>
            <td data-avoidable={avoidable.includes(kind)}>
              {avoidable.includes(kind) ? strings.tooMany(impact[kind]) : impact[kind]}
            </td>
            <td>{intended.impact[kind]}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
