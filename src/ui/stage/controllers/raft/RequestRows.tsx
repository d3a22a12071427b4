import { useShallow } from 'zustand/react/shallow';
import { majorityOf, type RaftView } from '../../../../projection/quorum/raft-view.ts';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import { REQUEST_ROWS, type RaftFrame } from './raft-frame.ts';
import { hasNames, standbyRowsOf } from './raft-routes.ts';

/** Names the rows in which requests wait at the leader, and says where the user's request is. */
export function RequestRows({ frame, raft }: { readonly frame: RaftFrame; readonly raft: RaftView }) {
  const { requests } = usePanelStrings().controllers;
  const { nodes, leaderId, posts, change, forwarded } = raft;
  const brokerIds = usePlayground(
    useShallow(({ view }) =>
      view.brokers
        .filter(({ host, process }) => process === 'running' && nodes.every((node) => node.host !== host))
        .map(({ brokerId }) => brokerId),
    ),
  );
  if (frame.form === 'stacked') return null;
  const leaderIndex = nodes.findIndex(({ id }) => id === leaderId);
  const card = frame.nodes[leaderIndex]?.card;
  const isWide = frame.form === 'wide';
  const tag =
    forwarded === null ? null : (
      <p
        className="forwarded"
        style={
          isWide ? { left: frame.change.x, top: 56 } : { left: frame.change.x, top: 66, width: frame.change.width - 18 }
        }
      >
        {(card === undefined ? requests.waitsAt : requests.forwardedBy)(forwarded.brokerId)}
      </p>
    );
  if (card === undefined) return tag;
  const isNamed = hasNames(frame, card);
  const holders = posts.filter(({ endOffset }) => change !== null && (endOffset ?? -1) >= change.end);
  const neededCount = change === null || change.isCommitted ? 0 : majorityOf(posts.length) - holders.length;
  const rows = [
    { name: brokerIds.length === 0 ? '' : requests.brokers(brokerIds), isFromLeft: false },
    ...standbyRowsOf(frame, leaderIndex).map((row) => ({
      name: requests.controllers(row.map((i) => nodes[i]?.id ?? -1)),
      isFromLeft: row.every((i) => i < leaderIndex),
    })),
  ];
  return (
    <>
      {tag}
      <div className="request-rows" style={{ left: card.x, width: card.width }}>
        <p className="caption">{isNamed ? requests.caption : requests.shortCaption}</p>
        {isNamed && neededCount > 0 ? (
          <p className={isWide ? 'needed at-end' : 'needed'} style={{ top: REQUEST_ROWS[0] }}>
            {forwarded === null && change !== null
              ? requests.recordNeeds(change.end - 1, neededCount)
              : requests.needs(neededCount)}
          </p>
        ) : null}
        {(isNamed ? rows : []).map(({ name, isFromLeft }, i) => (
          <p key={i} className={isFromLeft ? 'at-end' : undefined} style={{ top: REQUEST_ROWS[i + 1] }}>
            {name}
          </p>
        ))}
      </div>
    </>
  );
}
