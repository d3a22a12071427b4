import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { NO_EPOCH, type BrokerId } from '../../engine/kernel/units.ts';
import { BROKER_IDS_PATH } from '../../engine/protocol/znodes.ts';
import { committedTree } from '../../engine/world/cluster-image.ts';
import type { World } from '../../engine/world/world-state.ts';

/** Returns whether a broker has a znode that the ZooKeeper-mode controller has yet to handle (BrokerChange). */
export function hasUnhandledRegistration(world: World, controllerId: BrokerId | null, brokerId: BrokerId): boolean {
  const tree = committedTree(world);
  const znode = tree === null ? undefined : mapGet(tree.nodes, `${BROKER_IDS_PATH}/${brokerId}`);
  if (znode === undefined) return false;
  return world.runners.some(({ state: { process } }) => {
    const server = process.state?.kind === 'kafka' ? process.state.state : null;
    const brokers = server?.config.brokerId === controllerId ? server.controller.active?.brokers : undefined;
    // A new controller knows no broker until it has read them all.
    if (brokers === undefined || brokers.size === 0) return false;
    const known = mapGet(brokers, String(brokerId));
    // Before KIP-380 there are no broker epochs, so the controller cannot detect a new registration.
    return known === undefined || (known.epoch !== NO_EPOCH && known.epoch !== Number(znode.czxid));
  });
}
