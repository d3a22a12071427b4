import { useMemo, useState } from 'react';
import {
  METRICS,
  partitionMetrics,
  quotaMetrics,
  seriesOf,
  type Metric,
  type MetricOwner,
} from '../../../projection/metrics/jmx.ts';
import { focusKey } from '../../../app/store/selectors.ts';
import { usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { usePaletteHandle } from '../../context/palette-handles.ts';
import type { NamedLine } from '../../charts/LineChart.tsx';
import { TimelineChart } from './TimelineChart.tsx';
import { useSeries } from '../../charts/use-series.ts';
import { Icon } from '../../components/Icon.tsx';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';
import { consumerName, peerStyleOf, shortName } from './line-styles.ts';
import { groupMetrics } from './metric-groups.ts';
import { offsetLines, offsetSeriesNames, useReaders } from './offset-lines.ts';
import type { Selected } from '../../../scenario/links/view-state.ts';
import type { MeteredClient } from '../../../projection/metered-clients.ts';
import type { View } from '../../../projection/view.ts';
import { RadioSwitch } from '../../components/RadioSwitch.tsx';
import { hostsOf, partitionsOf } from '../../subject/subjects.ts';
import { useDerived } from '../../subject/use-subject.ts';

const OWNERS: readonly MetricOwner[] = ['broker', 'controller', 'producer', 'consumer'];
/** The number of lines that are distinguishable in a small chart. */
const MAX_HOSTS = 5;

/** The number of a topic's partitions whose offsets are charted. */
const MAX_PARTITIONS = 6;

/** Charts a thing's offsets and JMX metrics over virtual time. */
export function MetricsPanel({ subject }: { readonly subject: Selected | null }) {
  const strings = usePanelStrings();
  const focus = usePlayground(focusKey);
  const keys = useDerived(({ view }) =>
    partitionsOf(view, subject)
      .slice(0, MAX_PARTITIONS + 1)
      .map(({ key }) => key),
  );
  const hosts = useDerived(({ view }) => hostsByOwner(view, subject));
  const mode = usePlayground(({ view }) => view.run.mode);
  const owners = OWNERS.filter((one) => METRICS[mode][one].length > 0 && (subject === null || hosts[one].length > 0));
  const [chosen, setOwner] = useState<MetricOwner>(subject?.kind === 'quorum' ? 'controller' : 'broker');
  const owner = owners.includes(chosen) ? chosen : owners[0];
  return (
    <div className="metrics">
      {(subject === null && focus !== null ? [focus] : keys.slice(0, MAX_PARTITIONS)).map((key) => (
        <OffsetsChart key={key} partitionKey={key} />
      ))}
      {keys.length > MAX_PARTITIONS ? (
        <p className="empty">{strings.inspector.firstPartitions(MAX_PARTITIONS)}</p>
      ) : null}
      {owner === undefined ? (
        <p className="empty">{strings.inspector.noMetrics}</p>
      ) : (
        <>
          <section className="sec">
            {owners.length < 2 ? null : (
              <div data-control={strings.metrics.whose}>
                <RadioSwitch
                  className="wide"
                  label={strings.metrics.whose}
                  names={owners}
                  texts={strings.metrics.owners}
                  chosen={owner}
                  onChoose={setOwner}
                />
              </div>
            )}
            {keys.length === 0 ? null : <p className="note">{strings.inspector.metricsOfBrokers}</p>}
            <p className="note">
              {strings.metrics.windows[owner === 'producer' || owner === 'consumer' ? 'client' : 'broker']}
            </p>
            {hosts[owner].length === 0 ? <p className="note">{strings.metrics.noOwner[owner]}</p> : null}
            {hosts[owner].length > MAX_HOSTS ? (
              <p className="note">{strings.metrics.firstOf(MAX_HOSTS, hosts[owner].length)}</p>
            ) : null}
          </section>
          {hosts[owner].length === 0 ? null : <MetricGroups owner={owner} hosts={hosts[owner]} />}
        </>
      )}
    </div>
  );
}

/** Returns the thing's machines that have each kind of metrics. */
function hostsByOwner(view: View, subject: Selected | null): Readonly<Record<MetricOwner, readonly string[]>> {
  const own = hostsOf(view, subject);
  const among = (rows: readonly { readonly host: string }[]): readonly string[] =>
    rows.map(({ host }) => host).filter((host) => own?.includes(host) ?? true);
  return {
    broker: among(view.brokers),
    controller: among(view.quorum.servers),
    producer: among(view.producers),
    consumer: among(view.consumers.filter(({ share }) => share === undefined)),
  };
}

function OffsetsChart({ partitionKey: key }: { readonly partitionKey: string }) {
  const strings = usePanelStrings();
  const readers = useReaders(key);
  const { timesUs, series } = useSeries(offsetSeriesNames(key, readers));
  const lines = useMemo(() => offsetLines(strings, series, { key, readers }), [strings, series, key, readers]);
  return (
    <section className="sec">
      <h3>
        {strings.metrics.offsetsOf(key)}
        <small>{strings.metrics.offsets}</small>
      </h3>
      <TimelineChart
        label={strings.metrics.offsetsOf(key)}
        timesUs={timesUs}
        lines={lines}
        height={132}
        fromZero={false}
        legend={{ width: 74, values: 'onRequest' }}
      />
    </section>
  );
}

function MetricGroups({ owner, hosts }: { readonly owner: MetricOwner; readonly hosts: readonly string[] }) {
  const strings = usePanelStrings();
  const focus = usePlayground(focusKey);
  const mode = usePlayground(({ view }) => view.run.mode);
  const metered = useDerived(({ view }) => (owner === 'broker' ? meteredClientsOn(view, hosts) : []));
  const [closed, setClosed] = useState<readonly string[]>([]);
  const groups = useMemo(
    () =>
      groupMetrics(
        [
          ...METRICS[mode][owner],
          ...(owner === 'consumer' && focus !== null ? partitionMetrics(focus) : []),
          ...metered.flatMap(({ kind, clientId }) => quotaMetrics(kind, clientId)),
        ],
        strings.metrics.keyMetrics,
      ),
    [mode, owner, focus, metered, strings],
  );
  const first = groups[0]?.name;
  const isOpen = (name: string): boolean => (name === first) !== closed.includes(name);
  usePaletteHandle('metricRows', (way) =>
    setClosed(groups.map(({ name }) => name).filter((name) => (name === first) === (way === 'fold'))),
  );
  const open = groups.flatMap(({ name, metrics }) => (isOpen(name) ? metrics : []));
  const shown = hosts.slice(0, MAX_HOSTS);
  const { timesUs, series } = useSeries(open.flatMap((metric) => shown.map((host) => seriesOf(host, metric.id))));
  return groups.map(({ name, metrics }) => (
    <section key={name} className="sec metric-group">
      <button
        type="button"
        className="metric-head mono"
        aria-expanded={isOpen(name)}
        onClick={() => setClosed(closed.includes(name) ? closed.filter((other) => other !== name) : [...closed, name])}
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
  ));
}

/** Returns the client ids that any of these brokers has metrics for, each once. */
function meteredClientsOn({ brokers }: View, hosts: readonly string[]): readonly MeteredClient[] {
  const all = brokers.flatMap(({ host, meteredClients = [] }) => (hosts.includes(host) ? meteredClients : []));
  return [...new Map(all.map((one) => [`${one.kind} ${one.clientId}`, one])).values()];
}

/** Returns a chart's title. A broker's metric for a client is named after that client too. */
function titleOf({ mbean, attribute, owner }: Metric): string {
  const clientTag = owner === 'broker' ? /,client-id=.*/.exec(mbean)?.[0] : undefined;
  return clientTag === undefined
    ? (/name=(.*?)(?:,clientId=.*)?$/.exec(mbean)?.[1] ?? attribute)
    : attribute + clientTag;
}

interface MetricChartProps {
  readonly metric: Metric;
  readonly hosts: readonly string[];
  readonly strings: PanelDictionary;
  readonly timesUs: readonly number[];
  readonly series: Readonly<Record<string, readonly number[]>>;
}

export function MetricChart({ metric, hosts, strings, timesUs, series }: MetricChartProps) {
  const name = titleOf(metric);
  const consumers = useDerived(({ view }) => view.consumers.map(({ host }) => host));
  const lines = useMemo(
    () =>
      hosts.map((host, i): NamedLine => ({
        id: host,
        name: metric.owner === 'consumer' ? consumerName(consumers.indexOf(host)) : shortName(host),
        values: series[seriesOf(host, metric.id)] ?? [],
        look: peerStyleOf(i),
        isStepped: metric.unit === 'count' && metric.from.kind === 'gauge',
      })),
    [hosts, series, metric, consumers],
  );
  return (
    <div className="metric">
      <p title={`${metric.mbean}, ${metric.attribute}`}>
        <b className="mono">{name}</b> <span className="dim">{strings.metrics.units[metric.unit]}</span>
      </p>
      <p className="metric-meaning">
        {strings.metrics.meanings[metric.id] ??
          strings.metrics.meanings[name.replace(/,.*/, '')] ??
          strings.metrics.meanings[metric.attribute] ??
          ''}
      </p>
      <TimelineChart
        label={name}
        timesUs={timesUs}
        lines={lines}
        height={Math.max(56, 20 + hosts.length * 15)}
        legend={{ width: 66, values: 'always' }}
      />
    </div>
  );
}
