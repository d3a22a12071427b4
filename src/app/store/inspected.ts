import type { View } from '../../projection/view.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import type { InspectorRequest, PlaygroundState } from './playground-store.ts';
import { focusPartition } from './selectors.ts';

/** Returns the request for a part of the Inspector, unless something else has been selected since. */
export function currentRequest({ uiState }: Pick<PlaygroundState, 'uiState'>): InspectorRequest | null {
  return uiState.request?.selected === uiState.selected ? uiState.request : null;
}

/**
 * Returns the thing that the Inspector shows, or null for the whole cluster. Without a selection, that is the subject
 * of the stage's level. The result can be a new object, so components read it with `useInspected`.
 */
export function inspected(state: PlaygroundState): Selected | null {
  const { selected, level } = state.uiState;
  switch (currentRequest(state)?.about) {
    case 'cluster':
      return null;
    case 'partition':
      return focusedPartition(state);
    case 'machine':
      return selected === null || selected.kind === 'message' || selected.kind === 'link'
        ? focusedPartition(state)
        : selected;
    case 'server':
      return state.view.quorum.servers.some(({ host }) => selected?.kind === 'machine' && host === selected.host)
        ? selected
        : { kind: 'quorum' };
    case 'client':
      return clientOf(state.view, selected) ?? focusedPartition(state);
    case 'program':
      return programOf(state.view, selected);
    case undefined: {
      if (selected !== null || level === 'cluster') return selected;
      const topic = level === 'partitions' ? focusPartition(state)?.topic : undefined;
      return topic === undefined ? focusedPartition(state) : { kind: 'topic', topic };
    }
  }
}

function focusedPartition(state: PlaygroundState): Selected | null {
  const key = focusPartition(state)?.key;
  return key === undefined ? null : { kind: 'partition', key };
}

/** Returns the selected client, or else the first one. A member of a group is represented by its group. */
function clientOf({ producers, consumers, groups }: View, selected: Selected | null): Selected | null {
  if (selected?.kind === 'group') return selected;
  const clients = [...producers, ...consumers];
  const client = clients.find(({ host }) => selected?.kind === 'machine' && host === selected.host) ?? clients[0];
  const group = client === undefined ? groups[0]?.groupId : consumers.find((row) => row === client)?.group;
  if (typeof group === 'string') return { kind: 'group', group };
  return client === undefined ? null : { kind: 'machine', host: client.host };
}

/** Returns the selected client that has a code listing, or else the first one. */
function programOf({ consumers, applications }: View, selected: Selected | null): Selected | null {
  const hosts = [...consumers, ...(applications?.instances ?? [])].map(({ host }) => host);
  const host = hosts.find((one) => selected?.kind === 'machine' && one === selected.host) ?? hosts[0];
  return host === undefined ? null : { kind: 'machine', host };
}
