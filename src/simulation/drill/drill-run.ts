import { required } from '../../engine/kernel/assert.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { Command } from '../../engine/world/command.ts';
import { issueCommandNow } from '../../runtime/in-process/player.ts';
import { isDown } from '../../projection/leading-replica.ts';
import { hasQuorum, voterCountOf, type View } from '../../projection/view.ts';
import { newGuaranteeRun, viewOfRun, type GuaranteeRun } from '../counterexample.ts';
import { acceptedCommands, failoverBound, nowMs, sessionTimeoutMs } from '../fault-schedule.ts';
import type { Search } from '../search.ts';
import { ClientMonitor } from './client-monitor.ts';
import { SERVICES, type ClientFailure, type Interruption, type Service } from './drill-result.ts';
import { needsRepair, outagesOf, type Outage } from './outages.ts';
import type { TimedCommand } from '../../engine/world/scenario.ts';

/** With Kafka's defaults in KRaft mode, this is one sample every 500 ms. */
const SAMPLES_PER_SESSION = 18;
/** Brokers hear of a change after the controller, so a state has to hold for a while. */
const STABLE_SAMPLES = 2;

/** This outlasts the default timeouts of a request, a member's session and a blocking call, one after the other. */
const CLIENT_WAIT_MS = 140_000;
/** A send without an end after this long counts as stalled, whatever `delivery.timeout.ms` allows. */
const MAX_CLIENT_WAIT_MS = 600_000;
const CLIENT_STEP_MS = 500;

/** These events occur all the time in a cluster in which nothing changes. Any other may begin or end an outage. */
const ROUTINE_EVENTS: ReadonlySet<TraceRecord['event']['type']> = new Set([
  'RecordsAppended',
  'HighWatermarkAdvanced',
  'HighWatermarksCheckpointed',
  'RecordsAcknowledged',
  'RecordsConsumed',
  'OffsetsCommitted',
  'PositionsCommitted',
  'MetadataBatchAppended',
  'MetadataRecordsCommitted',
  'MetadataReplayed',
  'MetadataUpdated',
  'NodeDisconnected',
  'FetchFailed',
  'ReplicaFetchFailed',
]);

interface Sample {
  readonly view: View;
  readonly outages: readonly Outage[];
}

