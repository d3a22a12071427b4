import type { CompressionView, ConsumerView, ProducerView } from '../../projection/machines-view.ts';
import type { GroupView } from '../../projection/groups-view.ts';
import { valuesOf } from '../../projection/metrics/history.ts';
import { committedSeries, offsetSeries, seriesOf } from '../../projection/metrics/jmx.ts';
import { countBelow } from '../../projection/packed-list.ts';
import { clientConfigValue } from '../../projection/configs/config-rows.ts';
import type { EvaluationContext } from './evaluation-context.ts';
import type { ExpressionFunction } from './functions.ts';
import { countMissingRecords } from './partitions.ts';
import type { Value } from './value.ts';
import { consumerLagOf, nextOffsetsOf } from '../../projection/leading-replica.ts';
import { highWatermarkOf } from '../../projection/committed.ts';

/** Expression functions for producers, consumers, groups and their metrics. */
export const CLIENT_FUNCTIONS = {
  acknowledged: producerFunction((one) => one.acknowledgedCount),
  failed: producerFunction((one) => one.failedCount),
  waiting: producerFunction((one) => one.waitingRecordCount),
  inFlight: producerFunction((one) => one.inFlightCount),
  producerError: producerFunction((one) => one.lastError),
  transactionState: producerFunction((one) => one.transactionState),
  missing: { min: 1, max: 1, read: (evidence, [client]) => countMissingRecords(evidence, client) },
  shrunkTo: compressionFunction((one) => one.compressedBytes / one.recordBytes),
  codecMicros: compressionFunction((one) => one.cpuUs / (one.recordBytes / 1024)),
  processed: consumerFunction((one) => one.application?.processedCount ?? null),
  work: consumerFunction((one) => one.application.processingMs),
  unprocessed: consumerFunction((one) => one.application.waitingCount),
  commitTime: consumerFunction((one) => one.application.commit),
  blockedAt: consumerFunction((one) => one.application.blockedAt?.offset ?? null),
  step: consumerFunction((one) => one.processor?.step ?? null),
  groupOf: consumerFunction((one) => one.group),
  received: {
    min: 1,
    max: 1,
    read: ({ happened }, [name]) =>
      happened('RecordsConsumed').flatMap(({ event }) =>
        event.type === 'RecordsConsumed' && event.client === name ? event.values : [],
      ),
  },
  assigned: consumerFunction((one) => one.positions.map(({ key }) => key)),
  position: {
    min: 2,
    max: 2,
    read: ({ view }, [name, key]) =>
      view.consumers.find((one) => one.name === name)?.positions.find((one) => one.key === key)?.position ?? null,
  },
  setting: {
    min: 2,
    max: 2,
    read: ({ view }, [name, config]) => {
      const value = clientConfigValue(view, String(name), String(config));
      return value === null || value === '' || Number.isNaN(Number(value)) ? value : Number(value);
    },
  },
  hasSetting: {
    min: 3,
    max: 3,
    read: ({ view }, [name, config, wanted]) => {
      const normalized = (value: unknown): string => (config === 'acks' && value === 'all' ? '-1' : String(value));
      return normalized(clientConfigValue(view, String(name), String(config))) === normalized(wanted);
    },
  },
  members: groupFunction((one) => one.members.length),
  idle: groupFunction((one) => one.members.filter(({ assignment }) => assignment.length === 0).length),
  generation: groupFunction((one) => one.generationId),
  isAssigned: { min: 1, max: 1, read: ({ view }, [id]) => isAssigned(view, id) },
  groupState: groupFunction((one) => one.state),
  repeated: tallyFunction('repeatedCount'),
  skipped: tallyFunction('skippedCount'),
  lag: {
    min: 1,
    max: 2,
    read: ({ view }, [group, key]) => {
      const found = view.groups.find((one) => one.groupId === group);
      return (key === undefined ? found?.lag : found?.offsets.find((one) => one.key === key)?.lag) ?? null;
    },
  },
  positionLag: {
    min: 1,
    max: 1,
    read: ({ view }, [group]) => {
      const members = view.consumers.filter((one) => one.group === group);
      const placed = members.flatMap((one) => nextOffsetsOf(view, one)).filter(({ position }) => position !== null);
      // A partition has no position while its consumer joins, but its records are still unread.
      const waiting = (view.groups.find(({ groupId }) => groupId === group)?.offsets ?? []).flatMap(
        ({ key, committedOffset }) =>
          committedOffset === null || placed.some((one) => one.key === key)
            ? []
            : Math.max(0, highWatermarkOf(view, key) - committedOffset),
      );
      const lags = [...members.map((one) => consumerLagOf(view, one)), ...waiting];
      return members.length === 0 ? null : lags.reduce((sum, lag) => sum + lag);
    },
  },
  peakLag: {
    min: 1,
    max: 1,
    read: (evidence, given) => groupFunction((group) => peakLagOf(evidence, group)).read(evidence, given),
  },
  committed: {
    min: 2,
    max: 2,
    read: ({ view }, [group, key]) =>
      view.groups.find((one) => one.groupId === group)?.offsets.find((one) => one.key === key)?.committedOffset ?? null,
  },
  metric: {
    min: 2,
    max: 2,
    read: ({ metrics: recorded, view }, [host, id]) => {
      const metrics = recorded();
      const sample = metrics.timesUs.findLastIndex((atUs) => atUs <= view.nowUs);
      const value = metrics.series.get(seriesOf(String(host), String(id)))?.at(sample);
      return value ?? null;
    },
  },
} satisfies Readonly<Record<string, ExpressionFunction>>;

