import { memo, type ReactNode } from 'react';
import { setUiState, type PlaygroundState } from '../../../app/store/playground-store.ts';
import type { Command } from '../../../engine/world/command.ts';
import { Icon } from '../../components/Icon.tsx';
import { ActionMenu } from '../../components/MenuButton.tsx';
import { showNotice } from '../../components/notices.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useSend } from '../../menus/use-send.ts';
import { StageViewSwitch } from '../simple/StageViewSwitch.tsx';
import { ControlPlanePill } from '../simple/TopicLine.tsx';
import { addMember, addPartition, addProcessor, requestedPartitionCount } from './topic-commands.ts';
import { useRepeatableCommand } from './use-repeatable-command.ts';
import { addShareGroup } from './add-share-group.ts';

/** Names the topic, and offers more partitions. */
export const TopicBar = memo(function TopicBar({
  topic,
  children,
}: {
  readonly topic: string;
  readonly children: ReactNode;
}) {
  const { store } = usePage().playground;
  const { simple, partitions } = useStrings().stage;
  const topics = usePlayground(({ view }) => view.topics).filter((row) => !row.internal || row.topic === topic);
  const count = topics.find((row) => row.topic === topic)?.partitionCount ?? 0;
  const addedCount = usePlayground((state) => requestedPartitionCount(state, topic)) - count;
  const showsControlPlane = usePlayground(({ uiState }) => uiState.revealed?.controlPlane !== false);
  return (
    <div className="simple-topic">
      <StageViewSwitch />
      <span>
        {simple.topic}{' '}
        {topics.length === 1 ? (
          <b>{topic}</b>
        ) : (
          <select
            aria-label={simple.topic}
            value={topic}
            onChange={(event) => setUiState(store, { chosenPartition: `${event.currentTarget.value}-0` })}
          >
            {topics.map((row) => (
              <option key={row.topic}>{row.topic}</option>
            ))}
          </select>
        )}
        {' · '}
        <span className="partition-count">{partitions.count(count)}</span>
      </span>
      <AddButton what={partitions.add.partition} commandOf={(state) => addPartition(state, topic)} />
      <button
        type="button"
        className="btn icon add-button"
        aria-label={partitions.remove}
        title={partitions.remove}
        onClick={() => showNotice({ kind: 'refused', text: partitions.cannotRemove })}
      >
        <Icon name="minus" size={12} />
      </button>
      <span className="spacer" role="status">
        {addedCount > 0 ? partitions.adding(addedCount) : ''}
      </span>
      {children}
      {showsControlPlane ? <ControlPlanePill /> : null}
    </div>
  );
});

/** Returns a function that issues the command, and opens the group of a consumer that it adds. */
function useAdd(commandOf: (state: PlaygroundState) => Command): () => void {
  const { store } = usePage().playground;
  return useRepeatableCommand(commandOf, (command) => {
    if (command.type === 'addConsumer') setUiState(store, { chosenGroup: command.config.group ?? null });
  });
}

function AddButton({
  what,
  commandOf,
}: {
  readonly what: string;
  readonly commandOf: (state: PlaygroundState) => Command;
}) {
  const { partitions } = useStrings().stage;
  const add = useAdd(commandOf);
  return (
    <button type="button" className="btn add-button" aria-label={partitions.addLabel(what)} onClick={add}>
      <Icon name="plus" size={12} />
      {what}
    </button>
  );
}

interface AddReadersProps {
  readonly topic: string;
  /** The group that gets a new member, if there is any. */
  readonly groupId: string | null;
  readonly offersProcessor: boolean;
}

/** Adds a member, a group or a processor. */
export const AddReaders = memo(function AddReaders({ topic, groupId, offersProcessor }: AddReadersProps) {
  const { playground } = usePage();
  const { store } = playground;
  const { add, addLabel } = useStrings().stage.partitions;
  const send = useSend();
  const isProcessor = usePlayground(
    ({ view }) => view.consumers.find(({ group }) => group === groupId)?.processor !== undefined,
  );
  const isKRaft = usePlayground(({ view }) => view.run.mode === 'kraft');
  const addGroup = useAdd(({ view }) => addMember(view, topic, null));
  const groups = [
    { text: add.consumerGroup, press: addGroup },
    {
      text: isKRaft ? add.shareGroup : add.noShareGroup,
      isOff: !isKRaft,
      press: () => addShareGroup(playground, topic),
    },
  ];
  const processors = [false, true].map((isTransactional) => ({
    text: isTransactional ? add.transactional : add.plain,
    press: () => {
      setUiState(store, { chosenGroup: null });
      send(addProcessor(store.getState().view, topic, isTransactional));
    },
  }));
  return (
    <div className="add-readers">
      <AddButton
        what={isProcessor ? add.instance : add.consumer}
        commandOf={({ view }) => addMember(view, topic, groupId)}
      />
      <ActionMenu className="btn add-button" label={addLabel(add.group)} actions={groups}>
        <Icon name="plus" size={12} />
        {add.group}
      </ActionMenu>
      {offersProcessor ? (
        <ActionMenu className="btn add-button" label={addLabel(add.processor)} actions={processors}>
          <Icon name="plus" size={12} />
          {add.processor}
        </ActionMenu>
      ) : null}
    </div>
  );
});
