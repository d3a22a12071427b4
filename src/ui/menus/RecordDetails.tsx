import { Popover } from '@base-ui/react/popover';
import { useMemo, useState } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import type { RecordTarget } from '../../app/store/menus-and-dialogs.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { incidentsOf } from '../../projection/processing/incidents.ts';

/** Shows a record's key, value, headers, timestamp and leader epoch, with buttons for its neighbours in the log. */
export function RecordDetails({
  target: { key, brokerId, records, index: opened, at },
}: {
  readonly target: RecordTarget;
}) {
  const { store } = usePage().playground;
  const { messages } = useStrings().stage;
  const [index, setIndex] = useState(opened);
  const anchor = useMemo(() => ({ getBoundingClientRect: () => new DOMRect(at.x, at.y) }), [at]);
  const record = records[index];
  if (record === undefined) return null;
  const close = (): void => setUiState(store, { menu: null });
  const { fields } = messages;
  const rows = [
    [fields.key, record.key ?? 'null'],
    [fields.value, record.control === null ? (record.value ?? messages.tombstone) : messages.marker(record.control)],
    [
      fields.headers,
      record.headers.map((header) => `${header.key}=${header.value ?? 'null'}`).join('\n') || messages.noHeaders,
    ],
    [fields.timestamp, new Date(record.timestampMs).toISOString()],
    [fields.leaderEpoch, String(record.leaderEpoch)],
  ];
  return (
    <Popover.Root open onOpenChange={close}>
      <Popover.Portal>
        <Popover.Positioner
          className="popup-layer"
          positionMethod="fixed"
          anchor={anchor}
          sideOffset={14}
          collisionPadding={8}
        >
          <Popover.Popup className="menu record-details">
            <header>
              <Popover.Title aria-live="polite">{messages.recordAt(record.offset)}</Popover.Title>
              <button
                type="button"
                className="btn icon ghost"
                aria-label={messages.previous}
                disabled={index === 0}
                onClick={() => setIndex(index - 1)}
              >
                <Icon name="chevronLeft" size={13} />
              </button>
              <button
                type="button"
                className="btn icon ghost"
                aria-label={messages.next}
                disabled={index === records.length - 1}
                onClick={() => setIndex(index + 1)}
              >
                <Icon name="chevronRight" size={13} />
              </button>
              <Popover.Close className="btn icon ghost" aria-label={messages.close}>
                <Icon name="cross" size={12} />
              </Popover.Close>
            </header>
            <Popover.Description className="dim">{messages.storedOn(key, brokerId)}</Popover.Description>
            <dl>
              {rows.map(([name, value]) => (
                <div key={name}>
                  <dt>{name}</dt>
                  <dd>{value}</dd>
                </div>
              ))}
            </dl>
            <ProcessingQuestions partitionKey={key} offset={record.offset} onAsk={close} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}

interface ProcessingQuestionsProps {
  readonly partitionKey: string;
  readonly offset: number;
  readonly onAsk: () => void;
}

/** Offers Why? for each group that repeated or skipped the record. */
function ProcessingQuestions({ partitionKey: key, offset, onAsk }: ProcessingQuestionsProps) {
  const { playground } = usePage();
  const { lane } = useStrings().stage.partitions;
  const groups = usePlayground(({ view }) => view.processing);
  return groups.map(({ groupId, partitions }) => {
    const incident = partitions
      .filter((row) => row.key === key)
      .flatMap(incidentsOf)
      .find(({ from, end }) => from <= offset && offset < end);
    const ask = (): void => {
      onAsk();
      playground.requestExplanation({ kind: 'processing', groupId, key, offset });
    };
    return incident === undefined ? null : (
      <button key={groupId} type="button" className="btn" onClick={ask}>
        <Icon name="search" size={13} />
        {lane.why(lane.fault(incident.outcome === 'repeated' ? incident.times : 0), groupId)}
      </button>
    );
  });
}
