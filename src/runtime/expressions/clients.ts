import type { CompressionView, ConsumerView, ProducerView } from '../../projection/machines-view.ts';
import type { GroupView } from '../../projection/groups-view.ts';
import { valuesOf } from '../../projection/metrics/history.ts';
import { committedSeries, offsetSeries, seriesOf } from '../../projection/metrics/jmx.ts';
import { countBelow } from '../../projection/packed-list.ts';
import { configRows } from '../../projection/configs/config-rows.ts';
import type { Evidence } from './evidence.ts';
import type { ReadingFunction } from './functions.ts';
import { missingOf } from './partitions.ts';
import type { Value } from './value.ts';

/** Expression functions for producers, consumers, groups and their metrics. */
export const CLIENT_FUNCTIONS = {
  acknowledged: ofProducer((one) => one.acknowledgedCount),
  failed: ofProducer((one) => one.failedCount),
  waiting: ofProducer((one) => one.waitingRecordCount),
  inFlight: ofProducer((one) => one.inFlightCount),
  producerError: ofProducer((one) => one.lastError),
  missing: { least: 1, most: 1, read: (evidence, [client]) => missingOf(evidence, client) },
  shrunkTo: ofCompression((one) => one.compressedBytes / one.recordBytes),
  codecMicros: ofCompression((one) => one.cpuUs / (one.recordBytes / 1024)),
  processed: ofConsumer((one) => one.application?.processedCount ?? null),
  work: ofConsumer((one) => one.application.processingMs),
  assigned: ofConsumer((one) => one.positions.map(({ key }) => key)),
  position: {
    least: 2,
    most: 2,
    read: ({ view }, [name, key]) =>
      view.consumers.find((one) => one.name === name)?.positions.find((one) => one.key === key)?.position ?? null,
  },
  setting: {
    least: 2,
    most: 2,
    read: ({ view }, [name, config]) => {
      if (!view.configs.clients.some((one) => one.name === name)) return null;
      const value =
        configRows(view, { kind: 'client', name: String(name) }).find((one) => one.name === config)?.value ?? null;
      return value === null || value === '' || Number.isNaN(Number(value)) ? value : Number(value);
    },
  },
  members: ofGroup((one) => one.members.length),
  idle: ofGroup((one) => one.members.filter(({ assignment }) => assignment.length === 0).length),
  generation: ofGroup((one) => one.generationId),
  groupState: ofGroup((one) => one.state),
  lag: {
    least: 1,
    most: 2,
    read: ({ view }, [group, key]) => {
      const found = view.groups.find((one) => one.groupId === group);
      return (key === undefined ? found?.lag : found?.offsets.find((one) => one.key === key)?.lag) ?? null;
    },
  },
  peakLag: {
    least: 1,
    most: 1,
    read: (evidence, given) => ofGroup((group) => peakLagOf(evidence, group)).read(evidence, given),
  },
  committed: {
    least: 2,
    most: 2,
    read: ({ view }, [group, key]) =>
      view.groups.find((one) => one.groupId === group)?.offsets.find((one) => one.key === key)?.committedOffset ?? null,
  },
  metric: {
    least: 2,
    most: 2,
    read: ({ metrics: recorded, view }, [host, id]) => {
      const metrics = recorded();
      const sample = metrics.timesUs.findLastIndex((atUs) => atUs <= view.nowUs);
      const value = metrics.series.get(seriesOf(String(host), String(id)))?.at(sample);
      return value ?? null;
    },
  },
} satisfies Readonly<Record<string, ReadingFunction>>;

/**
 * Returns the group's highest lag since the lesson opened, including now. As in `lag`, a partition without a committed
 * offset has no lag.
 */
function peakLagOf({ metrics: recorded, openedUs, view }: Evidence, { groupId, offsets, lag }: GroupView): number {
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

function ofProducer(read: (producer: ProducerView) => Value): ReadingFunction {
  return {
    least: 1,
    most: 1,
    read: ({ view }, [name]) =>
      orNull(
        view.producers.find((one) => one.name === name),
        read,
      ),
  };
}

/** Defines a function of a producer's compression statistics, which is null until something has been compressed. */
function ofCompression(read: (compression: CompressionView) => number): ReadingFunction {
  return ofProducer(({ compression }) =>
    compression === null || compression.recordBytes === 0 ? null : read(compression),
  );
}

function ofConsumer(read: (consumer: ConsumerView) => Value): ReadingFunction {
  return {
    least: 1,
    most: 1,
    read: ({ view }, [name]) =>
      orNull(
        view.consumers.find((one) => one.name === name),
        read,
      ),
  };
}

function ofGroup(read: (group: GroupView) => Value): ReadingFunction {
  return {
    least: 1,
    most: 1,
    read: ({ view }, [id]) =>
      orNull(
        view.groups.find((one) => one.groupId === id),
        read,
      ),
  };
}

function orNull<T>(found: T | undefined, read: (found: T) => Value): Value {
  return found === undefined ? null : read(found);
}
