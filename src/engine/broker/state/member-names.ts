import { assignFields } from '../../kernel/mutable.ts';
import { mapHas, mapSet } from '../../kernel/persistent-map.ts';
import type { BrokerRequest } from '../contract/contract.ts';
import { copyBroker, type BrokerState } from './broker-state.ts';

/**
 * Returns a group member's name in trace events: the machine of a simulated client, or the `client.id` of a real one.
 * It is derived from the member's host, because the log stores nothing else that a new coordinator could use.
 */
export function memberName(
  state: BrokerState,
  member: { readonly clientId: string; readonly clientHost: string } | null | undefined,
): string {
  if (member === null || member === undefined) return '';
  return mapHas(state.groupCoordinator.realClientHosts, member.clientHost)
    ? member.clientId
    : member.clientHost.slice(1);
}

/** Records the host of a real client whose `client.id` is not the name of its machine. */
export function withRealClient(state: BrokerState, { frame, clientHost }: BrokerRequest): BrokerState {
  if (frame.clientId === clientHost || frame.machineName !== undefined) return state;
  const { groupCoordinator } = state;
  if (mapHas(groupCoordinator.realClientHosts, `/${clientHost}`)) return state;
  const realClientHosts = mapSet(groupCoordinator.realClientHosts, `/${clientHost}`, true);
  return assignFields(copyBroker(state), { groupCoordinator: { ...groupCoordinator, realClientHosts } });
}
