import type { Member } from '../../../projection/lanes/readers.ts';
import type { ShownReader } from '../../../projection/lanes/topic-sections.ts';
import { isServing } from '../../../projection/leading-replica.ts';
import { offsetRange } from '../../../projection/narration/format.ts';
import { sizeOf } from '../../../projection/processing/ranges.ts';
import type { ShareGroupView } from '../../../projection/share-groups-view.ts';
import { shareConsumerSpec } from '../../../scenario/format/building-blocks.ts';
import { usePlayground, useStrings, usePanelStrings } from '../../context/playground-context.tsx';
import { useSend } from '../../menus/use-send.ts';
import { useIsMarked } from '../shared/CardParts.tsx';
import { writerOf } from '../simple/partition-clients.ts';
import { shortValue } from '../shared/short-value.ts';
import { MemberHeader } from './MemberCard.tsx';
import { WorkBar } from './MemberWork.tsx';
import { PartitionTokens } from './PartitionTokens.tsx';
import { ClientCard } from '../shared/ClientCard.tsx';
import { useSecondsLeft } from './ShareStates.tsx';
import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';
import { StartFailure } from '../../components/StartFailure.tsx';
import { useGuard } from '../../components/use-guard.ts';

interface GroupProps {
  readonly group: ShareGroupView;
  readonly topic: string;
}

/** A slow consumer needs this much longer for a record than its lock lasts. */
const OVERRUN_MS = 5000;

/** Shows a share group with its limits, its members and its tally. */
export function ShareGroupCard({ reader, group, topic }: GroupProps & { readonly reader: ShownReader }) {
  const texts = useStrings().stage.partitions.group;
  const strings = usePanelStrings().shareGroups;
  const { groupId, limits } = group;
  const partitions = group.partitions.filter(({ key }) => parsePartitionName(key).topic === topic);
  return (
    <ClientCard
      side="consumer"
      label={texts.shareName(groupId)}
      hosts={reader.members.map(({ host }) => host)}
      className="reader share-group"
      data-link-end={`share-group ${topic} ${groupId}`}
      controls={
        <>
          <span className="note">
            {reader.state === 'noCoordinator' ? texts.noCoordinator : texts.members(reader.memberCount)}
          </span>

          {limits === null ? null : (
            <span className="note share-limits">
              {strings.lockDuration} <b>{strings.seconds(limits.lockMs / 1000)}</b> · {strings.deliveryLimit}{' '}
              <b>{limits.deliveryCount}</b>
            </span>
          )}
          <PoisonButton group={group} topic={topic} />
        </>
      }
    >
      <div className="reader-members">
        {reader.members.map((member) => (
          <ShareMember key={member.memberId ?? member.host} member={member} group={group} topic={topic} />
        ))}
      </div>
      <p className="tally">
        {(['acknowledged', 'archived'] as const).map((state) => (
          <span key={state}>
            <b>{partitions.reduce((sum, one) => sum + one[`${state}Count`], 0)}</b> {strings.tally[state]}
          </span>
        ))}
        <span>
          <b>{reader.lag ?? '?'}</b> {strings.tally.lag}
        </span>
      </p>
      {partitions.some(({ isComplete, startOffset }) => !isComplete && startOffset !== null) ? (
        <p className="note">{strings.partialTally}</p>
      ) : null}
    </ClientCard>
  );
}

/** Sends the value on which the group's consumers fail. A group that has not started would begin after it. */
function PoisonButton({ group: { groupId, partitions }, topic }: GroupProps) {
  const guard = useGuard();
  const strings = usePanelStrings().shareGroups;
  const send = useSend();
  const value = usePlayground(({ view, uiState }) =>
    uiState.revealed === null
      ? view.consumers.find(({ share }) => share?.spec.group === groupId)?.application.poisonValue
      : undefined,
  );
  const producer = usePlayground(({ view }) => writerOf(view, topic));
  if (value === undefined || producer === undefined) return null;
  return (
    <button
      type="button"
      className="btn mini"
      disabled={producer.process !== 'running' || partitions.some(({ startOffset }) => startOffset === null)}
      {...guard('send')}
      onClick={() => send([{ type: 'produce', client: producer.host, topic, partition: null, key: null, value }])}
    >
      {strings.sendPoison}
    </button>
  );
}

