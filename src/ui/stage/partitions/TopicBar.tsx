import { memo } from 'react';
import { setUiState, type PlaygroundState, type ControlAction } from '../../../app/store/playground-store.ts';
import type { Command } from '../../../engine/world/command.ts';
import { Icon } from '../../components/Icon.tsx';
import { ActionMenu } from '../../components/ActionMenu.tsx';
import { showNotice } from '../../components/notices.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { ControlPlanePill } from '../simple/TopicLine.tsx';
import { LegendButton } from './LaneLegend.tsx';
import {
  addMember,
  addPartition,
  addProcessor,
  addShareGroup,
  requestedPartitionCount,
} from '../../menus/topic-commands.ts';
import { sendAddition } from '../../menus/send-addition.ts';
import { isTaught } from '../../../app/store/selectors.ts';
import { useGuard } from '../../components/use-guard.ts';

interface TopicBarProps extends AddReadersProps {
  /** The legend that a button opens, or null if the stage has a row for it. */
  readonly legend: 'plain' | 'withShareGroup' | null;
  readonly offersReaders: boolean;
}

/** Counts the topic's partitions, and offers more partitions and readers. */
export const TopicBar = memo(function TopicBar({ topic, legend, offersReaders, ...readers }: TopicBarProps) {
  const { partitions } = useStrings().stage;
  const count = usePlayground(({ view }) => view.topics.find((row) => row.topic === topic)?.partitionCount ?? 0);
  const addedCount = usePlayground((state) => requestedPartitionCount(state, topic)) - count;
  const revealed = usePlayground(({ uiState }) => uiState.revealed);
  return (
    <div className="simple-topic">
      <span className="partition-count">{partitions.count(count)}</span>
      {revealed?.addsPartitions === false ? null : (
        <>
          <AddButton what={partitions.add.partition} does="admin" commandOf={(state) => addPartition(state, topic)} />
          <button
            type="button"
            className="btn icon add-button"
            aria-label={partitions.remove}
            title={partitions.remove}
            onClick={() => showNotice({ kind: 'refused', text: partitions.cannotRemove })}
          >
            <Icon name="minus" size={12} />
          </button>
        </>
      )}
      <span className="spacer" role="status">
        {addedCount > 0 ? partitions.adding(addedCount) : ''}
      </span>
      {legend === null ? null : <LegendButton hasShareGroup={legend === 'withShareGroup'} />}
      {offersReaders && revealed?.addsReaders !== false ? <AddReaders topic={topic} {...readers} /> : null}
      {revealed?.controlPlane !== false ? <ControlPlanePill /> : null}
    </div>
  );
});

function AddButton({
  what,
  does,
  commandOf,
}: {
  readonly what: string;
  readonly does: ControlAction;
  readonly commandOf: (state: PlaygroundState) => Command;
}) {
  const guard = useGuard();
  const { partitions } = useStrings().stage;
  const { playground } = usePage();
  const add = (): void => sendAddition(playground, (state) => [commandOf(state)]);
  return (
    <button
      type="button"
      className="btn add-button"
      aria-label={partitions.addLabel(what)}
      {...guard(does)}
      onClick={add}
    >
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
const AddReaders = memo(function AddReaders({ topic, groupId, offersProcessor }: AddReadersProps) {
  const { playground } = usePage();
  const { store } = playground;
  const { add, addLabel } = useStrings().stage.partitions;
  const isProcessor = usePlayground(
    ({ view }) => view.consumers.find(({ group }) => group === groupId)?.processor !== undefined,
  );
  const isKRaft = usePlayground(({ view }) => view.run.mode === 'kraft');
  const hasShareGroups = usePlayground((state) => isTaught(state, 'shareGroup'));
  const does: ControlAction = 'clients';
  const groups = [
    {
      does,
      text: add.consumerGroup,
      press: () => sendAddition(playground, ({ view }) => [addMember(view, topic, null)]),
    },
    {
      text: isKRaft ? add.shareGroup : add.noShareGroup,
      isOff: !isKRaft,
      does,
      press: () => sendAddition(playground, ({ view }) => addShareGroup(view, topic)),
    },
  ];
  const processors = [false, true].map((isTransactional) => ({
    does,
    text: isTransactional ? add.transactional : add.plain,
    press: () => {
      setUiState(store, { chosenGroup: null });
      sendAddition(playground, ({ view }) => addProcessor(view, topic, isTransactional));
    },
  }));
  return (
    <div className="add-readers">
      <AddButton
        does="clients"
        what={isProcessor ? add.instance : add.consumer}
        commandOf={({ view }) => addMember(view, topic, groupId)}
      />
      <ActionMenu
        className="btn add-button"
        label={addLabel(add.group)}
        actions={hasShareGroups ? groups : groups.slice(0, 1)}
      >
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
