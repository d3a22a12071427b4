import type { HostName } from '../../engine/kernel/units.ts';
import { isDown, isServing } from '../leading-replica.ts';
import { brokerById, isCut, replicaOn } from '../lookup.ts';
import { memoize } from '../memoize.ts';
import type { PartitionView, ProcessView, View } from '../view.ts';
import { absenceOf } from './grid-row.ts';
import type { RowLink } from './grid-view.ts';

/** Returns a partition's links. Each leads where its own machine sends requests, which may be a former leader. */
export const rowLinksOf = memoize((partition: PartitionView, view: View): readonly RowLink[] => {
  const { key, topic } = partition;
  const link = (
    role: RowLink['role'],
    { host, process }: { readonly host: HostName; readonly process: ProcessView },
    known: number | undefined,
    isFromFollower = false,
  ): readonly RowLink[] => {
    const server = brokerById(view, known !== undefined && known >= 0 ? known : partition.leader);
    if (server === undefined || server.host === host || isDown({ process })) return [];
    const serves = absenceOf(server) === null && (isFromFollower || replicaOn(server, key)?.role === 'leader');
    const isLive = serves && isServing(process) && !isCut(view.links, host, server.host);
    return [{ host, role, server: server.host, isLive }];
  };
  const assigned = [...view.groups, ...view.shareGroups].flatMap(({ members }) =>
    members.flatMap(({ host, assignment }) => (assignment.includes(key) ? [host] : [])),
  );
  return [
    ...view.producers
      .filter((producer) => producer.topic === topic)
      .flatMap((producer) => link('producer', producer, producer.leaders.find((row) => row.key === key)?.leader)),
    ...view.consumers.flatMap((consumer) => {
      const { positions, share, processor, host } = consumer;
      const position = positions.find((row) => row.key === key);
      if (position !== undefined)
        return link('consumer', consumer, position.readReplica ?? position.leader, position.readReplica !== undefined);
      if (share !== undefined && assigned.includes(host)) return link('consumer', consumer, undefined);
      return processor?.outputTopic === topic ? link('producer', consumer, undefined) : [];
    }),
    ...view.externals.flatMap(({ host, produced, fetched, connectionCount }) => {
      const client = { host, process: connectionCount > 0 ? 'running' : 'stopped' } as const;
      const isMember = view.groups.some(({ members }) => members.some((member) => member.host === host));
      const reads = isMember ? assigned.includes(host) : fetched?.topic === topic;
      return [
        ...(produced?.topic === topic ? link('producer', client, undefined) : []),
        ...(reads ? link('consumer', client, undefined) : []),
      ];
    }),
    ...partition.replicas.flatMap((id) => {
      const broker = brokerById(view, id);
      const replica = replicaOn(broker, key);
      return broker !== undefined && replica?.role === 'follower' ? link('follower', broker, replica.leader) : [];
    }),
  ];
});
