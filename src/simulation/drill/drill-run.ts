import { required } from '../../engine/kernel/assert.ts';
import type { Command } from '../../engine/world/command.ts';
import { issueCommandNow } from '../../runtime/in-process/player.ts';
import { isDown } from '../../projection/leading-replica.ts';
import { hasQuorum, voterCountOf, type View } from '../../projection/view.ts';
import { newGuaranteeRun, viewOfRun, type GuaranteeRun } from '../counterexample.ts';
import { failoverBound, nowMs, sessionTimeoutMs } from '../fault-schedule.ts';
import type { Search } from '../search.ts';
import { SERVICES, type Interruption, type Service } from './drill-result.ts';
import { needsRepair, outagesOf, type Outage } from './outages.ts';

/** With Kafka's defaults in KRaft mode, this is one sample every 500 ms. */
const SAMPLES_PER_SESSION = 18;
/** Brokers hear of a change after the controller, so a state has to hold for a while. */
const STABLE_SAMPLES = 2;

interface Sample {
  readonly view: View;
  readonly outages: readonly Outage[];
}

/** A run from the booted cluster that measures how long each topic is without each service. */
export class DrillRun {
  readonly run: GuaranteeRun;
  /** For each fault, its time and the state after the cluster did what it could. */
  readonly results: (Sample & { readonly faultMs: number })[] = [];
  /** The first outages, which may have ended since. */
  firstOutages: readonly Outage[] = [];
  readonly #search: Search;
  /** The groups before the failure. Later views lack those whose offsets are unavailable. */
  readonly #groups: View['groups'];
  readonly #durationsMs: Readonly<Record<Service, Map<string, number>>> = {
    writes: new Map(),
    reads: new Map(),
    commits: new Map(),
  };

  constructor(search: Search, { groups }: View) {
    this.#groups = groups;
    this.#search = search;
    this.run = newGuaranteeRun(search.scenario, search.booted);
  }

  /** Takes servers down, and plays until the failover is complete or has had all the time that it could need. */
  fail(command: Command, hosts: readonly string[]): void {
    const faultMs = nowMs(this.run.world);
    const hasFailedOver = ({ view: { brokers, quorum, metadata }, outages }: Sample): boolean =>
      [...brokers, ...quorum.servers].every((one) => !hosts.includes(one.host) || isDown(one)) &&
      hasQuorum(quorum) &&
      metadata.controller !== null &&
      !brokers.some(({ host, brokerId }) => hosts.includes(host) && metadata.liveBrokers.includes(brokerId)) &&
      outages.every(needsRepair);
    this.results.push({ ...this.#play(command, hasFailedOver), faultMs });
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
    const stopped = topicsWithout(
      service,
      this.results.flatMap(({ outages }) => outages),
    );
    return Array.from(this.#durationsMs[service], ([topic, durationMs]) => ({
      topic,
      durationMs,
      resumed: !stopped.has(topic),
    }));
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
      const view = viewOfRun(this.run);
      sample = { view, outages: outagesOf(view, this.#search.topics.settings, this.#groups) };
      if (this.firstOutages.length === 0) this.firstOutages = sample.outages;
      for (const service of SERVICES)
        for (const topic of topicsWithout(service, sample.outages))
          this.#durationsMs[service].set(topic, (this.#durationsMs[service].get(topic) ?? 0) + stepMs);
    }
    return required(sample, 'a failover to take some time');
  }
}

function topicsWithout(service: Service, outages: readonly Outage[]): ReadonlySet<string> {
  return new Set(outages.flatMap(({ services, partition }) => (services.includes(service) ? [partition.topic] : [])));
}
