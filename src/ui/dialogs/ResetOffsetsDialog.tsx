import { useState } from 'react';
import type { Command } from '../../engine/world/command.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { ConsumerView } from '../../projection/machines-view.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { usePanelStrings } from '../context/use-panel-strings.ts';
import { Icon } from '../components/Icon.tsx';
import { useSend } from '../menus/use-send.ts';
import { Field, Modal } from '../components/Modal.tsx';
import { PausedNote, Progress } from '../commands/Progress.tsx';
import { useCommand } from '../commands/use-command.ts';

type Target = 'earliest' | 'latest' | 'offset';

/**
 * Resets the selected group's offsets. Like Kafka's tool, it works partition by partition and requires an empty group.
 */
export function ResetOffsetsDialog() {
  const { playground } = usePage();
  const strings = usePanelStrings();
  const send = useSend();
  const group = usePlayground(({ uiState, view }) => {
    const { shown } = uiState.clients;
    return view.groups.find((row) => shown?.kind === 'group' && row.groupId === shown.group) ?? view.groups[0] ?? null;
  });
  const [target, setTarget] = useState<Target>('earliest');
  const [offset, setOffset] = useState('0');
  const to = target === 'offset' ? Number(offset) : target;
  const commands = (group?.offsets ?? []).map(({ topic, partition }): Command => ({
    type: 'resetOffsets',
    group: group?.groupId ?? '',
    topic,
    partition,
    to,
  }));
  const [first, ...others] = commands;
  const last = others.at(-1);
  const [isFirstDone, setFirstDone] = useState(false);
  const { clients } = strings;
  const [stopped, setStopped] = useState<readonly string[]>([]);
  const { progress, give } = useCommand('byKafka', () => {
    // If Kafka accepts the first reset, it accepts all. Consumers restart only after the last, which a joining member
    // would cause to fail.
    if (last !== undefined && !isFirstDone) {
      setFirstDone(true);
      send(others.slice(0, -1));
      give(last);
      return null;
    }
    send(stopped.map((machine): Command => ({ type: 'start', machine })));
    setUiState(playground.store, { dialog: null });
    return clients.resetDone(group?.groupId ?? '', commands.length, stopped.length);
  });
  const running = usePlayground(
    ({ view }) => view.consumers.filter((row) => row.group === group?.groupId && isUp(row)).length,
  );
  const stopAll = (): void => {
    const members = playground.store
      .getState()
      .view.consumers.filter((row) => row.group === group?.groupId && isUp(row));
    setStopped([...new Set([...stopped, ...members.map(({ host }) => host)])]);
    send(members.map(({ host }) => ({ type: 'stopProcess', machine: host })));
  };
  return (
    <Modal
      title={clients.resetOf(group?.groupId ?? '')}
      submit={clients.reset}
      disabled={first === undefined || progress.step === 'waiting'}
      onSubmit={() => {
        setFirstDone(false);
        if (first !== undefined) give(first);
      }}
    >
      <p className="note">{clients.resetNote}</p>
      {running === 0 ? null : (
        <button type="button" className="btn" onClick={stopAll}>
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

/** A starting consumer counts as up, because it is about to join. */
function isUp({ process }: ConsumerView): boolean {
  return process === 'running' || process === 'starting';
}
