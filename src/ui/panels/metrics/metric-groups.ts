import type { Metric } from '../../../projection/metrics/jmx.ts';

interface MetricGroup {
  readonly name: string;
  readonly metrics: readonly Metric[];
}

/** The ids of the metrics that operators check first, in display order. */
const KEY_METRICS = [
  'UnderReplicatedPartitions',
  'MaxLag',
  'UnderMinIsrPartitionCount',
  'OfflinePartitionsCount',
  'FencedBrokerCount',
  'MessagesInPerSec',
  'records-lag-max',
  'records-consumed-rate',
];

/** Returns the key metrics as a first group named `keyName`, followed by the others grouped by MBean type. */
export function groupMetrics(metrics: readonly Metric[], keyName: string): readonly MetricGroup[] {
  const key = KEY_METRICS.flatMap((id) => metrics.filter((metric) => metric.id === id));
  const others = groupByMBean(metrics.filter((metric) => !key.includes(metric)));
  return key.length === 0 ? others : [{ name: keyName, metrics: key }, ...others];
}

/** Groups the metrics by MBean type, in table order. */
function groupByMBean(metrics: readonly Metric[]): readonly MetricGroup[] {
  const groups: { readonly name: string; readonly metrics: Metric[] }[] = [];
  for (const metric of metrics) {
    const name = metric.mbean.replace(/,name=.*$/, '').replace(/,client-id=[^,]*/, '');
    const known = groups.find((group) => group.name === name);
    if (known === undefined) groups.push({ name, metrics: [metric] });
    else known.metrics.push(metric);
  }
  return groups;
}
