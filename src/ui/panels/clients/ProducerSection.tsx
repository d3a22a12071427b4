import { METRICS, seriesOf, type Metric } from '../../../projection/metrics/jmx.ts';
import type { ProducerInternalsView } from '../../../projection/producer/producer-view.ts';
import { usePlayground, usePage, usePanelStrings } from '../../context/playground-context.tsx';
import { useSeries } from '../../charts/use-series.ts';
import { MetricChart } from '../metrics/MetricsPanel.tsx';
import { WhyButton } from '../why/WhyButton.tsx';
import { ProducerControls } from './ProducerControls.tsx';
import { TransactionSection } from './TransactionSection.tsx';
import { offeredLevels, showLevel } from '../../../app/store/levels.ts';
import { shownSender } from '../../../app/store/shown-producer.ts';
import { focusPartition } from '../../../app/store/selectors.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { SendBox } from '../../messages/SendBox.tsx';
import { StartFailure } from '../../components/StartFailure.tsx';

/** The metrics that the workload and the batching configs affect. */
const SHOWN: readonly string[] = [
  'request-rate',
  'records-per-request-avg',
  'batch-size-avg',
  'compression-rate-avg',
  'record-queue-time-avg',
  'request-latency-avg',
];
const CHARTS: readonly Metric[] = SHOWN.flatMap((id) => METRICS.kraft.producer.filter((metric) => metric.id === id));

/** Shows a producer's send box, workload and metrics. */
export function ProducerSection({ host }: { readonly host: string }) {
  const strings = usePanelStrings();
  const inside = usePlayground((state) => (state.clients?.producer?.host === host ? state.clients.producer : null));
  const process = usePlayground((state) => state.view.producers.find((row) => row.host === host)?.process ?? 'off');
  const { timesUs, series } = useSeries(CHARTS.map((metric) => seriesOf(host, metric.id)));
  const identity = inside === null ? strings.stage.processes[process] : identityOf(strings.clients, inside);
  return (
    <>
      <section className="sec">
        <h3 className="f15">
          {host}
          <small key={identity}>{identity}</small>
          <WhyButton question={{ kind: 'machine', host }} about={host} />
        </h3>
        <StartFailure host={host} />
        <SendAndTrace host={host} />
        {inside === null ? <p className="dim">{strings.clients.notRunning}</p> : null}
        <OpenCloseUp host={host} />
      </section>
      {inside?.transaction === undefined || inside.transaction === null ? null : (
        <TransactionSection host={host} transaction={inside.transaction} />
      )}
      <ProducerControls host={host} />
      <section className="sec">
        <h3>{strings.clients.effects}</h3>
        {CHARTS.map((metric) => (
          <MetricChart
            key={metric.id}
            metric={metric}
            hosts={[host]}
            strings={strings}
            timesUs={timesUs}
            series={series}
          />
        ))}
      </section>
    </>
  );
}

function OpenCloseUp({ host }: { readonly host: string }) {
  const { store } = usePage().playground;
  const { openCloseUp } = usePanelStrings().clients;
  const isOffered = usePlayground(
    (state) =>
      offeredLevels(state).includes('producer') &&
      (state.uiState.level !== 'producer' || shownSender(state)?.host !== host),
  );
  return isOffered ? (
    <button
      type="button"
      className="btn open-close-up"
      onClick={() => showLevel(store, { level: 'producer', chosenProducer: host })}
    >
      {openCloseUp}
    </button>
  ) : null;
}

/** The producer's send box. The panel then shows the message's journey. */
function SendAndTrace({ host }: { readonly host: string }) {
  const { store } = usePage().playground;
  const producer = usePlayground(({ view }) => view.producers.find((row) => row.host === host));
  const partition = usePlayground(focusPartition);
  const trace = (value: string, atUs: number): void =>
    setUiState(store, {
      clients: { record: { kind: 'sent', client: host, value, atUs } },
    });
  return producer === undefined ? null : (
    <SendBox producer={producer} partition={partition} hasOptions onSent={trace} />
  );
}

function identityOf(
  strings: ReturnType<typeof usePanelStrings>['clients'],
  { producerId }: ProducerInternalsView,
): string {
  if (producerId === null) return strings.notIdempotent;
  return producerId.producerId < 0
    ? strings.noProducerId
    : strings.producerId(producerId.producerId, producerId.producerEpoch);
}
