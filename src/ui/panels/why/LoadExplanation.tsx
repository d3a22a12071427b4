import { arithmeticOf, busiestGauge } from '../../../projection/load/finding.ts';
import { BROKER_RESOURCES } from '../../../projection/load-view.ts';
import { span } from '../../../projection/narration/sentence.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { loadTextOf } from '../../narrator/load-text.ts';
import { NarratedSentence } from '../../narrator/NarratedSentence.tsx';
import { GaugeTable } from '../../stage/load/GaugeDetails.tsx';
import { Remedies } from '../../stage/load/Remedies.tsx';
import '../../theme/load.css';

/** Explains what limits a run under load, from the effect to the cause. It follows the run. */
export function LoadExplanation() {
  const strings = usePanelStrings().load;
  const figures = usePlayground(({ view }) => view.load?.steadyFigures ?? null);
  const hardware = usePlayground(({ view }) => view.run.hardware);
  if (figures === null || hardware === undefined)
    return (
      <p className="empty">
        {strings.measuring} {strings.measuringAgain}
      </p>
    );
  const { bottleneck } = figures;
  const { claim, figures: sum, cause, effect } = loadTextOf(figures, hardware, strings);
  const sentences = bottleneck === null ? [`${claim}: ${sum}`, cause, effect] : [effect, `${claim}: ${sum}`, cause];
  const resource =
    bottleneck === null
      ? busiestGauge(figures.brokers)?.resource
      : BROKER_RESOURCES.find((one) => one === bottleneck.limit);
  const [broker] =
    resource === undefined
      ? []
      : figures.brokers
          .filter(({ host }) => bottleneck?.hosts.includes(host) ?? true)
          .toSorted((a, b) => b.gauges[resource].use - a.gauges[resource].use);
  const lacksBuffer = bottleneck !== null && arithmeticOf(figures, bottleneck, hardware).kind === 'buffer';
  const limit = lacksBuffer ? 'buffer' : (bottleneck?.limit ?? resource);
  const isBlocked = figures.producers.some(({ isHeldBack, bufferWaitShare }) => isHeldBack && bufferWaitShare > 0);
  return (
    <div className="load-details">
      {sentences.map((sentence, i) =>
        sentence === '' ? null : (
          <p key={i} className="load-sentence">
            <NarratedSentence sentence={[span('plain', sentence)]} />
          </p>
        ),
      )}
      <Remedies />
      {broker === undefined || resource === undefined ? null : (
        <>
          <GaugeTable broker={broker} resource={resource} isFull={bottleneck !== null} />
          <p>
            {(bottleneck?.hosts.length ?? 0) > 1 ? `${strings.details.mean} ` : ''}
            {strings.details.full}
          </p>
        </>
      )}
      {limit === undefined ? null : <p>{strings.details.metrics[limit]}</p>}
      {isBlocked ? <p>{strings.details.blocked}</p> : null}
    </div>
  );
}

/** Leads from a client's own state to the bottleneck, if one holds it back. */
export function BottleneckLink({ host }: { readonly host: string }) {
  const { playground } = usePage();
  const strings = usePanelStrings().load;
  const isHeldBack = usePlayground(({ view }) => view.load?.steadyFigures?.bottleneck?.client === host);
  return isHeldBack ? (
    <p className="why-moment">
      <button type="button" className="link" onClick={() => playground.requestExplanation({ kind: 'bottleneck' })}>
        {strings.details.whyClient}
      </button>
    </p>
  ) : null;
}
