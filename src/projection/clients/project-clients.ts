import type { World } from '../../engine/world/world-state.ts';
import { projectProducer, type ProducerPanelSnapshot } from '../producer/project-producer.ts';
import type { RecordHistory } from '../records/record-history.ts';
import { share } from '../share.ts';
import type { ClientsView, ClientsWatch } from './panel-view.ts';
import { journeyOf } from './journey.ts';
import type { ClientsHistory } from './clients-history.ts';
import { rebalanceOf } from './rebalance.ts';

/** The last projected view and the state that it was computed from. */
export interface ClientsSnapshot {
  readonly view: ClientsView;
  readonly producer: ProducerPanelSnapshot | null;
}

/** Projects the Clients panel. The view keeps its identity if nothing in it changed. */
export function projectClients(
  world: World,
  { clients, records }: { readonly clients: () => ClientsHistory; readonly records: RecordHistory },
  watch: ClientsWatch,
  before: ClientsSnapshot | null,
): ClientsSnapshot {
  const producer = watch.producer === null ? null : projectProducer(world, watch.producer, before?.producer ?? null);
  const view: ClientsView = {
    producer: producer?.view ?? null,
    workload: producer?.state.config.workload ?? null,
    rebalance: watch.group === null ? null : rebalanceOf(clients(), watch.group),
    journey: watch.record === null ? null : journeyOf(records, world, watch.record),
  };
  return { view: share(before?.view, view), producer };
}
