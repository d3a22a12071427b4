import { usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { StepSlider } from '../../components/StepSlider.tsx';
import { Choice } from './Choice.tsx';
import { useAlterGroup } from './use-alter-group.ts';
import { tallyOf } from '../../../projection/processing-view.ts';
import { useGuard } from '../../components/use-guard.ts';

const WORK_MS = [0, 20, 100, 300, 1000, 3000, 10_000];
/** Percentages are used so that values increase to the right, as on the other sliders. */
const FAILING_PERCENT = [0, 1, 2, 5, 10, 20, 50];
const COMMITS = ['auto', 'beforeProcessing', 'afterProcessing', 'never'] as const;

/** Controls the members' processing time, failure rate and commit strategy. */
export function MemberControls({ groupId }: { readonly groupId: string }) {
  const guard = useGuard();
  const strings = usePanelStrings();
  const alter = useAlterGroup(groupId);
  const consumers = usePlayground((state) => state.view.consumers);
  const processing = usePlayground((state) => state.view.processing.find((row) => row.groupId === groupId));
  const tally = processing === undefined ? null : tallyOf(processing.partitions);
  const own = consumers.filter((row) => row.group === groupId);
  const [first] = own;
  if (first === undefined) return null;
  const { clients } = strings;
  const { processingMs, failEvery, commit } = first.application;
  const works = own.map((row) => row.application.processingMs);
  const [min, max] = [Math.min(...works), Math.max(...works)];
  const failedCount = own.reduce((sum, row) => sum + row.application.failedCount, 0);
  return (
    <section {...guard('clients')} className="sec controls">
      <h3>{clients.memberControls}</h3>
      <StepSlider
        label={strings.dialog.processing}
        value={processingMs}
        steps={WORK_MS}
        isMixed={min !== max}
        format={(ms) => (min === max ? String(ms) : `${min}–${max}`)}
        onChange={(ms) => alter({ processingMs: ms })}
      />
      {own.some(({ processor }) => processor !== undefined) ? null : (
        <>
          <StepSlider
            label={clients.failures}
            hint={clients.failuresHint}
            value={inverse(failEvery)}
            steps={FAILING_PERCENT}
            isMixed={own.some((row) => row.application.failEvery !== failEvery)}
            format={(percent) => clients.failsEvery(Math.round(inverse(percent)))}
            onChange={(percent) => alter({ failEvery: Math.round(inverse(percent)) })}
          />
          {failedCount === 0 ? null : <p className="note">{clients.failedSoFar(failedCount)}</p>}
          <Choice
            label={strings.dialog.commits}
            value={commit}
            options={COMMITS}
            textOf={(option) => clients.commitShort[option]}
            onPick={(option) => alter({ commit: option })}
          />
          <p className="note">{clients.commitNotes[commit]}</p>
        </>
      )}
      {tally === null ? null : (
        <dl className="facts delivery">
          {(['processed', 'repeated', 'skipped'] as const).map((what) => (
            <div key={what} className={what !== 'processed' && tally[`${what}Count`] > 0 ? 'bad' : undefined}>
              <dt>{clients.delivery[what]}</dt>
              <dd>{tally[`${what}Count`]}</dd>
            </div>
          ))}
        </dl>
      )}
    </section>
  );
}

/** Converts between "one in n" and a percentage. Zero means never in both. */
function inverse(number: number): number {
  return number === 0 ? 0 : 100 / number;
}
