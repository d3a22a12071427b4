import { memo } from 'react';
import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';
import type { CoordinatedTransaction } from '../../../projection/focus/lanes-view.ts';
import type { Coordinator } from '../../../projection/lanes/coordinator.ts';
import type { ShownReader } from '../../../projection/lanes/topic-sections.ts';
import { isTaught } from '../../../app/store/selectors.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { Dictionary } from '../../i18n/en.ts';
import { LessonMarks } from '../shared/CardParts.tsx';
import { PartitionTokens } from './PartitionTokens.tsx';
import { Sessions } from './Sessions.tsx';
import { travellingTokens } from './story-subject.ts';
import { useSubject } from '../shared/use-subject.ts';

interface CoordinatorCardProps {
  readonly reader: ShownReader;
  readonly coordinator: Coordinator;
  readonly topic: string;
  /** Whether the title names the group, because other groups are open too. */
  readonly isNamed: boolean;
  readonly sessionRows: number;
}

const MAX_OFFSETS = 4;

/** Shows a group's coordinator: the offsets that it stores, its members' sessions, and the partitions between owners. */
export const CoordinatorCard = memo(function CoordinatorCard({
  reader,
  coordinator,
  topic,
  isNamed,
  sessionRows,
}: CoordinatorCardProps) {
  const { coordinator: texts, group } = useStrings().stage.partitions;
  const { brokerId, rebalance, isAssigning } = coordinator;
  const hosts = reader.members.map(({ host }) => host);
  const travelling = usePlayground((state) => travellingTokens(state, hosts)).split(' ');
  const unreleased = usePlayground(({ focus }) =>
    focus?.lanes?.sessions.flatMap(({ groupId, revoking }) => (groupId === reader.id ? revoking : [])).join(' '),
  )?.split(' ');
  const resting = coordinator.unowned.filter((key) => !travelling.includes(key) && unreleased?.includes(key) !== true);
  const isLost = reader.state === 'noCoordinator';
  return (
    <section
      className={reader.share === undefined ? 'simple-card coordinator' : 'simple-card coordinator of-share-group'}
      aria-label={texts.of(reader.id)}
      data-rows={Math.min(sessionRows, Math.max(2, coordinator.members.length))}
      data-link-end={`coordinator ${topic} ${reader.id}`}
    >
      <LessonMarks isAt={(target) => target.kind === 'group' && target.groupId === reader.id} />
      <header>
        <h2>
          <Icon name="people" size={14} />
          {isNamed ? texts.of(reader.id) : texts.title}
        </h2>
        <span className={isLost ? 'note bad' : 'note'}>
          {brokerId !== null ? texts.on(brokerId) : isLost ? group.noCoordinator : texts.notFound}
        </span>
        {rebalance === null ? null : <b className="coordinator-state">{rebalanceText(rebalance, texts)}</b>}
      </header>
      <div className="coordinator-body">
        <Members groupId={reader.id} members={coordinator.members} />
        {reader.share !== undefined ? null : isLost ? (
          <p className="note bad">{group.offsetsUnavailable}</p>
        ) : (
          <StoredOffsets offsets={coordinator.offsets} hosts={hosts} />
        )}
        {resting.length === 0 ? null : (
          <p className="unassigned">
            <b className="label">{isAssigning ? texts.assigning : texts.unassigned}</b>
            <PartitionTokens keys={resting} hasNoun={false} />
          </p>
        )}
        <Sessions coordinator={coordinator} rowCount={sessionRows} />
      </div>
    </section>
  );
});

function rebalanceText(
  { waitsFor, names }: NonNullable<Coordinator['rebalance']>,
  texts: Dictionary['stage']['partitions']['coordinator'],
): string {
  const [first] = names;
  if (waitsFor === 'moreMembers') return texts.waitsForMore;
  if (first === undefined) return texts.rebalancing;
  return waitsFor === 'assignment' ? texts.waitsForAssignment(first) : texts.waitsFor(names);
}

/** Names the members for a beginner. Later lessons need the room for offsets, and name them beside their sessions. */
function Members({ groupId, members }: Pick<Coordinator, 'members'> & { readonly groupId: string }) {
  const { coordinator } = useStrings().stage.partitions;
  const subject = useSubject({ kind: 'members', groupId });
  if (usePlayground((state) => isTaught(state, 'committedOffset')) && subject === undefined) return null;
  const names = members.flatMap(({ memberId, name }) => (memberId === null ? [] : name));
  return (
    <p className="member-list" data-subject={subject}>
      <b className="label">{coordinator.members}</b> {names.length === 0 ? coordinator.noMembers : names.join(', ')}
    </p>
  );
}

/** Lists the committed offsets, and highlights those that the story's latest message has stored or fetched. */
function StoredOffsets({ offsets, hosts }: Pick<Coordinator, 'offsets'> & { readonly hosts: readonly string[] }) {
  const { partitions } = useStrings().stage;
  const carried = usePlayground(({ stageStory }) => {
    const content = stageStory?.steps
      .flatMap((step) => (step.kind === 'message' && hosts.includes(step.message.client) ? step.message.content : []))
      .slice(-2)
      .findLast(({ kind }) => kind === 'commit' || kind === 'committedOffsets');
    return content !== undefined && 'offsets' in content ? content.offsets : null;
  });
  return (
    <div className="stored-offsets">
      <b className="label">{partitions.coordinator.offsets}</b>
      <ul>
        {offsets.length === 0 ? <li className="note">{partitions.coordinator.noOffsets}</li> : null}
        {offsets.length > MAX_OFFSETS ? <li className="note">{partitions.count(offsets.length)}</li> : null}
        {(offsets.length > MAX_OFFSETS ? [] : offsets).map(({ key, offset }) => (
          <li key={key} title={key} data-changed={carried?.some((one) => one.key === key && one.offset === offset)}>
            <span className="note">{partitions.beforeTokens(1)}</span>{' '}
            <span className="partition-token plain">{parsePartitionName(key).partition}</span>{' '}
            <b>
              <Icon name="bookmark" size={11} />
              {offset}
            </b>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Shows a transaction coordinator with the state of one transactional id. */
export const TransactionCard = memo(function TransactionCard({
  transaction: { transactionalId, brokerId, state, producerEpoch, clients },
}: {
  readonly transaction: CoordinatedTransaction;
}) {
  const { transaction, coordinator } = useStrings().stage.partitions;
  const subject = useSubject(...clients.map((host) => ({ kind: 'producerEpoch', host }) as const));
  return (
    <section
      className="simple-card coordinator"
      aria-label={`${transaction.title}: ${transactionalId}`}
      data-link-end={`transaction ${transactionalId}`}
    >
      <header>
        <h2>
          <Icon name="flag" size={14} />
          {transaction.title}
        </h2>
        <span className="note">{coordinator.on(brokerId)}</span>
        {clients.length > 1 || subject !== undefined ? (
          <span className="note" data-subject={subject}>
            {transaction.producerEpoch(producerEpoch)}
          </span>
        ) : null}
        <b className="coordinator-state" title={`${transactionalId}: ${state}`}>
          {transaction.states[state]}
        </b>
      </header>
    </section>
  );
});
