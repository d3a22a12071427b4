import { useState } from 'react';
import type { Command } from '../../../engine/world/command.ts';
import type { ConsumerView } from '../../../projection/machines-view.ts';
import { usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { useSend } from '../../menus/use-send.ts';
import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';
import { useGuard } from '../../components/use-guard.ts';

type SendOffsets = Extract<Command, { type: 'sendOffsetsToTransaction' }>;

/** Returns one command per group member with its current positions, skipping members that have none. */
function offsetsOf(consumers: readonly ConsumerView[], client: string, group: string): readonly SendOffsets[] {
  return consumers.flatMap(({ host, group: own, positions }) => {
    const offsets = positions.flatMap(({ key, position }) => {
      return position === null ? [] : [{ ...parsePartitionName(key), offset: position }];
    });
    return own !== group || offsets.length === 0
      ? []
      : [{ type: 'sendOffsetsToTransaction', client, group, consumer: host, offsets }];
  });
}

/** Adds a group's consumed offsets to the open transaction, as in consume-transform-produce. */
export function TransactionOffsets({ host, isOpen }: { readonly host: string; readonly isOpen: boolean }) {
  const guard = useGuard();
  const { clients } = usePanelStrings();
  const send = useSend();
  const consumers = usePlayground((state) => state.view.consumers);
  const [chosen, setChosen] = useState<string | null>(null);
  const groups = [...new Set(consumers.flatMap((row) => (row.group === null ? [] : [row.group])))].toSorted();
  const group = groups.find((one) => one === chosen) ?? groups[0];
  if (group === undefined) return null;
  const commands = offsetsOf(consumers, host, group);
  const committing = consumers.filter((row) => row.group === group && row.application.commit !== 'never');
  return (
    <div className="txn-offsets" data-control={clients.sendOffsets}>
      <label>
        <span>{clients.txnOffsets}</span>
        <select value={group} onChange={(event) => setChosen(event.currentTarget.value)}>
          {groups.map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
      </label>
      <button
        type="button"
        className="btn"
        disabled={!isOpen || commands.length === 0}
        {...guard('clients')}
        onClick={() => send(commands)}
      >
        {clients.sendOffsets}
      </button>
      <p className="note">{clients.offsetsNote}</p>
      {committing.length === 0 ? null : (
        <p className="note">
          {clients.stillCommits(group)}{' '}
          <button
            type="button"
            className="link"
            {...guard('clients')}
            onClick={() =>
              send(committing.map((row) => ({ type: 'alterConsumer', client: row.host, commit: 'never' })))
            }
          >
            {clients.stopCommits}
          </button>
        </p>
      )}
    </div>
  );
}
