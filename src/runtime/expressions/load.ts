import type { InstantUs } from '../../engine/kernel/units.ts';
import { isAction } from '../../projection/issued-commands.ts';
import type { GaugeView, LoadFigures, LoadPoint } from '../../projection/load-view.ts';
import type { EvaluationContext } from './evaluation-context.ts';
import type { ExpressionFunction } from './functions.ts';
import type { PastLoad } from './past-load.ts';
import type { Value } from './value.ts';

const SECOND_US = 1_000_000;
const PERCENT = 100;
const NO_BOTTLENECK = 'none';

/** Expression functions for a run with hardware. A last optional argument is a time in seconds since the opening. */
export const LOAD_FUNCTIONS = {
  bottleneck: loadFunction(0, ({ bottleneck }) => bottleneck?.limit ?? NO_BOTTLENECK),
  bottleneckHosts: loadFunction(0, ({ bottleneck }) => bottleneck?.hosts ?? []),
  bottlenecks: {
    min: 0,
    max: 0,
    read: (context) => [...new Set(loadsSinceOpening(context).flatMap(({ bottleneck }) => bottleneck?.limit ?? []))],
  },
  bottleneckAt: {
    min: 1,
    max: 1,
    read: (context, [limit]) => {
      const found = loadsSinceOpening(context).find(({ bottleneck }) => (bottleneck?.limit ?? NO_BOTTLENECK) === limit);
      return found === undefined ? null : (found.atUs - context.openedUs) / SECOND_US;
    },
  },
  offered: pointsFunction((points) => meanOf(points.map(({ offeredPerSecond }) => offeredPerSecond))),
  throughput: pointsFunction((points) => meanOf(points.map(({ acknowledgedPerSecond }) => acknowledgedPerSecond))),
  latency: pointsFunction((points) => {
    const highestMs = Math.max(...points.map(({ latencyMs }) => latencyMs ?? Infinity));
    return highestMs === Infinity ? null : Math.round(highestMs);
  }),
  gauge: loadFunction(2, (load, [host, resource]) =>
    percentOf(
      resource === 'producerCpu'
        ? load.producers.find((one) => one.host === host)?.cpuUse
        : gaugeOf(load, host, resource)?.use,
    ),
  ),
  gaugePart: loadFunction(3, (load, [host, resource, kind]) => {
    const parts = gaugeOf(load, host, resource)?.parts;
    return percentOf(parts?.reduce((sum, part) => sum + (part.kind === kind ? part.use : 0), 0));
  }),
  busiestBroker: loadFunction(
    0,
    ({ brokers }) => brokers.toSorted((a, b) => b.gauges.networkOut.use - a.gauges.networkOut.use)[0]?.host ?? null,
  ),
  shareOfBusiest: loadFunction(1, (load, [host]) => {
    const highest = Math.max(...load.brokers.map(({ gauges }) => gauges.networkOut.use));
    const use = gaugeOf(load, host, 'networkOut')?.use;
    return use === undefined || highest === 0 ? null : use / highest;
  }),
  requestRate: loadFunction(1, ({ brokers }, [host]) => {
    const rates = brokers.find((one) => one.host === host)?.requestsPerSecond;
    return rates === undefined ? null : Math.round(Object.values(rates).reduce((sum, rate) => sum + rate));
  }),
  recordsPerRequest: producerFunction('recordsPerRequest'),
  bytesPerRecord: producerFunction('bytesPerRecord'),
  readsFromDisk: loadFunction(1, ({ consumers }, [host]) =>
    consumers.some((one) => one.host === host && one.readsFromDisk),
  ),
  hardware: {
    min: 1,
    max: 1,
    read: ({ view }, [name]) => {
      const limit: unknown = Object.entries(view.run.hardware ?? {}).find(([field]) => field === name)?.[1];
      return typeof limit === 'number' ? limit : null;
    },
  },
  readBytes: {
    min: 2,
    max: 2,
    read: ({ view }, [host, way]) => {
      const counters = view.brokers.find((one) => one.host === host)?.disk.counters;
      if (way === 'cache') return counters?.cacheReadBytes ?? null;
      if (way === 'device') return counters?.deviceReadBytes ?? null;
      return way === 'sendfile' ? (counters?.sendfileBytes ?? null) : null;
    },
  },
  sendsSameRecords: {
    min: 1,
    max: 1,
    read: (context, [name]) => {
      const records = recordsOf(context, name);
      return records !== null && records === recordsOf(context.opening(), name);
    },
  },
  sinceAction: {
    min: 0,
    max: 0,
    read: ({ world, view, openedUs }) => {
      const last = world.commands.findLast((issued) => issued.atUs <= view.nowUs && isAction(issued));
      return (view.nowUs - Math.max(openedUs, last?.atUs ?? 0)) / SECOND_US;
    },
  },
} satisfies Readonly<Record<string, ExpressionFunction>>;

type Arguments = Parameters<ExpressionFunction['read']>[1];

/** Defines a function of the figures at one time, which follows its `count` other arguments and defaults to now. */
function loadFunction(count: number, read: (load: PastLoad, given: Arguments) => Value): ExpressionFunction {
  return {
    min: count,
    max: count + 1,
    read: (context, given) => {
      const atS = given[count];
      const load = context.loadAt(atS === undefined ? context.view.nowUs : timeOf(context, Number(atS)));
      return load === null ? null : read(load, given);
    },
  };
}

function timeOf({ openedUs }: EvaluationContext, atS: number): InstantUs {
  return openedUs + Math.round(atS * SECOND_US);
}

/** Defines a function of the charts' last points, which is null unless there are as many as its first argument asks for. */
function pointsFunction(read: (points: readonly LoadPoint[]) => Value): ExpressionFunction {
  return loadFunction(1, ({ points }, [seconds]) => {
    const count = Math.round(Number(seconds));
    return count >= 1 && count <= points.length ? read(points.slice(-count)) : null;
  });
}

function producerFunction(field: 'recordsPerRequest' | 'bytesPerRecord'): ExpressionFunction {
  return loadFunction(1, ({ producers }, [host]) => {
    const value = producers.find((one) => one.host === host)?.[field] ?? null;
    return value === null ? null : Math.round(value);
  });
}

function loadsSinceOpening({ loadAt, openedUs, view }: EvaluationContext): readonly PastLoad[] {
  const first = Math.floor(openedUs / SECOND_US) + 1;
  const length = Math.floor(view.nowUs / SECOND_US) - first + 1;
  return Array.from({ length }, (_, i) => loadAt((first + i) * SECOND_US)).filter((load) => load !== null);
}

function gaugeOf({ brokers }: LoadFigures, host: unknown, resource: unknown): GaugeView | undefined {
  const gauges = brokers.find((one) => one.host === host)?.gauges ?? {};
  return Object.entries<GaugeView>(gauges).find(([name]) => name === resource)?.[1];
}

function percentOf(use: number | undefined): number | null {
  return use === undefined ? null : Math.round(use * PERCENT);
}

function meanOf(rates: readonly number[]): number {
  return Math.round(rates.reduce((sum, rate) => sum + rate) / rates.length);
}

/** Returns a running producer's workload without its rate, as text that can be compared. */
function recordsOf({ world }: EvaluationContext, name: unknown): string | null {
  const process = world.runners.find(({ environment }) => environment.spec.host === name)?.state.process.state;
  return process?.kind === 'producer'
    ? JSON.stringify({ ...process.state.config.workload, recordsPerSecond: 0 })
    : null;
}
