import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Packet } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import { unusualLinksOf } from '../links.ts';

/** Returns whether the server still holds a request that has arrived. A paused process may have answered it before the pause. */
export function isHeldByServer(world: World, request: Packet): boolean {
  const { to, toSocket, message } = request;
  const state = world.runners[to]?.state;
  const socket = state === undefined ? undefined : mapGet(state.sockets, String(toSocket));
  const process = state?.process.state;
  if (socket === undefined || message?.kind !== 'request') return false;
  if (state?.process.status === 'paused') return !hasUndeliveredResponse(world, request);
  if (process?.kind !== 'kafka' && process?.kind !== 'kraft') return false;
  const accepted = mapGet(process.state.connections, String(socket.connection));
  return [accepted?.current, ...(accepted?.waiting ?? [])].some((one) => one?.correlationId === message.correlationId);
}

/** Returns the packets that were sent into a cut link since a time. */
export function heldPacketsSince({ runners, nowUs }: World, sinceUs: InstantUs): readonly Packet[] {
  return runners
    .flatMap(unusualLinksOf)
    .flatMap(({ link }) => link.held)
    .filter(({ sentUs }) => sinceUs <= sentUs && sentUs < nowUs);
}

/** Returns whether the response to a request is held by a cut link, or has been released and has yet to arrive. */
export function hasUndeliveredResponse(world: World, request: Packet): boolean {
  const { from, to, toSocket, message: asked } = request;
  const released = (world.runners[from]?.heap.items ?? []).flatMap(({ input }) =>
    input.type === 'packet' ? input.packet : [],
  );
  return [...heldPacketsSince(world, 0), ...released].some(
    ({ message, ...packet }) =>
      packet.from === to &&
      packet.fromSocket === toSocket &&
      message?.kind === 'response' &&
      asked?.kind === 'request' &&
      message.correlationId === asked.correlationId,
  );
}
