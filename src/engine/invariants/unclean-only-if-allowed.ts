import { partitionKey, type Invariant } from './invariant.ts';

/**
 * Checks that a replica outside the ISR and the ELR becomes the leader only if a config enables unclean elections, an
 * operator has requested one, or it is KRaft's last known leader.
 */
export function uncleanOnlyIfAllowed(): Invariant {
  return {
    id: 'unclean-only-if-allowed',
    events: ['LeaderElected', 'BecameLeader'],
    onTrace({ id, event }, { states, violations }) {
      if (states.election !== 'forbiddenUnclean') return;
      if (event.type !== 'LeaderElected' && event.type !== 'BecameLeader') return;
      const leader = event.type === 'LeaderElected' ? event.leader : event.brokerId;
      const detail = `${partitionKey(event)}: broker ${leader} became the leader from outside the ISR, but unclean election is disabled`;
      violations.push({ invariant: 'unclean-only-if-allowed', at: id, detail });
    },
  };
}
