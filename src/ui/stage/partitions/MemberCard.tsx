import { memo } from 'react';
import type { Member } from '../../../projection/lanes/readers.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { totalLagOf } from '../../../projection/lanes/lane.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useSend } from '../../menus/use-send.ts';
import { MachineButton, ProcessButton, useIsMarked } from '../shared/CardParts.tsx';
import { shortValue } from '../shared/short-value.ts';
import { lookOf } from './LaneCells.tsx';
import { memberNotes } from './member-notes.ts';
import { MemberWork } from './MemberWork.tsx';
import { PartitionTokens } from './PartitionTokens.tsx';
import { travellingTokens } from './story-subject.ts';
import { ProcessorSteps } from './ProcessorSteps.tsx';
import { toggleSlow } from '../../menus/topic-commands.ts';
import type { Command } from '../../../engine/world/command.ts';
import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';
import { StartFailure } from '../../components/StartFailure.tsx';
import { useGuard } from '../../components/use-guard.ts';
import { useSubject } from '../shared/use-subject.ts';

interface MemberCardProps {
  readonly member: Member;
  readonly topic: string;
  readonly showsReads: boolean;
  /** Puts all partitions on one line. */
  readonly isCompact: boolean;
}

const MAX_PARTITION_ROWS = 3;

/** Shows a consumer or processor with its controls and what it owns. */
export const MemberCard = memo(function MemberCard({ member, topic, showsReads, isCompact }: MemberCardProps) {
  const { partitions } = useStrings().stage;
  const { host, name, process } = member;
  const processor = usePlayground(({ view }) => view.consumers.find((one) => one.host === host)?.processor);
  const stale = usePlayground(({ focus }) =>
    focus?.lanes?.staleMetadata.find((row) => row.host === host && row.topic === topic),
  );
  const isMarked = useIsMarked(host);
  const isStatic = usePlayground(({ view }) =>
    view.configs.clients.some((one) => one.name === host && 'group.instance.id' in one.configs),
  );
  const isOff = process !== null && isDown({ process });
  const notes = memberNotes(member, partitions);
  const hasSteps = processor !== undefined && processor.step !== 'starting' && processor.step !== 'fenced';
  return (
    <section
      className={isOff || process === 'paused' ? 'reader-member is-down' : 'reader-member'}
      aria-label={name}
      data-marked={isMarked}
      data-link-end={`member ${host}`}
    >
      <MemberHeader
        host={host}
        name={name}
        process={process}
        isSlow={member.isSlow}
        isProcessor={processor !== undefined}
      />
      <StartFailure host={host} />
      {isStatic ? <p className="note">{partitions.member.static}</p> : null}
      {processor === undefined ? null : <ProducerEpoch host={host} epoch={processor.producerEpoch} />}
      <OwnedPartitions member={member} topic={topic} isCompact={isCompact || processor !== undefined} />
      {hasSteps ? <ProcessorSteps host={host} processor={processor} /> : <MemberWork member={member} note={notes[0]} />}
      {notes.slice(hasSteps ? 0 : 1).map(({ text, isBad }) => (
        <p key={text} className={isBad ? 'note bad' : 'note'}>
          {text}
        </p>
      ))}
      {stale === undefined || process !== 'running' ? null : (
        <p className="note stale">
          {partitions.staleMetadata(stale.partitionCount)}
          {isCompact ? null : ` ${partitions.metadataRefresh(stale.secondsLeft)}`}
        </p>
      )}
      {processor === undefined && showsReads ? <Reads host={host} /> : null}
    </section>
  );
});

