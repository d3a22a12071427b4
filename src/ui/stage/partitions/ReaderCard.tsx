import { memo } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { copyCountOf } from '../../../projection/lanes/duplicates.ts';
import type { ShownReader } from '../../../projection/lanes/topic-sections.ts';
import { tallyOf } from '../../../projection/processing-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { ActionMenu } from '../../components/ActionMenu.tsx';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { Dictionary } from '../../i18n/en.ts';
import { useSend } from '../../menus/use-send.ts';
import { LessonMarks } from '../shared/CardParts.tsx';
import { ClientCard } from '../shared/ClientCard.tsx';
import { MemberCard } from './MemberCard.tsx';
import { COMMIT_POLICIES, commitPolicyOf, setCommitPolicy } from '../../menus/topic-commands.ts';
import { useSubject } from '../shared/use-subject.ts';

/** Shows a group with its members and its tally, or a consumer that has no group. */
export const ReaderCard = memo(function ReaderCard({
  reader,
  topic,
  isDense,
  isOutput,
}: {
  readonly reader: ShownReader;
  readonly topic: string;
  readonly isDense: boolean;
  /** The reader of a processor's output is drawn with less detail. */
  readonly isOutput: boolean;
}) {
  const { group } = useStrings().stage.partitions;
  const { id, isGroup, state, members, isolation } = reader;
  const hasTransactions = usePlayground(
    ({ view }) =>
      view.producers.some((one) => one.topic === topic && one.transactionState !== null) ||
      view.consumers.some(({ processor }) => processor?.outputTopic === topic && processor.isTransactional),
  );
  const name = isGroup ? group.name(id) : group.none;
  return (
    <ClientCard
      side="consumer"
      label={isGroup ? name : `${name}: ${id}`}
      hosts={members.map(({ host }) => host)}
      className="reader"
      data-state={state}
      data-output={isOutput}
      data-link-end={`reader ${topic} ${id}`}
      heading={name}
      controls={
        <>
          {hasTransactions ? <b className="isolation">{isolation}</b> : null}
          {isGroup ? <span className="note group-state">{stateText(reader, group)}</span> : null}
        </>
      }
    >
      {isGroup && !isOutput ? <CommitMenu groupId={id} /> : null}
      <div className="reader-members">
        {members.map((member, i) => (
          <MemberCard
            key={member.process === null ? i : member.host}
            member={member}
            topic={topic}
            showsReads={members.length === 1}
            isCompact={isDense}
          />
        ))}
      </div>
      {isGroup ? <Tally reader={reader} topic={topic} /> : null}
    </ClientCard>
  );
});

function stateText({ state, memberCount }: ShownReader, texts: Dictionary['stage']['partitions']['group']): string {
  return state === 'rebalancing' || state === 'noCoordinator' ? texts[state] : texts.members(memberCount);
}

/** Shows a group that is not open as one row, which a click opens. */
export const ReaderRow = memo(function ReaderRow({ reader }: { readonly reader: ShownReader }) {
  const { store } = usePage().playground;
  const { group, lag } = useStrings().stage.partitions;
  const pausedCount = reader.members.filter(({ status }) => status === 'paused').length;
  const facts = [
    ...(reader.isGroup ? [stateText(reader, group)] : []),
    ...(pausedCount === 0 ? [] : [group.paused(pausedCount)]),
    ...(reader.lag === null ? [] : [`${lag} ${reader.lag}`]),
  ];
  return (
    <button
      type="button"
      className="simple-card reader-row"
      aria-expanded={false}
      onClick={() => setUiState(store, { chosenGroup: reader.id, selected: { kind: 'group', group: reader.id } })}
    >
      <LessonMarks
        isAt={(target) => target.kind === 'machine' && reader.members.some(({ host }) => host === target.host)}
      />
      <b>{reader.isGroup ? group[reader.share === undefined ? 'name' : 'shareName'](reader.id) : reader.id}</b>{' '}
      <span className="note">{facts.join(' · ')}</span>
    </button>
  );
});

const CommitMenu = memo(function CommitMenu({ groupId }: { readonly groupId: string }) {
  const { store } = usePage().playground;
  const { group } = useStrings().stage.partitions;
  const send = useSend();
  const current = usePlayground(({ view }) => commitPolicyOf(view, groupId));
  if (current === null) return null;
  const textOf = (policy: typeof current): string =>
    typeof policy === 'number' ? group.commitsEvery(policy) : group.commits[policy];
  const actions = COMMIT_POLICIES.map((policy, i) => ({
    ...(i === 0 ? { heading: group.restarts } : {}),
    text: textOf(policy),
    isChosen: policy === current,
    does: 'clients' as const,
    press: () => send(policy === current ? [] : setCommitPolicy(store.getState().view, groupId, policy)),
  }));
  return (
    <ActionMenu className="commit-menu" actions={actions}>
      {textOf(current)}
      <Icon name="chevronDown" size={11} />
    </ActionMenu>
  );
});

function Tally({
  reader: { id, outcomes, lag, members },
  topic,
}: {
  readonly reader: ShownReader;
  readonly topic: string;
}) {
  const { partitions } = useStrings().stage;
  const { tally } = partitions.group;
  const { processedCount, repeatedCount, skippedCount } = tallyOf(outcomes);
  const copyCount = usePlayground(({ focus }) => copyCountOf(focus?.lanes, topic));
  const subject = useSubject({ kind: 'lag', groupId: id });
  const isOften = outcomes.some(({ repeated }) => repeated.some(({ times }) => times > 2));
  return (
    <p className="tally">
      {/* What a real consumer has processed is unknown. */}
      {members.every(({ process }) => process === null) ? null : (
        <>
          <span>
            <b>{processedCount}</b> {tally.processed}
          </span>
          <span className={repeatedCount > 0 ? 'bad' : undefined}>
            <b>{repeatedCount}</b> {copyCount > 0 ? tally.reread : isOften ? tally.repeated : tally.twice}
          </span>
          <span className={skippedCount > 0 ? 'bad' : undefined}>
            <b>{skippedCount}</b> {tally.skipped}
          </span>
        </>
      )}
      {copyCount === 0 ? null : (
        <span className="bad">
          <b>{copyCount}</b> {tally.storedTwice}
        </span>
      )}
      <span data-subject={subject} title={lag === null ? partitions.unknownLag : undefined}>
        <b>{lag ?? '?'}</b> {partitions.lag}
      </span>
    </p>
  );
}
