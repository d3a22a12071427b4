import { ALERTS } from '../../lessons/on-call/alerts.ts';
import { durationOf, SHIFT_MS } from '../../lessons/on-call/attempt.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import { useCase, useCaseState } from './use-case.ts';
import { SHOWN_IMPACT, clockOf, minutesOf } from './case-text.ts';

const SHIFT_WARNING_MS = 15 * 60_000;

/** Shows whether the alert is firing, and what the incident has cost so far. */
export function AlertCard() {
  const strings = usePanelStrings().onCall;
  const inLanguage = useLocalize();
  const { alert } = useCase().session.plan;
  const { snapshot, isEnding, returnedMs, diagnosis } = useCaseState((state) => state);
  const { firing, impact, nowMs, alertMs, elapsedMs } = snapshot;
  const sinceMs = firing.get(alert);
  // Other alerts would hint at the cause, so they appear only once they alone keep the case open.
  const [shown] = sinceMs === undefined ? firing.keys() : [alert];
  const status = (): string => {
    if (isEnding) return strings.watching;
    if (shown === undefined) return diagnosis === null ? strings.nameToClose : strings.readyToClose;
    if (shown !== alert) return strings.otherAlert(inLanguage(ALERTS[shown].title));
    const last = snapshot.changes.at(-1);
    if (last !== undefined && nowMs < last.atMs + durationOf(last.action) + 60_000) return strings.letTimePass;
    return returnedMs === null ? strings.goal : strings.returned(clockOf(returnedMs));
  };
  return (
    <>
      <section className="case-alert" data-firing={shown !== undefined} role="status">
        <b>
          <Icon name={sinceMs === undefined ? 'check' : 'bell'} size={13} />
          {sinceMs === undefined ? strings.cleared : strings.firingSince(clockOf(sinceMs))}
        </b>
        <h2>{inLanguage(ALERTS[alert].title)}</h2>
        <p>{status()}</p>
        <small>{inLanguage(ALERTS[shown ?? alert].rule)}</small>
        {SHIFT_MS - elapsedMs > SHIFT_WARNING_MS ? null : (
          <p>{strings.shiftEnds(clockOf(nowMs - elapsedMs + SHIFT_MS))}</p>
        )}
      </section>
      <ul className="case-impact">
        <li>
          <b>{minutesOf(nowMs - alertMs)}</b> {strings.sinceAlert}
        </li>
        {SHOWN_IMPACT.map((kind) => (
          <li key={kind} data-harmed={impact[kind] > 0}>
            <b>{impact[kind]}</b> {strings.impact[kind]}
          </li>
        ))}
      </ul>
    </>
  );
}
