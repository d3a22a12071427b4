import { required } from '../../engine/kernel/assert.ts';
import type { World } from '../../engine/world/world-state.ts';
import { addSample, newHistory } from '../../projection/metrics/history.ts';
import { committedSeries, offsetSeries, seriesOf } from '../../projection/metrics/jmx.ts';
import { readGauges } from '../../projection/metrics/read-gauges.ts';
import { ALERT_NAMES, type AlertName } from '../format/lesson.ts';
import { NORMAL_LAG, SHOP_METRICS } from './alerts.ts';
import { OrderLedger, type DamageKind, type Impact } from './order-ledger.ts';
import { BROKERS } from './shop.ts';
import { meanOf, sumOf } from './charts.ts';

interface Sample {
  readonly impact: Impact;
  readonly totals: Readonly<OrderLedger['totals']>;
  /** These two are NaN if no broker reports them. */
  readonly lag: number;
  readonly underReplicated: number;
}

/** The shop has started by then. */
const FIRST_ALERT_MS = 30_000;

/** This is Kafka's default `delivery.timeout.ms`, so that raising that config does not silence the alert. */
const MAX_SEND_MS = 120_000;

/** The shop's monitoring, which evaluates all four alerts every second. */
export class Monitor {
  readonly ledger = new OrderLedger();
  /** The shop's own metrics. */
  readonly history = newHistory();
  /** The alerts that are firing, with the time at which each began. */
  readonly firing = new Map<AlertName, number>();
  /** The time since which no alert has been firing, or null. */
  quietSinceMs: number | null = 0;
  readonly #samples: Sample[] = [];

  get hasBacklog(): boolean {
    return this.#secondsAgo(0).lag > NORMAL_LAG;
  }

  impactAt(atMs: number): Impact {
    return required(this.#samples[Math.floor(atMs / 1000) - 1], 'a sample').impact;
  }

  /** Returns the most orders that were damaged in one way within any interval of this length. */
  steepestRise(kind: DamageKind, intervalMs: number): number {
    const counts = this.#samples.map(({ impact }) => impact[kind]);
    const rises = counts.slice(intervalMs / 1000).map((count, i) => count - required(counts[i], 'an earlier sample'));
    return Math.max(0, ...rises);
  }

  sample(world: World): void {
    const gauges = new Map<string, number>();
    readGauges(world, (series, value) => gauges.set(series, value));
    const lags = lagsOf(gauges);
    const impact = this.ledger.reconcile(world);
    this.#samples.push({
      impact,
      totals: { ...this.ledger.totals },
      lag: sumOf([...lags.values()]),
      underReplicated: sumOf(BROKERS.flatMap((host) => gauges.get(seriesOf(host, 'UnderReplicatedPartitions')) ?? [])),
    });
    addSample(this.history, world.nowUs, (write) => {
      for (const [partition, lag] of lags) write(seriesOf(partition, SHOP_METRICS.lag), lag);
      write(seriesOf('billing', SHOP_METRICS.billed), this.#increase('billed', 10) / 10);
      write(seriesOf('billing', SHOP_METRICS.lost), this.#increase('lost', 60));
      write(seriesOf('billing', SHOP_METRICS.repeated), this.#increase('repeated', 60));
    });
    const nowMs = world.nowUs / 1000;
    if (nowMs < FIRST_ALERT_MS) return;
    for (const alert of ALERT_NAMES)
      if (this.#fires(alert, nowMs)) this.firing.set(alert, this.firing.get(alert) ?? nowMs);
      else this.firing.delete(alert);
    this.quietSinceMs = this.firing.size > 0 ? null : (this.quietSinceMs ?? nowMs);
  }

  /** Missing data never clears an alert. */
  #fires(alert: AlertName, nowMs: number): boolean {
    switch (alert) {
      case 'underReplicated':
        return this.#samples.slice(-60).every(({ underReplicated }) => underReplicated !== 0);
      case 'failingSends':
        return this.#increase('failed', 60) + this.ledger.unsent.countBefore(nowMs - MAX_SEND_MS) > 0;
      case 'growingLag': {
        // The lag falls at every commit, so this compares the means of the minute's two halves.
        const lags = this.#samples.slice(-60).map(({ lag }) => lag);
        const [earlier, recent] = [meanOf(lags.slice(0, -30)), meanOf(lags.slice(-30))];
        return !(recent <= NORMAL_LAG || recent < earlier);
      }
      case 'wrongOrders':
        return this.#increase('lost', 60) + this.#increase('repeated', 60) > 0;
    }
  }

  #secondsAgo(seconds: number): Sample {
    return required(this.#samples.at(-1 - seconds) ?? this.#samples[0], 'a sample');
  }

  #increase(total: keyof Sample['totals'], seconds: number): number {
    return this.#secondsAgo(0).totals[total] - this.#secondsAgo(seconds).totals[total];
  }
}

/** Returns how far the committed offsets of billing are behind, for each partition of orders that has a leader. */
function lagsOf(gauges: ReadonlyMap<string, number>): ReadonlyMap<string, number> {
  const lags = new Map<string, number>();
  for (const [series, endOffset] of gauges) {
    const partition = /^orders-\d+/.exec(series)?.[0];
    if (partition !== undefined && series === offsetSeries(partition, 'highWatermark'))
      lags.set(partition, Math.max(0, endOffset - (gauges.get(committedSeries(partition, 'billing')) ?? 0)));
  }
  return lags;
}
