import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import { countPacket, newPendingRequests, trackPause } from './count-packets.ts';
import { countTotals, type Readings } from './count-totals.ts';
import { meteredClientsOf } from '../metered-clients.ts';
import { countTrace } from './count-traces.ts';
import { addSample, newHistory, sampleCount, type MetricsHistory } from './history.ts';
import { METRICS, quotaMetrics, seriesOf, type Metric, type MetricOwner } from './jmx.ts';
import { readGauges, type Write } from './read-gauges.ts';
import {
  countsOf,
  advanceWindow,
  windowIncrease,
  windowPeak,
  WINDOW_SAMPLES,
  type Counts,
  type Tally,
} from './tally.ts';
import { type ProcessState, brokerInProcess, consumerInProcess } from '../../engine/machine/process-kinds.ts';

/** The simulated time between samples. */
export const SAMPLE_US = 500_000;
export const WINDOW_US = WINDOW_SAMPLES * SAMPLE_US;
const WINDOW_S = (WINDOW_SAMPLES * SAMPLE_US) / 1_000_000;

/** Collects metrics from the traces and packets of a running world. */
export interface MetricsRecorder {
  readonly history: MetricsHistory;
  readonly traced: (record: TraceRecord) => void;
  readonly sent: (world: World, packets: readonly Packet[]) => void;
  /** Takes a sample. Call it every `SAMPLE_US`, with the world at exactly that time. */
  readonly sample: (world: World) => void;
  /** Advances the rate window without taking a sample. Use it where the sample already exists. */
  readonly pass: (world: World) => void;
}

/** Creates a recorder, optionally continuing an existing history. */
export function newMetricsRecorder(history: MetricsHistory = newHistory()): MetricsRecorder {
  const tally: Tally = new Map();
  const open = newPendingRequests();
  const readings: Readings = new Map();
  return {
    history,
    traced: (record) => {
      countTrace(tally, record);
      trackPause(open, record);
    },
    sent: (world, packets) => {
      for (const packet of packets) countPacket(tally, open, world, packet);
    },
    sample: (world) => {
      const sample = sampleCount(history);
      countTotals(tally, readings, world);
      addSample(history, world.nowUs, (write) => {
        readGauges(world, write);
        writeCounted(world, tally, { sample, write });
      });
      advanceWindow(tally, sample);
    },
    pass: (world) => {
      countTotals(tally, readings, world);
      advanceWindow(tally, Math.round(world.nowUs / SAMPLE_US) - 1);
    },
  };
}

function writeCounted(
  world: World,
  tally: Tally,
  { sample, write }: { readonly sample: number; readonly write: Write },
): void {
  for (const { environment, state } of world.runners) {
    const { host } = environment.spec;
    const counts = countsOf(tally, host);
    const writeAll = (metrics: readonly Metric[]): void => {
      for (const metric of metrics) {
        const value = countedValue(counts, metric, sample);
        if (value !== null) write(seriesOf(host, metric.id), value);
      }
    };
    for (const owner of ownersOf(state.process.state)) writeAll(METRICS[world.scenario.cluster.mode][owner]);
    const broker = brokerInProcess(state.process.state);
    if (broker !== null)
      for (const { kind, clientId } of meteredClientsOf(broker)) writeAll(quotaMetrics(kind, clientId));
  }
}

/** Returns the kinds of metrics that a process reports. A combined KRaft node reports two. */
function ownersOf(process: ProcessState | null): readonly MetricOwner[] {
  if (consumerInProcess(process) !== null) return ['consumer'];
  if (process?.kind === 'producer') return ['producer'];
  if (process?.kind !== 'kraft') return process?.kind === 'kafka' ? ['broker'] : [];
  const { brokerServer, controllerRegistration } = process.state;
  return brokerServer === null
    ? ['controller']
    : controllerRegistration === null
      ? ['broker']
      : ['broker', 'controller'];
}

/** Returns a metric's value over the window. Returns null for a gauge, or for an average or a maximum with no observations. */
function countedValue(counts: Counts, { from }: Metric, sample: number): number | null {
  switch (from.kind) {
    case 'gauge':
      return null;
    case 'rate':
      return windowIncrease(counts, from.counter, sample) / WINDOW_S;
    case 'idle':
      return Math.max(0, 1 - windowIncrease(counts, from.busySeconds, sample) / WINDOW_S);
    case 'max':
      return windowIncrease(counts, from.counter, sample) === 0 ? null : windowPeak(counts, from.peak, sample);
    case 'average': {
      const times = windowIncrease(counts, from.counter, sample);
      return times <= 0 ? null : windowIncrease(counts, from.sum, sample) / times;
    }
  }
}