/**
 * Returns the group's highest lag since the lesson opened, including now. As in `lag`, a partition without a committed
 * offset has no lag.
 */
function peakLagOf(
  { metrics: recorded, openedUs, view }: EvaluationContext,
  { groupId, offsets, lag }: GroupView,
): number {
  const metrics = recorded();
  const [from, to] = [
    countBelow(metrics.timesUs, Number, openedUs),
    countBelow(metrics.timesUs, Number, view.nowUs + 1),
  ];
  const lags: number[] = [];
  for (const { key } of offsets) {
    const committed = valuesOf(metrics, committedSeries(key, groupId), { from, to });
    for (const [i, logEnd] of valuesOf(metrics, offsetSeries(key, 'logEnd'), { from, to }).entries()) {
      const behind = logEnd - (committed[i] ?? Number.NaN);
      lags[i] = (lags[i] ?? 0) + (Number.isNaN(behind) ? 0 : behind);
    }
  }
  return Math.max(lag, ...lags);
}

function producerFunction(read: (producer: ProducerView) => Value): ExpressionFunction {
  return {
    min: 1,
    max: 1,
    read: ({ view }, [name]) =>
      orNull(
        view.producers.find((one) => one.name === name),
        read,
      ),
  };
}

/** Defines a function of a producer's compression statistics, which is null until something has been compressed. */
function compressionFunction(read: (compression: CompressionView) => number): ExpressionFunction {
  return producerFunction(({ compression }) =>
    compression === null || compression.recordBytes === 0 ? null : read(compression),
  );
}

function consumerFunction(read: (consumer: ConsumerView) => Value): ExpressionFunction {
  return {
    min: 1,
    max: 1,
    read: ({ view }, [name]) =>
      orNull(
        view.consumers.find((one) => one.name === name),
        read,
      ),
  };
}

function groupFunction(read: (group: GroupView) => Value): ExpressionFunction {
  return {
    min: 1,
    max: 1,
    read: ({ view }, [id]) =>
      orNull(
        view.groups.find((one) => one.groupId === id),
        read,
      ),
  };
}

/** Defines a function that adds up one count of a group's tally over its partitions. */
function tallyFunction(count: 'repeatedCount' | 'skippedCount'): ExpressionFunction {
  return {
    min: 1,
    max: 1,
    read: ({ view }, [id]) =>
      orNull(
        view.processing.find((one) => one.groupId === id),
        ({ partitions }) => partitions.reduce((sum, one) => sum + one[count], 0),
      ),
  };
}

function orNull<T>(found: T | undefined, read: (found: T) => Value): Value {
  return found === undefined ? null : read(found);
}

/** Returns whether a group is stable, and each of its running members has received its assignment. */
function isAssigned({ groups, consumers }: EvaluationContext['view'], id: Value | undefined): boolean | null {
  const group = groups.find(({ groupId }) => groupId === id);
  if (group === undefined) return null;
  const hasReceived = ({ host, assignment }: GroupView['members'][number]): boolean => {
    const consumer = consumers.find((one) => one.host === host);
    if (consumer?.process !== 'running') return true;
    const { member, positions } = consumer;
    return (
      member?.state === 'STABLE' &&
      positions.length === assignment.length &&
      positions.every(({ key }) => assignment.includes(key))
    );
  };
  return ['Stable', 'Empty'].includes(group.state) && group.members.every(hasReceived);
}
