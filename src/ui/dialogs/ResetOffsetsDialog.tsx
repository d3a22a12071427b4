import { useState } from 'react';
import type { Command } from '../../engine/world/command.ts';
import { setUiState, type PlaygroundState } from '../../app/store/playground-store.ts';
import type { ConsumerView } from '../../projection/machines-view.ts';
import { usePage, usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { useSend } from '../menus/use-send.ts';
import { Field, Modal } from '../components/Modal.tsx';
import { PausedNote, Progress } from '../commands/Progress.tsx';
import { useCommand } from '../commands/use-command.ts';
import { shownGroup } from '../panels/clients/shown-client.ts';
import type { View } from '../../projection/view.ts';
import { useGuard } from '../components/use-guard.ts';

type Target = 'earliest' | 'latest' | 'offset';

/**
 * Resets the selected group's offsets. Like Kafka's tool, it works partition by partition and requires an empty group.
 */
export function ResetOffsetsDialog() {
  const guard = useGuard();
  const { playground } = usePage();
  const strings = usePanelStrings();
  const send = useSend();
  const [group] = useState(usePlayground(chosenGroup));
  const partitionCount = usePlayground(({ view }) => partitionsOf(view, group).length);
  const [target, setTarget] = useState<Target>('earliest');
  const [offset, setOffset] = useState('0');
  const to = target === 'offset' ? Number(offset) : target;
  const { clients } = strings;
  const [stopped, setStopped] = useState<readonly string[]>([]);
  const { progress, give } = useCommand('byKafka', () => {
    send(stopped.map((machine): Command => ({ type: 'start', machine })));
    setUiState(playground.store, { dialog: null });
    return clients.resetDone(group, partitionCount, stopped.length);
  });
  const running = usePlayground(({ view }) => view.consumers.filter((row) => row.group === group && isUp(row)).length);
  const stopAll = (): void => {
    const members = playground.store.getState().view.consumers.filter((row) => row.group === group && isUp(row));
    setStopped([...new Set([...stopped, ...members.map(({ host }) => host)])]);
    send(members.map(({ host }) => ({ type: 'stopProcess', machine: host })));
  };
  return (
    <Modal
      help="learn/faults"
      title={clients.resetOf(group)}
      submit={clients.reset}
      disabled={partitionCount === 0 || progress.step === 'waiting'}
      onSubmit={() => {
        const [first, ...next] = partitionsOf(playground.store.getState().view, group).map(
          ({ topic, partition }): Command => ({ type: 'resetOffsets', group, topic, partition, to }),
        );
        if (first !== undefined) give(first, next);
      }}
    >
      <p className="note">{clients.resetNote}</p>
      {running === 0 ? null : (
        <button type="button" className="btn" {...guard('stop')} onClick={stopAll}>
          <Icon name="power" size={13} />
          {clients.stopMembers(running)}
        </button>
      )}
      {running > 0 && stopped.length > 0 && progress.step !== 'waiting' ? (
        <div className="progress" role="status">
          <PausedNote />
        </div>
      ) : null}
      <Field label={clients.resetTo}>
        <select value={target} onChange={(event) => setTarget(event.currentTarget.value as Target)}>
          {(['earliest', 'latest', 'offset'] as const).map((each) => (
            <option key={each} value={each}>
              {clients.resetTargets[each]}
            </option>
          ))}
        </select>
      </Field>
      {target === 'offset' ? (
        <Field label={clients.resetTargets.offset}>
          <input type="number" min={0} value={offset} onChange={(event) => setOffset(event.currentTarget.value)} />
        </Field>
      ) : null}
      <Progress progress={progress} />
    </Modal>
  );
}

function chosenGroup(state: PlaygroundState): string {
  const { selected } = state.uiState;
  return selected?.kind === 'group' ? selected.group : (shownGroup(state) ?? state.view.groups[0]?.groupId ?? '');
}

/** Returns the partitions that a group has offsets for or that its consumers read. A new group may have no offsets yet. */
function partitionsOf({ groups, consumers, partitions }: View, group: string): View['partitions'] {
  const keys = new Set(groups.find(({ groupId }) => groupId === group)?.offsets.map(({ key }) => key));
  const topics = new Set(consumers.filter((row) => row.group === group).map(({ topic }) => topic));
  return partitions.filter(({ key, topic }) => keys.has(key) || topics.has(topic));
}

/** A starting consumer counts as up, because it is about to join. */
function isUp({ process }: ConsumerView): boolean {
  return process === 'running' || process === 'starting';
}