/** A run from the booted cluster that measures how long each topic is without each service, and watches the clients. */
export class DrillRun {
  readonly run: GuaranteeRun;
  /** For each fault, its time and the state after the cluster did what it could. */
  readonly results: (Sample & { readonly faultMs: number })[] = [];
  /** The first outages, which may have ended since. */
  firstOutages: readonly Outage[] = [];
  readonly #search: Search;
  readonly #clients: ClientMonitor;
  /** The clients that stalled, and those that failed while a partition was unavailable. */
  readonly #stopped: ClientFailure[] = [];
  /** The groups before the failure. Later views lack those whose offsets are unavailable. */
  readonly #groups: View['groups'];
  readonly #durationsMs: Readonly<Record<Service, Map<string, number>>> = {
    writes: new Map(),
    reads: new Map(),
    commits: new Map(),
  };
  /** The time of the last event that was not routine. */
  #changedUs = 0;

  constructor(search: Search, { groups }: View) {
    this.#groups = groups;
    this.#search = search;
    this.run = newGuaranteeRun(search.scenario, search.booted);
    this.#clients = new ClientMonitor(this.run.world, this.run.trace);
    this.run.watcher = (record) => {
      this.#clients.traced(record);
      if (!ROUTINE_EVENTS.has(record.event.type)) this.#changedUs = record.id.atUs;
    };
  }

  get commands(): readonly TimedCommand[] {
    return acceptedCommands(this.run.world);
  }

  /** The clients' errors, followed by the clients that stalled without one. */
  get clientFailures(): readonly ClientFailure[] {
    return [...new Set([...this.#clients.failures, ...this.#stopped])];
  }

  /** Takes servers down, and plays until the failover is complete or has had all the time that it could need. */
  fail(command: Command, hosts: readonly string[]): void {
    const faultMs = nowMs(this.run.world);
    this.#clients.exclude(hosts);
    const hasFailedOver = ({ view: { brokers, quorum, metadata }, outages }: Sample): boolean =>
      [...brokers, ...quorum.servers].every((one) => !hosts.includes(one.host) || isDown(one)) &&
      hasQuorum(quorum) &&
      metadata.controller !== null &&
      !brokers.some(({ host, brokerId }) => hosts.includes(host) && metadata.liveBrokers.includes(brokerId)) &&
      outages.every(needsRepair);
    const sample = this.#play(command, hasFailedOver);
    this.results.push({ ...sample, faultMs });
    // A client that knows only this server waits for it, which in a rolling restart is not for long.
    if (command.type === 'stopProcess' && sample.outages.length === 0) return;
    const earlier = this.#clients.failures.map(({ client }) => client);
    this.awaitClients(sample.outages);
    if (sample.outages.length === 0) return;
    const blocked = this.#clients.failures.filter(
      ({ client, kind }) => kind !== 'sendsFailed' && !earlier.includes(client),
    );
    this.#stopped.push(...blocked);
  }

  /** Plays until each open send has succeeded or failed, and each group has read on, unless their topic is unavailable. */
  awaitClients(outages: readonly Outage[] = []): void {
    const { world } = this.run;
    const sinceMs = nowMs(world);
    const waitMs = Math.min(
      MAX_CLIENT_WAIT_MS,
      Math.max(CLIENT_WAIT_MS, this.#clients.deliveryTimeoutMs() + CLIENT_STEP_MS),
    );
    const unavailable = new Set(outages.map(({ partition }) => partition.topic));
    const stalled = (): readonly ClientFailure[] => this.#clients.stalledSince(sinceMs * 1000, unavailable);
    while (stalled().length > 0 && nowMs(world) < sinceMs + waitMs) this.run.advance(nowMs(world) + CLIENT_STEP_MS);
    this.#stopped.push(...stalled());
  }

  /** Starts a server, and plays until it is back in the quorum and in every ISR. */
  restart(machine: string): void {
    this.#play(
      { type: 'start', machine },
      ({ view: { brokers, quorum, metadata, partitions }, outages }) =>
        outages.length === 0 &&
        quorum.inQuorumCount >= voterCountOf(quorum) &&
        metadata.liveBrokers.length === brokers.length &&
        partitions.every(({ isr, replicas }) => isr.length === replicas.length),
    );
  }

  interruptionsOf(service: Service): readonly Interruption[] {
    // A blocked consumer reads nothing, and a blocked producer leaves nothing to read.
    const blocked = this.#stopped.filter(
      (one) => service === 'reads' || (service === 'writes' && one.service === service),
    );
    const stopped = new Set([
      ...topicsWithout(
        service,
        this.results.flatMap(({ outages }) => outages),
      ),
      ...blocked.flatMap(({ topics }) => topics),
    ]);
    const durationsMs = new Map(this.#durationsMs[service]);
    const sinceFaultMs = nowMs(this.run.world) - (this.results[0]?.faultMs ?? 0);
    for (const topic of blocked.flatMap(({ topics }) => topics)) durationsMs.set(topic, sinceFaultMs);
    return Array.from(durationsMs, ([topic, durationMs]) => ({ topic, durationMs, resumed: !stopped.has(topic) }));
  }

  #play(command: Command, isDone: (sample: Sample) => boolean): Sample {
    const { world, player } = this.run;
    const rejection = issueCommandNow(player, command);
    if (rejection !== null) throw new Error(`The drill could not issue ${command.type}: ${rejection.reason}`);
    const stepMs = Math.ceil(sessionTimeoutMs(world) / SAMPLES_PER_SESSION);
    const startMs = nowMs(world);
    const boundMs = failoverBound(world);
    let sample: Sample | undefined;
    for (
      let stable = 0;
      stable < STABLE_SAMPLES && nowMs(world) < startMs + boundMs();
      stable = isDone(sample) ? stable + 1 : 0
    ) {
      this.run.advance(nowMs(world) + stepMs);
      // A view is expensive. The last one is reused while nothing happens, but never for the sample that ends the wait.
      const isQuiet = this.#changedUs < (nowMs(world) - STABLE_SAMPLES * stepMs) * 1000;
      const mayBeLast = stable > 0 || nowMs(world) >= startMs + boundMs();
      if (sample === undefined || !isQuiet || mayBeLast) sample = this.#sample();
      if (this.firstOutages.length === 0) this.firstOutages = sample.outages;
      for (const service of SERVICES)
        for (const topic of topicsWithout(service, sample.outages))
          this.#durationsMs[service].set(topic, (this.#durationsMs[service].get(topic) ?? 0) + stepMs);
    }
    return required(sample, 'a failover to take some time');
  }

  #sample(): Sample {
    const view = viewOfRun(this.run);
    return { view, outages: outagesOf(view, this.#search.topics.settings, this.#groups) };
  }
}

function topicsWithout(service: Service, outages: readonly Outage[]): ReadonlySet<string> {
  return new Set(outages.flatMap(({ services, partition }) => (services.includes(service) ? [partition.topic] : [])));
}
