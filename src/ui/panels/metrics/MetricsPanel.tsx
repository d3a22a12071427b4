import { useMemo, useState } from 'react';
import { METRICS, partitionMetrics, seriesOf, type Metric, type MetricOwner } from '../../../projection/metrics/jmx.ts';
import { focusKey, isAwaitingFirstView } from '../../../app/store/selectors.ts';
import { usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { usePaletteHandle } from '../../context/palette-handles.ts';
import { LineChart, type NamedLine } from '../../charts/LineChart.tsx';
import { useSeries } from '../../charts/use-series.ts';
import { Icon } from '../../components/Icon.tsx';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';
import { consumerName, peerStyleOf, shortName } from './line-styles.ts';
import { groupMetrics } from './metric-groups.ts';
import { offsetLines, offsetSeriesNames, useReaders } from './offset-lines.ts';

const OWNERS: readonly MetricOwner[] = ['broker', 'controller', 'producer', 'consumer'];
/** The number of lines that are distinguishable in a small chart. */
const MAX_HOSTS = 5;

/** Charts Kafka's JMX metrics over virtual time. */
export function MetricsPanel() {
  return usePlayground(isAwaitingFirstView) ? null : <Metrics />;
}

function Metrics() {
  const strings = usePanelStrings();
  const focus = usePlayground(focusKey);
  const mode = usePlayground(({ view }) => view.run.mode);
  const owners = OWNERS.filter((one) => METRICS[mode][one].length > 0);
  const [chosen, setOwner] = useState<MetricOwner>('broker');
  const owner = owners.includes(chosen) ? chosen : 'broker';
  const [closed, setClosed] = useState<readonly string[]>([]);
  const hosts = useHosts(owner);
  const readers = useReaders(focus);
  const groups = useMemo(
    () =>
      groupMetrics(
        [...METRICS[mode][owner], ...(owner === 'consumer' && focus !== null ? partitionMetrics(focus) : [])],
        strings.metrics.keyMetrics,
      ),
    [mode, owner, focus, strings],
  );
  const first = groups[0]?.name;
  const isOpen = (name: string): boolean => (name === first) !== closed.includes(name);
  usePaletteHandle('metricRows', (way) =>
    setClosed(groups.map(({ name }) => name).filter((name) => (name === first) === (way === 'fold'))),
  );
  const open = groups.flatMap(({ name, metrics }) => (isOpen(name) ? metrics : []));
  const shown = hosts.slice(0, MAX_HOSTS);
  const { timesUs, series } = useSeries([
    ...offsetSeriesNames(focus, readers),
    ...open.flatMap((metric) => shown.map((host) => seriesOf(host, metric.id))),
  ]);
  const offsets = useMemo(
    () => offsetLines(strings, series, { key: focus, readers }),
    [strings, series, focus, readers],
  );
  return (
    <div className="metrics">
      {focus === null ? null : (
        <section className="sec">
          <h3>
            {strings.metrics.offsetsOf(focus)}
            <small>{strings.metrics.offsets}</small>
          </h3>
          <LineChart
            label={strings.metrics.offsetsOf(focus)}
            timesUs={timesUs}
            lines={offsets}
            height={132}
            fromZero={false}
            right={74}
            values="onRequest"
          />
        </section>
      )}
      <section className="sec">
        <div
          className="seg wide"
          role="radiogroup"
          aria-label={strings.metrics.whose}
          data-control={strings.metrics.whose}
        >
          {owners.map((one) => (
            <button key={one} type="button" role="radio" aria-checked={one === owner} onClick={() => setOwner(one)}>
              {strings.metrics.owners[one]}
            </button>
          ))}
        </div>
        <p className="note">
          {strings.metrics.windows[owner === 'producer' || owner === 'consumer' ? 'client' : 'broker']}
        </p>
        {hosts.length === 0 ? <p className="note">{strings.metrics.nobody[owner]}</p> : null}
        {hosts.length > MAX_HOSTS ? <p className="note">{strings.metrics.firstOf(MAX_HOSTS, hosts.length)}</p> : null}
      </section>
      {hosts.length === 0
        ? null
        : groups.map(({ name, metrics }) => (
            <section key={name} className="sec metric-group">
              <button
                type="button"
                className="metric-head mono"
                aria-expanded={isOpen(name)}
                onClick={() =>
                  setClosed(closed.includes(name) ? closed.filter((other) => other !== name) : [...closed, name])
                }
              >
                <Icon name={isOpen(name) ? 'minus' : 'plus'} size={11} />
                <span>{name}</span>
              </button>
              {isOpen(name)
                ? metrics.map((metric) => (
                    <MetricChart
                      key={metric.id}
                      metric={metric}
                      hosts={shown}
                      strings={strings}
                      timesUs={timesUs}
                      series={series}
                    />
                  ))
                : null}
            </section>
          ))}
    </div>
  );
}

/** Returns the hosts that have these metrics, as a memoised list. */
function useHosts(owner: MetricOwner): readonly string[] {
  const names = usePlayground(({ view }) =>
    ({
      broker: view.brokers,
      controller: view.quorum.servers,
      producer: view.producers,
      consumer: view.consumers.filter(({ share }) => share === undefined),
    })[owner]
      .map((row) => row.host)
      .join(' '),
  );
  return useMemo(() => (names === '' ? [] : names.split(' ')), [names]);
}

interface MetricChartProps {
  readonly metric: Metric;
  readonly hosts: readonly string[];
  readonly strings: PanelDictionary;
  readonly timesUs: readonly number[];
  readonly series: Readonly<Record<string, readonly number[]>>;
}

export function MetricChart({ metric, hosts, strings, timesUs, series }: MetricChartProps) {
  const name = /name=(.*?)(?:,clientId=.*)?$/.exec(metric.mbean)?.[1] ?? metric.attribute;
  const lines = useMemo(
    () =>
      hosts.map((host, i): NamedLine => ({
        id: host,
        name: metric.owner === 'consumer' ? consumerName(i) : shortName(host),
        values: series[seriesOf(host, metric.id)] ?? [],
        look: peerStyleOf(i),
        isStepped: metric.unit === 'count' && metric.from.kind === 'gauge',
      })),
    [hosts, series, metric],
  );
  return (
    <div className="metric">
      <p title={`${metric.mbean}, ${metric.attribute}`}>
        <b className="mono">{name}</b> <span className="dim">{strings.metrics.units[metric.unit]}</span>
      </p>
      <p className="metric-meaning">
        {strings.metrics.meanings[metric.id] ?? strings.metrics.meanings[metric.attribute] ?? ''}
      </p>
      <LineChart
        label={name}
        timesUs={timesUs}
        lines={lines}
        height={Math.max(56, 20 + hosts.length * 15)}
        right={66}
      />
    </div>
  );
}