function ShareMember({ member, group, topic }: GroupProps & { readonly member: Member }) {
  const { partitions } = useStrings().stage;
  const texts = partitions.member;
  const strings = usePanelStrings().shareGroups;
  const { host, name, process, status, isSlow } = member;
  const isMarked = useIsMarked(host);
  const keys = member.partitions.map(({ key }) => key).filter((key) => parsePartitionName(key).topic === topic);
  const processingMs = isSlow
    ? shareConsumerSpec(topic, group.groupId).processingMs
    : (group.limits?.lockMs ?? 0) + OVERRUN_MS;
  return (
    <section
      className={isServing(process ?? 'running') ? 'reader-member' : 'reader-member is-down'}
      aria-label={name}
      data-marked={isMarked}
      data-link-end={`share-member ${member.memberId ?? host} ${group.groupId}`}
    >
      <MemberHeader
        host={host}
        name={name}
        process={process}
        isSlow={isSlow}
        isProcessor={false}
        slowing={{ hint: strings.slowHint, command: { type: 'alterConsumer', client: host, processingMs } }}
      />
      <StartFailure host={host} />
      {group.partitions.length > 1 && keys.length > 0 ? (
        <p className="share-owned" data-anchor={`owned ${host}`}>
          <span className="sr-only">{partitions.beforeTokens(keys.length)}</span>
          <PartitionTokens keys={keys} hasNoun={false} />
        </p>
      ) : null}
      <div className="member-work share-work" data-anchor={`work ${host}`}>
        {status === 'reading' ? null : <p className="note">{texts.statuses[status]}</p>}
        <HeldRecord member={member} group={group} />
      </div>
    </section>
  );
}

/** Shows the record that a member processes, or else the last that is locked for it. */
function HeldRecord({
  member: { host, memberId, status },
  group: { partitions, limits },
}: {
  readonly member: Member;
  readonly group: ShareGroupView;
}) {
  const { lane } = useStrings().stage.partitions;
  const strings = usePanelStrings().shareGroups;
  const current = usePlayground(({ view }) => view.consumers.find((one) => one.host === host)?.share?.current ?? null);
  const held = partitions.flatMap(({ key, records }) =>
    records
      .filter(({ lock }) => (memberId === undefined ? lock?.host === host : lock?.memberId === memberId))
      .map((range) => ({ ...range, key })),
  );
  const locked =
    current === null
      ? (held.findLast(({ lock }) => lock?.untilUs !== null) ?? held.at(-1))
      : held.find(({ key, from, end }) => key === current.key && from <= current.offset && current.offset < end);
  const seconds = useSecondsLeft(locked?.lock);
  const shown = current === null ? locked : { ...current, from: current.offset, end: current.offset + 1 };
  if (shown === undefined)
    return status === 'reading' ? (
      <p className="note">{memberId === undefined ? strings.waiting : strings.holds(0)}</p>
    ) : null;
  return (
    <>
      <p className="fact">
        <span>
          {partitions.length > 1 ? `${shown.key} · ` : ''}
          {shown.end - shown.from > 1 ? offsetRange(shown.from, shown.end) : lane.toOffset(shown.from)}
        </span>
        <b>{current !== null ? shortValue(current.value, 90) : sizeOf(held) > 1 ? strings.holds(sizeOf(held)) : ''}</b>
      </p>
      <p className="fact">
        <span className={shown.deliveryCount > 1 ? 'bad' : undefined}>
          {limits === null ? '' : strings.deliveryOf(shown.deliveryCount, limits.deliveryCount)}
        </span>
        {locked === undefined ? (
          <span className="bad">{strings.lockLost}</span>
        ) : (
          <span>{seconds === null ? strings.savingResult : strings.lockExpires(seconds)}</span>
        )}
      </p>
      {current === null || status !== 'reading' ? null : <WorkBar host={host} />}
    </>
  );
}
