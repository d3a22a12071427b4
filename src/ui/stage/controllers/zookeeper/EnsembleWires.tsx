import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { brokerByHost } from '../../../../app/store/selectors.ts';
import { reachesQuorum } from '../../../../projection/diagnosis/reachability.ts';
import { isDown } from '../../../../projection/leading-replica.ts';
import { isCut } from '../../../../projection/lookup.ts';
import type { View } from '../../../../projection/view.ts';
import { usePlayground } from '../../../context/playground-context.tsx';
import type { LinkPath } from '../../../layout/simple-layout.ts';
import type { MessageRouter } from '../../motion/message-route.ts';
import { wireLookOf } from '../parts/wire-look.ts';
import { Wires, type Wire } from '../parts/Wires.tsx';
import { brokerPath, controllerPath, serverPath, sessionPath, type EnsemblePlaces } from './ensemble-routes.ts';

/** Draws the sessions, the controller's links, the links to ZooKeeper's leader, and any that a labelled message is on. */
export const EnsembleWires = memo(function EnsembleWires({
  places,
  route,
}: {
  readonly places: EnsemblePlaces;
  readonly route: MessageRouter;
}) {
  const { frame, servers, brokers, controller } = places;
  const leader = usePlayground(({ view }) => {
    const leaders = view.quorum.servers.filter(({ role }) => role === 'leading');
    return leaders.toSorted((a, b) => a.epoch - b.epoch).at(-1)?.host;
  });
  const links: { readonly path: LinkPath | undefined; readonly lookIn: (view: View) => Wire['look'] }[] = [
    ...brokers.map((host, i) => ({ path: sessionPath(frame, i), lookIn: (view: View) => sessionLookOf(view, host) })),
    ...(leader === undefined ? [] : servers).map((host, i) => ({
      path: serverPath(frame, i, servers.indexOf(leader ?? '')),
      lookIn: (view: View) => wireLookOf(view, host, leader ?? ''),
    })),
    ...(controller === null ? [] : (['ids', 'controllerZnode', 'stateZnode'] as const)).map((znode) => ({
      path: controllerPath(frame, znode),
      lookIn: (view: View) => sessionLookOf(view, controller ?? ''),
    })),
    ...(controller === null ? [] : brokers).map((host) => ({
      path: brokerPath(places, controller ?? '', host)?.toReversed(),
      lookIn: (view: View) => wireLookOf(view, host, controller ?? ''),
    })),
  ];
  const looks = usePlayground(useShallow(({ view }) => links.map(({ lookIn }) => lookIn(view))));
  const labelled = usePlayground(
    useShallow(
      ({ stageStory }) =>
        stageStory?.messages.filter(({ isLabelled, state }) => isLabelled && state === 'travelling') ?? [],
    ),
  );
  const wires = [
    ...links.map(({ path }, i) => ({ path, look: looks[i] ?? 'live' })),
    ...labelled.map((message) => ({ path: route(message)?.path, look: 'live' as const })),
  ].flatMap(({ path, look }) => (path === undefined ? [] : [{ path, look }]));
  // Links share their legs, and a live one must not look broken.
  return <Wires wires={wires.toSorted((a, b) => Number(a.look === 'live') - Number(b.look === 'live'))} />;
});

function sessionLookOf(view: View, host: string): Wire['look'] {
  const broker = brokerByHost(view, host);
  if (broker === null || isDown(broker)) return 'dead';
  const hasCut = view.quorum.servers.some((server) => isCut(view.links, host, server.host));
  if (hasCut && !reachesQuorum(view, broker)) return 'cut';
  return broker.sessionServer === undefined ? 'dead' : wireLookOf(view, host, broker.sessionServer);
}
