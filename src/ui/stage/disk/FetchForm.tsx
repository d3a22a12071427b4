import { Popover } from '@base-ui/react/popover';
import { memo, useId, useState, type FormEvent } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { setUiState } from '../../../app/store/playground-store.ts';
import type { Command } from '../../../engine/world/command.ts';
import { isServing } from '../../../projection/leading-replica.ts';
import { brokerById, replicaOn } from '../../../projection/lookup.ts';
import { Icon } from '../../components/Icon.tsx';
import { useGuard } from '../../components/use-guard.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSend } from '../../menus/use-send.ts';
import type { DiskScene } from './disk-scene.ts';

interface FetchFormProps {
  readonly brokerId: number;
  readonly partition: DiskScene['partition'];
  readonly isShort: boolean;
}

/** Asks for an offset, and sends a real Fetch from it to the broker. */
export const FetchForm = memo(function FetchForm({ brokerId, partition, isShort }: FetchFormProps) {
  const strings = usePanelStrings().disk.fetch;
  const guard = useGuard();
  const [isOpen, setOpen] = useState(false);
  return (
    <Popover.Root open={isOpen} onOpenChange={setOpen}>
      <Popover.Trigger
        className="btn fetch-offset"
        data-control={strings.button}
        {...guard(fetchCommand(brokerId, partition, 0))}
      >
        <Icon name="search" size={14} />
        {isShort ? strings.short : strings.button}
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner
          className="popup-layer"
          side={isShort ? 'bottom' : 'top'}
          align="end"
          sideOffset={6}
          collisionPadding={8}
        >
          <Popover.Popup className="menu fetch-form" aria-label={strings.button}>
            <Fields brokerId={brokerId} partition={partition} onSent={() => setOpen(false)} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
});

function fetchCommand(broker: number, { topic, partition }: DiskScene['partition'], offset: number): Command {
  return { type: 'fetchRecords', broker, topic, partition, offset };
}

function Fields({ brokerId, partition, onSent }: Omit<FetchFormProps, 'isShort'> & { readonly onSent: () => void }) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().disk.fetch;
  const send = useSend();
  const hintId = useId();
  const { from, end, isUp, isFollower } = usePlayground(
    useShallow(({ view }) => {
      const broker = brokerById(view, brokerId);
      const replica = replicaOn(broker, partition.key);
      const runs = broker !== undefined && isServing(broker.process);
      return {
        from: replica?.logStartOffset ?? 0,
        end: replica?.highWatermark ?? 0,
        isUp: runs,
        isFollower: replica?.role === 'follower',
      };
    }),
  );
  const [text, setText] = useState(String(Math.max(from, end - 8)));
  const [isInvalid, setInvalid] = useState(false);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const digits = text.normalize('NFKC').replaceAll(/[\s,_]/g, '');
    const offset = Number(digits);
    if (!/^\d+$/.test(digits) || !Number.isSafeInteger(offset)) return setInvalid(true);
    setUiState(store, { openBatch: null });
    send([fetchCommand(brokerId, partition, offset)]);
    onSent();
  };
  return (
    <form onSubmit={submit}>
      <label>
        {strings.offset}
        <input
          inputMode="numeric"
          value={text}
          aria-invalid={isInvalid}
          aria-describedby={hintId}
          onFocus={({ currentTarget }) => currentTarget.select()}
          onChange={({ currentTarget }) => {
            setText(currentTarget.value);
            setInvalid(false);
          }}
        />
      </label>
      <button type="submit" className="btn primary" disabled={!isUp}>
        {strings.send}
      </button>
      <p id={hintId} className={isInvalid ? 'bad' : undefined} role={isInvalid ? 'alert' : undefined}>
        {isInvalid
          ? strings.invalid
          : isUp
            ? `${strings.range(from, end)} ${isFollower ? strings.follower : ''}`
            : strings.down(brokerId)}
      </p>
    </form>
  );
}
