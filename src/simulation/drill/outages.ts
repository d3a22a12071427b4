import { GROUP_METADATA_TOPIC, TRANSACTION_STATE_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { diagnose, type Diagnosis } from '../../projection/diagnosis/diagnose.ts';
import { canVote, hasQuorum, voterCountOf, type PartitionView, type View } from '../../projection/view.ts';
import type { TopicSettings } from '../topic-settings.ts';
import type { Cause, Service } from './drill-result.ts';

/** A partition that does not provide some of its services. */
export interface Outage {
  readonly partition: PartitionView;
  readonly diagnosis: Diagnosis;
  readonly services: readonly Service[];
  /** The groups that store their offsets in it. */
  readonly groups: readonly string[];
}

/** Returns the outages by the diagnosis that the stage shows, which also covers the partitions that no client uses. */
export function outagesOf(
  view: View,
  settings: readonly TopicSettings[],
  allGroups: View['groups'],
): readonly Outage[] {
  const acksOf = new Map(settings.map(({ topic, acks }) => [topic, acks]));
  return view.partitions.flatMap((partition) => {
    const diagnosis = diagnose(partition, view);
    const acks = acksOf.get(partition.topic);
    const stopped = stoppedServices(view, diagnosis, acks ?? ['all']);
    if (stopped.length === 0) return [];
    // Coordinators write to internal topics with acks=all. Transactional producers need theirs in order to write.
    const services =
      acks === undefined ? ([partition.topic === TRANSACTION_STATE_TOPIC ? 'writes' : 'commits'] as const) : stopped;
    const groups =
      partition.topic === GROUP_METADATA_TOPIC ? allGroups.filter((one) => one.partition === partition.partition) : [];
    return { partition, diagnosis, services, groups: groups.map(({ groupId }) => groupId) };
  });
}

/** While the high watermark cannot advance, writes with acks=all stop. Others go on, but cannot be read. */
function stoppedServices({ run }: View, diagnosis: Diagnosis, acks: readonly string[]): readonly Service[] {
  if (diagnosis.kind === 'unavailable') return ['writes', 'reads'];
  const isStalled = diagnosis.stalledFollowers.length > 0;
  if (diagnosis.acceptsWrites && !isStalled) return [];
  const hidesRecords = (isStalled || run.features.holdsBelowMinIsr !== false) && acks.some((one) => one !== 'all');
  return [...(acks.includes('all') ? (['writes'] as const) : []), ...(hidesRecords ? (['reads'] as const) : [])];
}

/** Returns whether no failover can end the outage. */
export function needsRepair({ diagnosis }: Outage): boolean {
  return diagnosis.kind === 'unavailable' ? diagnosis.awaits === 'replica' : diagnosis.kind === 'belowMinIsr';
}

/** Returns the outage that the owner of the cluster would notice first. */
export function mainOutage(outages: readonly Outage[]): Outage | undefined {
  return (
    outages.find(({ groups, diagnosis }) => groups.length > 0 && diagnosis.kind === 'unavailable') ??
    outages.find(({ services }) => !services.includes('commits')) ??
    outages.find(({ groups }) => groups.length > 0) ??
    outages[0]
  );
}

/** Explains an outage that did not end. */
export function causeOf({ partition: { key, replicas, isr }, diagnosis, groups }: Outage, view: View): Cause {
  if (!view.brokers.some(({ brokerId, process }) => replicas.includes(brokerId) && process === 'running'))
    return { kind: 'noReplica', key, groups, replicas };
  if (!hasQuorum(view.quorum)) {
    const left = view.quorum.servers.filter((one) => canVote(one) && one.process === 'running').length;
    return { kind: 'quorumLost', left, voters: voterCountOf(view.quorum) };
  }
  return diagnosis.kind === 'belowMinIsr'
    ? { kind: 'belowMinIsr', key, groups, isrSize: isr.length, minIsr: diagnosis.minIsr }
    : { kind: 'noFailover', key, groups };
}
