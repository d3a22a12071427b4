import { partitionKey, type Invariant } from './invariant.ts';

/** Checks that the ISR has no duplicates, contains the leader and is a subset of the replicas. Only KRaft may empty it. */
export function isrWithinReplicas(): Invariant {
  return {
    id: 'isr-within-replicas',
    events: ['LeaderElected', 'IsrChanged'],
    onTrace(record, checkerState) {
      const { event } = record;
      if (event.type !== 'LeaderElected' && event.type !== 'IsrChanged') return;
      const key = partitionKey(event);
      const fail = (detail: string): void => {
        checkerState.violations.push({ invariant: 'isr-within-replicas', at: record.id, detail: `${key}: ${detail}` });
      };
      if (event.isr.length === 0 && !('metadataOffset' in event)) fail('the ISR is empty');
      if (new Set(event.isr).size !== event.isr.length) fail(`the ISR ${event.isr.join(',')} names a replica twice`);
      if (event.leader >= 0 && !event.isr.includes(event.leader))
        fail(`leader ${event.leader} is not in the ISR ${event.isr.join(',')}`);
      const stranger = event.isr.find((id) => !event.replicas.includes(id));
      if (stranger !== undefined)
        fail(`${stranger} is in the ISR but not among the replicas ${event.replicas.join(',')}`);
      // A deposed controller may report its write after its successor has reported newer ones.
      if (event.leaderEpoch < (checkerState.isr.get(key)?.leaderEpoch ?? 0)) return;
      checkerState.isr.set(key, { leader: event.leader, leaderEpoch: event.leaderEpoch, isr: event.isr });
    },
  };
}
