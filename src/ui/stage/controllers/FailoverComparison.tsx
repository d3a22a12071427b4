import type { FailoverView } from '../../../projection/quorum/failover-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { openLevel } from '../shared/open-level.ts';
import { SubjectMark } from '../shared/SubjectMark.tsx';
import { useSubject } from '../shared/use-subject.ts';

const NO_FAILOVERS: readonly FailoverView[] = [];

/** Shows the work of the run's new controllers side by side, with their times to one scale. */
export function FailoverComparison() {
  const { store } = usePage().playground;
  const strings = usePanelStrings().controllers.failovers;
  const failovers = usePlayground(({ stageStory }) => stageStory?.failovers ?? NO_FAILOVERS);
  const subject = useSubject({ kind: 'failovers' });
  const longestUs = Math.max(1, ...failovers.map(({ totalUs }) => totalUs));
  return (
    <div className="failover-comparison">
      <header>
        <h2>{strings.title}</h2>
        <button
          type="button"
          className="btn"
          onClick={({ currentTarget }) => openLevel(store, { level: 'controllers' }, currentTarget)}
        >
          <Icon name="chevronLeft" size={12} />
          {strings.back}
        </button>
      </header>
      <div className="failovers" data-subject={subject}>
        {failovers.map((failover) => (
          <Failover key={failover.electedUs} failover={failover} longestUs={longestUs} />
        ))}
        {failovers.length < 2 ? <p className="control-card failover-note">{strings.awaited}</p> : null}
      </div>
      <p className="control-note">{strings.method}</p>
      <SubjectMark scene={failovers} />
    </div>
  );
}

function Failover({ failover, longestUs }: { readonly failover: FailoverView; readonly longestUs: number }) {
  const strings = usePanelStrings().controllers.failovers;
  const { id, partitionCount, readCount, loadUs, totalUs, leaderCount, logEndOffset } = failover;
  const parts =
    logEndOffset === null
      ? ([
          { look: 'load', text: strings.read(readCount), us: loadUs },
          { look: 'write', text: strings.elected(leaderCount), us: roundedUs(totalUs) - roundedUs(loadUs) },
        ] as const)
      : ([
          { look: 'load', text: strings.hadLog(logEndOffset), us: 0 },
          { look: 'write', text: strings.committed, us: totalUs },
        ] as const);
  return (
    <section className="control-card failover" aria-label={strings.partitions(partitionCount)}>
      <h3>{strings.partitions(partitionCount)}</h3>
      <p className="control-note">{logEndOffset === null ? strings.ofBroker(id) : strings.ofController(id)}</p>
      <p className="control-figure">{strings.duration(totalUs)}</p>
      <div className="failover-bar" aria-hidden="true">
        {parts.map(({ look, us }) =>
          us === 0 ? null : <i key={look} className={look} style={{ width: `${(100 * us) / longestUs}%` }} />,
        )}
      </div>
      <dl>
        {parts.map(({ look, text, us }) => (
          <div key={look}>
            <dt>
              <i className={look} />
              {text}
            </dt>
            <dd>{strings.duration(us)}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

/** Rounds to the whole milliseconds that are shown, so that the parts add up to the total. */
function roundedUs(us: number): number {
  return Math.round(us / 1000) * 1000;
}
