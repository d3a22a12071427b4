import type { TraceRecord } from '../../engine/machine/contract.ts';
import { isAction } from '../../projection/issued-commands.ts';
import { MEASURED_SECONDS, type LoadView } from '../../projection/load-view.ts';
import type { Oracle } from './oracle.ts';
import { check } from './properties.ts';

type TraceEvent = TraceRecord['event'];

const SECOND_US = 1_000_000;
/** A bottleneck must be named once the acknowledged rate has been below half of the offered one for this long. */
const SHORTFALL_SECONDS = 12;

/** Compares what a run under load has measured with the engine's trace and commands. */
export function checkLoad(load: LoadView | null, oracle: Oracle): void {
  const { nowUs, scenario } = oracle.world;
  check((load === null) === (scenario.cluster.hardware === undefined), 'exactly a run with hardware is measured', '');
  if (load === null) return;
  check(load.atUs === nowUs - (nowUs % SECOND_US), 'the figures are of the last whole second', `${load.atUs}`);
  const events = oracle.trace
    .filter(({ id }) => id.atUs >= load.atUs - MEASURED_SECONDS * SECOND_US && id.atUs < load.atUs)
    .map(({ event }) => event);
  checkRates(load, events);
  checkLatency(load, events);
  checkGauges(load);
  checkThrottling(load, oracle);
  checkChanges(load, oracle);
}

function sum<Item>(items: readonly Item[], valueOf: (item: Item) => number): number {
  return items.reduce((total, item) => total + valueOf(item), 0);
}

function checkClose(property: string, name: string, shown: number, actual: number): void {
  check(Math.abs(shown - actual) < 1e-6, property, `${name} shows ${shown}, but is ${actual}`);
}

function checkRates({ producers, consumers, points }: LoadView, events: readonly TraceEvent[]): void {
  const rateOf = (type: 'RecordsAcknowledged' | 'RecordsFailed', host: string): number =>
    sum(events, (event) => (event.type === type && event.client === host ? event.recordCount : 0)) / MEASURED_SECONDS;
  for (const { host, acknowledgedPerSecond, failedPerSecond } of producers) {
    checkClose('the acknowledged rate is true', host, acknowledgedPerSecond, rateOf('RecordsAcknowledged', host));
    checkClose('the rate of failures is true', host, failedPerSecond, rateOf('RecordsFailed', host));
  }
  for (const { host, consumedPerSecond } of consumers) {
    const count = sum(events, (event) =>
      event.type === 'RecordsConsumed' && event.client === host ? event.nextOffset - event.baseOffset : 0,
    );
    checkClose('the consumed rate is true', host, consumedPerSecond, count / MEASURED_SECONDS);
  }
  for (const rate of ['offeredPerSecond', 'acknowledgedPerSecond'] as const)
    checkClose(
      'the chart adds up the producers',
      rate,
      points.at(-1)?.[rate] ?? 0,
      sum(producers, (one) => one[rate]),
    );
}

function checkLatency({ acknowledgment, points }: LoadView, events: readonly TraceEvent[]): void {
  const latencyMs = points.at(-1)?.latencyMs ?? null;
  const parts = Object.values<number>({ ...acknowledgment });
  check((latencyMs === null) === (acknowledgment === null), 'a latency has its parts', `${latencyMs}`);
  check(
    parts.every((ms) => ms >= 0),
    'no part of a latency is negative',
    JSON.stringify(acknowledgment),
  );
  checkClose(
    'the parts add up to the latency',
    'their sum',
    sum(parts, (ms) => ms),
    latencyMs ?? 0,
  );
  const acknowledged = events.flatMap((event) =>
    event.type === 'RecordsAcknowledged' && event.acks !== 0 ? event : [],
  );
  // A response may be on its way at either end of the interval, so one acknowledgment proves nothing.
  check(acknowledged.length < 10 || latencyMs !== null, 'acknowledgments have a latency', `${acknowledged.length}`);
}

function checkGauges({ brokers }: LoadView): void {
  for (const { host, gauges } of brokers)
    for (const [resource, { use, parts }] of Object.entries(gauges)) {
      check(use >= 0 && use <= 1, 'a gauge is between empty and full', `${host} ${resource} ${use}`);
      checkClose(
        'the parts of a gauge add up',
        `${host} ${resource}`,
        sum(parts, (part) => part.use),
        use,
      );
    }
}

function checkThrottling({ producers, consumers }: LoadView, { trace }: Oracle): void {
  for (const { host } of [...producers, ...consumers].filter(({ isThrottled }) => isThrottled))
    check(
      trace.some(({ event }) => event.type === 'ClientThrottled' && event.from === host),
      'only a throttled client is shown as throttled',
      host,
    );
}

function checkChanges({ atUs, changes, points, bottleneck, isSteady }: LoadView, { world }: Oracle): void {
  const actionsIn = (seconds: number): readonly number[] =>
    world.commands
      .filter((issued) => isAction(issued) && issued.atUs >= atUs - seconds * SECOND_US && issued.atUs < world.nowUs)
      // One more record is no change of the load.
      .filter(({ command }) => command.type !== 'produce')
      .map(({ id }) => id);
  const marked = changes.flatMap(({ commandIds }) => commandIds);
  check(
    actionsIn(Infinity).every((id) => marked.includes(id)),
    'every change is marked',
    marked.join(),
  );
  const isShort =
    points.length >= SHORTFALL_SECONDS &&
    actionsIn(SHORTFALL_SECONDS).length === 0 &&
    points.slice(-SHORTFALL_SECONDS).every((point) => point.acknowledgedPerSecond < point.offeredPerSecond / 2);
  check(!isShort || bottleneck !== null, 'a lasting shortfall has a bottleneck', `isSteady=${isSteady}`);
}
