import { useCallback, useState } from 'react';
import { ALERTS, SHOP_METRICS } from '../../lessons/on-call/alerts.ts';
import type { Chart } from '../../lessons/on-call/charts.ts';
import { METRICS } from '../../projection/metrics/jmx.ts';
import { Field, Modal } from '../components/Modal.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { useLatestResult } from '../logs/use-latest-result.ts';
import { useCase, useCaseState, useCaseSecond } from './use-case.ts';
import { MetricChart } from './MetricChart.tsx';

/** The dashboard draws this metric for each broker, which shows the gap of one that is down. */
const METRIC_BY_BROKER = 'MessagesInPerSec';
const METRIC_OWNERS = ['shop', 'broker', 'controller', 'producer', 'consumer'] as const;

function useCharts(metrics: readonly string[]): {
  readonly charts: readonly Chart[];
  readonly marksMs: readonly number[];
} {
  const { worker } = useCase().session;
  const charts = useLatestResult(
    useCallback(() => worker.call('readCharts', metrics), [worker, metrics]),
    useCaseSecond(),
  );
  return { charts: charts ?? [], marksMs: useCaseState(({ snapshot }) => snapshot.changes).map(({ atMs }) => atMs) };
}

/** Shows the four charts of the alert. */
export function Dashboard({ onPick }: { readonly onPick: (atMs: number) => void }) {
  const { charts, marksMs } = useCharts(ALERTS[useCase().session.plan.alert].charts);
  return (
    <div className="case-charts">
      {charts.map((chart, i) => (
        <MetricChart
          key={chart.metric}
          chart={chart}
          shows={chart.metric === METRIC_BY_BROKER ? 'sources' : 'total'}
          isAlert={i === 0 || chart.metric === SHOP_METRICS.repeated}
          marksMs={marksMs}
          onPick={onPick}
        />
      ))}
    </div>
  );
}

/** Shows any metric for each machine that reports it. */
export function AllMetricsDialog() {
  const strings = usePanelStrings().onCall;
  const [metrics, setMetrics] = useState(ALERTS[useCase().session.plan.alert].charts.slice(0, 1));
  const { charts, marksMs } = useCharts(metrics);
  return (
    <Modal help="learn/on-call" title={strings.allMetrics}>
      <Field label={strings.metric} hint={strings.gapNote}>
        <select value={metrics[0]} onChange={({ currentTarget }) => setMetrics([currentTarget.value])}>
          {METRIC_OWNERS.map((owner) => (
            <optgroup key={owner} label={strings.owners[owner]}>
              {(owner === 'shop' ? Object.values(SHOP_METRICS) : METRICS.kraft[owner].map(({ id }) => id)).map((id) => (
                <option key={id}>{id}</option>
              ))}
            </optgroup>
          ))}
        </select>
      </Field>
      <div className="case-source case-wide">
        {charts.map((chart) => (
          <MetricChart key={chart.metric} chart={chart} shows="sources" marksMs={marksMs} />
        ))}
      </div>
    </Modal>
  );
}
