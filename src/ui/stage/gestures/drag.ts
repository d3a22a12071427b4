import type { Command } from '../../../engine/world/command.ts';
import type { View } from '../../../projection/view.ts';
import { peersOf, isCut } from '../../../projection/lookup.ts';

/** What is being dragged from one machine to another: the end of a network link, or a replica. */
export type DragItem =
  | { readonly kind: 'cable'; readonly host: string }
  | { readonly kind: 'replica'; readonly host: string; readonly key: string };

/** The result of dropping on a machine. If `command` is null, the drop does nothing and `id` gives the reason. */
export interface DropResult {
  readonly id: 'cut' | 'heal' | 'move' | 'moveLead' | 'has' | 'noCable' | 'noBroker' | 'moving';
  readonly command: Command | null;
}

export function dropOn(view: View, load: DragItem, host: string): DropResult {
  if (load.kind === 'replica') return dropReplica(view, load, host);
  if (!peersOf(view, load.host).includes(host)) return { id: 'noCable', command: null };
  const cut = isCut(view.links, load.host, host);
  return { id: cut ? 'heal' : 'cut', command: { type: cut ? 'healLink' : 'cutLink', from: load.host, to: host } };
}

/** The target broker takes the source's position in the replica list; the other replicas keep their order. */
function dropReplica(view: View, load: { readonly host: string; readonly key: string }, host: string): DropResult {
  const idOf = (name: string): number | null => view.brokers.find((broker) => broker.host === name)?.brokerId ?? null;
  const partition = view.partitions.find((row) => row.key === load.key);
  const [from, to] = [idOf(load.host), idOf(host)];
  if (partition === undefined || from === null || to === null) return { id: 'noBroker', command: null };
  if (partition.adding.length + partition.removing.length > 0) return { id: 'moving', command: null };
  if (partition.replicas.includes(to)) return { id: 'has', command: null };
  const replicas = partition.replicas.map((id) => (id === from ? to : id));
  return {
    id: partition.leader === from ? 'moveLead' : 'move',
    command: { type: 'alterPartitionReassignments', topic: partition.topic, partition: partition.partition, replicas },
  };
}
