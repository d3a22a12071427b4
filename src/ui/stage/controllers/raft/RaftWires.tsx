import { useShallow } from 'zustand/react/shallow';
import type { RaftView } from '../../../../projection/quorum/raft-view.ts';
import { usePlayground } from '../../../context/playground-context.tsx';
import type { MessageRouter } from '../../motion/message-route.ts';
import { wireLookOf } from '../parts/wire-look.ts';
import { Wires, type Wire } from '../parts/Wires.tsx';
import type { RaftFrame } from './raft-frame.ts';
import { raftRoute, type Asker } from './raft-routes.ts';

interface RaftWiresProps {
  readonly frame: RaftFrame;
  readonly raft: RaftView;
  readonly route: MessageRouter;
}

/** Draws the links to the leader, those from each candidate to the voters, and any that a labelled message is on. */
export function RaftWires({ frame, raft: { nodes, leaderId, election }, route }: RaftWiresProps) {
  const indexOf = (id: number | null): number => nodes.findIndex((node) => node.id === id);
  const leaderIndex = indexOf(leaderId);
  const pairs = [
    // A standby keeps asking the leader that it knows, also if that is down.
    ...nodes.map(
      ({ role, leaderId: known }, i) =>
        [i, leaderIndex < 0 && role === 'Follower' ? indexOf(known) : leaderIndex] as const,
    ),
    ...(election === null || election.stage === 'won' ? [] : election.candidates).flatMap(({ id }) =>
      (election?.voterIds ?? []).map((voter) => [indexOf(id), indexOf(voter)] as const),
    ),
  ];
  const looks = usePlayground(
    useShallow(({ view }) => pairs.map(([a, b]) => wireLookOf(view, nodes[a]?.host ?? '', nodes[b]?.host ?? ''))),
  );
  const brokersLook = usePlayground(({ view }) => {
    const observers = view.brokers.filter(({ host }) => nodes.every((node) => node.host !== host));
    const own = observers.map(({ host }) => wireLookOf(view, host, nodes[leaderIndex]?.host ?? ''));
    return (['live', 'slow', 'cut', 'dead'] as const).find((look) => own.includes(look));
  });
  const labelled = usePlayground(
    useShallow(
      ({ stageStory }) =>
        stageStory?.messages.filter(({ isLabelled, state }) => isLabelled && state !== 'waiting') ?? [],
    ),
  );
  const wireOf = (asker: Asker, index: number, look: Wire['look'] | undefined): Wire[] => {
    const path = raftRoute(frame, asker, index)?.path;
    return path === undefined || look === undefined ? [] : [{ path, look }];
  };
  const wires = [
    ...pairs.flatMap(([a, b], i) => wireOf(a, b, looks[i])),
    ...wireOf('brokers', leaderIndex, brokersLook),
    ...wireOf('change', leaderIndex, 'live'),
    ...labelled.flatMap((message): Wire[] => {
      const path = route(message)?.path;
      return path === undefined ? [] : [{ path, look: 'live' }];
    }),
  ];
  const nameOf = ({ path }: Wire): string => JSON.stringify(path.map(({ x, y }) => `${x} ${y}`).sort());
  return <Wires wires={wires.filter((wire, i) => wires.findIndex((other) => nameOf(other) === nameOf(wire)) === i)} />;
}
