import { isDown } from '../../leading-replica.ts';
import { latestFailureOf, shareStateAt, type ShareGroupView } from '../../share-groups-view.ts';
import { classOf, isFault } from '../../event-classes.ts';
import { isOfTopics, since, OUTCOME, RESULT, WAIT, type ApplicationContext, type Report } from './report.ts';

/** Returns the reports on the members of share groups, and on deliveries that fail. */
export function shareReports(context: ApplicationContext): readonly Report[] {
  return context.view.shareGroups
    .map((group) => ({ ...group, partitions: group.partitions.filter(({ key }) => isOfTopics(key, context.topics)) }))
    .filter(({ partitions }) => partitions.length > 0)
    .flatMap((group) => [membership, abandonedLocks, latestFailure].flatMap((report) => report(context, group)));
}

function membership(
  { view, strings }: ApplicationContext,
  { groupId, coordinator, members, partitions }: ShareGroupView,
): readonly Report[] {
  const changed = view.events.findLast(
    ({ event }) =>
      (event.type === 'ShareMemberJoined' || event.type === 'ShareMemberRemoved') && event.groupId === groupId,
  );
  if (changed === undefined || coordinator === null) return [];
  const isNew = partitions.every(({ startOffset, records }) => startOffset === null && records.length === 0);
  return [
    {
      ...OUTCOME,
      laterPriority: 'background',
      ...since(changed),
      about: [
        { kind: 'group', groupId },
        { kind: 'members', groupId },
      ],
      headline: strings.share.members(groupId, members.length),
      detail: isNew ? strings.share.newDetail : strings.share.detail,
    },
  ];
}

/** A killed process is left out, because its closed connection releases its records. */
function abandonedLocks(
  { view, strings }: ApplicationContext,
  { groupId, partitions }: ShareGroupView,
): readonly Report[] {
  return view.consumers
    .filter(({ process }) => process === 'off' || process === 'paused')
    .flatMap((consumer) =>
      partitions.flatMap(({ key, records }): readonly Report[] => {
        const { host } = consumer;
        const offset = records.find(({ lock }) => lock?.host === host && lock.untilUs !== null)?.from;
        if (offset === undefined) return [];
        return [
          {
            ...WAIT,
            atUs:
              view.events.findLast(
                (entry) => entry.host === host && isFault(entry) && classOf(entry).subject === 'machines',
              )?.atUs ?? 0,
            question: { kind: 'processing', groupId, key, offset },
            about: [
              { kind: 'record', key, offset },
              { kind: 'machine', host },
            ],
            headline: `${strings.memberIs[isDown(consumer) ? 'off' : 'paused'](host)} ${strings.share.stillLocked(offset)}`,
            detail: strings.share.stillLockedDetail,
          },
        ];
      }),
    );
}

function latestFailure(
  { view, strings: { share } }: ApplicationContext,
  { groupId, partitions, limits }: ShareGroupView,
): readonly Report[] {
  const latest = latestFailureOf(partitions);
  if (latest === undefined || limits === null) return [];
  const { firstOffset: offset, cause, clientId, deliveryCount } = latest.event;
  const { key } = latest.partition;
  const now = shareStateAt(latest.partition, offset);
  if (now === null) return [];
  const record = share.record(offset, partitions.length > 1 ? key : null);
  const how = cause === 'lockExpired' || cause === 'sessionClosed' || cause === 'reject' ? cause : 'release';
  const headline =
    latest.event.state === 'archived' && how !== 'reject'
      ? share.archived(record, deliveryCount)
      : share.failed[how](record, clientId, deliveryCount);
  const details = { acknowledged: share.accepted(now.deliveryCount), archived: share.archivedDetail };
  return [
    {
      ...RESULT,
      atUs: latest.id.atUs,
      question: { kind: 'processing', groupId, key, offset },
      about: [{ kind: 'record', key, offset }],
      headline: view.shareGroups.length > 1 ? `${groupId}: ${headline}` : headline,
      detail:
        now.state === 'acknowledged' || now.state === 'archived'
          ? details[now.state]
          : share.retryDetail(limits.deliveryCount),
    },
  ];
}