export const MemberHeader = memo(function MemberHeader({
  host,
  name,
  process,
  isSlow,
  isProcessor,
  slowing,
}: Pick<Member, 'host' | 'name' | 'process' | 'isSlow'> & {
  readonly isProcessor: boolean;
  /** Replaces what Slow does in a consumer group. */
  readonly slowing?: { readonly hint: string; readonly command: Command };
}) {
  const guard = useGuard();
  const { simple, partitions } = useStrings().stage;
  const send = useSend();
  const isInLesson = usePlayground(({ uiState }) => uiState.revealed !== null);
  const isOff = process !== null && isDown({ process });
  return (
    <header>
      {isOff || process === 'paused' ? <Icon name={isOff ? 'cross' : 'pause'} size={11} /> : <i className="live-dot" />}
      <MachineButton host={host} name={name} />
      <span className="member-controls">
        {process !== 'running' ? null : isProcessor ? (
          <button
            type="button"
            className="btn mini"
            aria-label={simple.actionOn(partitions.producer.pause, name)}
            {...guard('pause')}
            onClick={() => send([{ type: 'pauseProcess', machine: host }])}
          >
            {partitions.producer.pause}
          </button>
        ) : (
          <>
            {isInLesson ? null : (
              <button
                type="button"
                className="btn mini"
                aria-pressed={isSlow}
                aria-label={simple.actionOn(partitions.member.slow, name)}
                title={slowing?.hint ?? partitions.member.slowHint}
                {...guard('clients')}
                onClick={() => send([slowing?.command ?? toggleSlow({ host, isSlow })])}
              >
                {partitions.member.slow}
              </button>
            )}
            <ProcessButton machine={{ host, process }} name={name} ends="stop" />
          </>
        )}
        {process === null ? null : <ProcessButton machine={{ host, process }} name={name} ends="kill" />}
      </span>
    </header>
  );
});

function OwnedPartitions({ member, topic, isCompact }: Omit<MemberCardProps, 'showsReads'>) {
  const { partitions } = useStrings().stage;
  const owned = member.partitions.filter(({ key }) => parsePartitionName(key).topic === topic);
  const travelling = usePlayground((state) => travellingTokens(state, [member.host])).split(' ');
  const rows = owned.length > (isCompact ? 1 : MAX_PARTITION_ROWS) ? [owned] : owned.map((one) => [one]);
  const otherCount = member.partitions.length - owned.length;
  return (
    <>
      {rows.map((row) => {
        const keys = row.map(({ key }) => key);
        const lag = totalLagOf(row);
        return (
          <p
            key={keys.join()}
            className="fact owned"
            data-anchor={row.length === 1 ? `owned ${member.host} ${keys[0]}` : `owned ${member.host}`}
          >
            <PartitionTokens keys={keys} hasNoun away={travelling} />{' '}
            {member.status === 'missing' ? (
              <span className="note">{partitions.member.stillAssigned}</span>
            ) : lag === null ? null : (
              <span>
                {partitions.lag} <b>{lag}</b>
              </span>
            )}
          </p>
        );
      })}
      {otherCount === 0 ? null : <p className="note">{partitions.member.otherTopics(otherCount)}</p>}
    </>
  );
}

/** Lists what a consumer last read from all its partitions, in the order of reading. */
const Reads = memo(function Reads({ host }: { readonly host: string }) {
  const { partitions } = useStrings().stage;
  const records = usePlayground(({ focus }) => focus?.lanes?.reads.find((row) => row.host === host)?.records) ?? [];
  return records.length === 0 ? null : (
    <p className="member-reads">
      <span className="note">{partitions.member.lastRead}</span>
      {records.map(({ value, record, identity }, i) => (
        <span key={i} data-look={record === null ? 'committed' : lookOf(record, true)}>
          {record?.value === null ? partitions.lane.tombstone : shortValue(value, 90)}
          {record?.transaction?.state === 'aborted' ? (
            <span className="sr-only">{partitions.legend.aborted}</span>
          ) : null}
          {identity !== null && records.findIndex((one) => one.identity === identity) < i ? (
            <b className="bad"> {partitions.member.again}</b>
          ) : null}
        </span>
      ))}
    </p>
  );
});

/** Shows the epoch of a processor whose transactional id another one has too, because the epoch decides between them. */
function ProducerEpoch({ host, epoch }: { readonly host: string; readonly epoch: number }) {
  const { transaction } = useStrings().stage.partitions;
  const subject = useSubject({ kind: 'producerEpoch', host });
  const hasRival = usePlayground(({ focus }) =>
    focus?.lanes?.transactions.some(({ clients }) => clients.length > 1 && clients.includes(host)),
  );
  return hasRival !== true || epoch < 0 ? null : (
    <p className="note" data-subject={subject}>
      {transaction.producerEpoch(epoch)}
    </p>
  );
}
