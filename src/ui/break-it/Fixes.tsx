import { useBreakIt, useBreakItState, useOpenRun } from './use-break-it.ts';
import { Icon } from '../components/Icon.tsx';
import { runOfScenario } from '../../app/break-it/break-it.ts';
import { applyChanges, type ConfigChange } from '../../simulation/fixes-apply.ts';
import { usePanelStrings } from '../context/playground-context.tsx';

/** Shows the config changes that prevented the counterexample in a rerun. */
export function SuggestedFix() {
  const strings = usePanelStrings().breakIt;
  const { retry } = useBreakIt();
  const fix = useBreakItState((state) => state.status?.fix ?? null);
  const hasFailed = useBreakItState((state) => state.status?.error !== null);
  const violation = useBreakItState((state) => state.status?.result?.counterexample.violation);
  const isInherent = violation?.guarantee === 'processed-exactly-once' && violation.output === null;
  if (fix === null)
    return hasFailed ? null : <p className="break-card">{isInherent ? strings.noFixForConsumers : strings.noFix}</p>;
  const onRetry = (): void => {
    retry();
    // This button disappears with the result.
    document.querySelector<HTMLElement>('.break-progress button')?.focus();
  };
  return (
    <section className="break-card break-fix">
      <h3>
        <Icon name="shield" size={18} />
        {strings.fix(fix.changes.length)}
      </h3>
      <div className="break-row">
        <ChangeList changes={fix.changes} />
        <button type="button" className="btn break-retry" onClick={onRetry}>
          <Icon name="restart" size={16} />
          {strings.retry}
        </button>
      </div>
      <p>{fix.changes.map(({ name }) => strings.reasons[name]).join(' ')}</p>
      <small>{strings.verified}</small>
    </section>
  );
}

/** Lists the fixes that the search now applies to the user's cluster. */
export function AcceptedChanges() {
  const strings = usePanelStrings().breakIt;
  const { choose } = useBreakIt();
  const openRun = useOpenRun();
  const changes = useBreakItState((state) => state.changes);
  const scenario = useBreakItState((state) => state.scenario);
  if (changes.length === 0 || scenario === null) return null;
  // The scenario's story and claims describe it without the changes.
  const { captions: _, text: __, ...plain } = scenario;
  return (
    <section className="break-card">
      <p>{strings.changed}</p>
      <div className="break-row">
        <ChangeList changes={changes} />
        <button type="button" className="btn ghost" onClick={() => choose({ changes: [] })}>
          {strings.undoChanges}
        </button>
        <button
          type="button"
          className="btn"
          onClick={() => openRun(runOfScenario(applyChanges({ ...plain, claims: [] }, changes)))}
        >
          {strings.openChanged}
        </button>
      </div>
    </section>
  );
}

/** Shows a Kafka config as `name=value`, and any other change as a phrase. */
function Setting({ change, side }: { readonly change: ConfigChange; readonly side: 'before' | 'after' }) {
  const { otherChanges } = usePanelStrings().breakIt;
  return change.scope === 'cluster' || change.name === 'commit' ? (
    <b className={side}>{otherChanges[change.scope === 'cluster' ? change.name : 'commit'][side]}</b>
  ) : (
    <code className={side}>
      {change.name}={side === 'before' ? change.from : change.to}
    </code>
  );
}

function ChangeList({ changes }: { readonly changes: readonly ConfigChange[] }) {
  const strings = usePanelStrings().breakIt;
  return (
    <ul className="break-changes">
      {changes.map((change, i) => (
        <li key={i}>
          <span>
            {strings.scopes[change.scope]}
            {change.scope === 'topic' ? ` ${change.topic}` : change.scope === 'group' ? ` ${change.group}` : ''}
          </span>
          <Setting change={change} side="before" />
          <span aria-hidden="true">→</span>
          <span className="sr-only">{strings.changeTo}</span>
          <Setting change={change} side="after" />
          {change.scope === 'topic' && change.addedBrokers !== undefined ? (
            <span>{strings.addBrokers(change.addedBrokers)}</span>
          ) : null}
        </li>
      ))}
    </ul>
  );
}
