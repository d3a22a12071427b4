import { shareStateAt, type SharePartitionView, type ShareRecords } from '../../../projection/share-groups-view.ts';
import { usePage, usePlayground, useStrings, usePanelStrings } from '../../context/playground-context.tsx';
import { xOfOffset, type Slot } from '../../layout/lane-layout.ts';
import '../../theme/share-groups.css';
import { measure } from '../../interactions/measure.ts';
import { fitName } from '../../layout/text-measure.ts';

interface ShareStatesProps {
  readonly groupId: string;
  readonly partition: SharePartitionView;
  readonly slots: readonly Slot[];
  readonly highWatermark: number;
  readonly width: number;
}

/** Shows a share group's start offset, and its state of each record under that record. A click on a state asks Why?. */
export function ShareStates({ groupId, partition, slots, highWatermark, width }: ShareStatesProps) {
  const strings = usePanelStrings().shareGroups;
  const { key, startOffset } = partition;
  const x = startOffset === null ? 0 : xOfOffset(slots, startOffset) - 1;
  return (
    <div className="share-states" data-link-end={`shares ${key} ${groupId}`}>
      {slots.map((slot) => {
        const record = slot.kind === 'record' && slot.from < highWatermark ? shareStateAt(partition, slot.from) : null;
        return record === null ? null : (
          <StateCell key={slot.from} groupId={groupId} partitionKey={key} slot={slot} record={record} />
        );
      })}
      {startOffset === null ? null : <i style={{ left: x }} />}
      <p title={strings.startHint} style={x > width / 2 ? { right: width - x } : { left: x }}>
        {groupId}: {startOffset === null ? strings.noStartOffset : <b>{`${strings.startOffset} ${startOffset}`}</b>}
      </p>
    </div>
  );
}

/** Returns the whole seconds until a lock expires, or null if none is counting down. */
export function useSecondsLeft(lock: ShareRecords['lock']): number | null {
  const untilUs = lock?.untilUs ?? null;
  return usePlayground(({ view }) => (untilUs === null ? null : Math.max(0, Math.ceil((untilUs - view.nowUs) / 1e6))));
}

function StateCell({
  groupId,
  partitionKey: key,
  slot: { from: offset, x, width },
  record: { state, client, cause, deliveryCount, lock },
}: {
  readonly groupId: string;
  readonly partitionKey: string;
  readonly slot: Slot;
  readonly record: ShareRecords;
}) {
  const { playground } = usePage();
  const strings = usePanelStrings().shareGroups;
  const { lane } = useStrings().stage.partitions;
  const seconds = useSecondsLeft(lock);
  const lockMs = usePlayground(({ view }) => view.shareGroups.find((one) => one.groupId === groupId)?.limits?.lockMs);
  const isAtLimit =
    state === 'archived' && (cause === 'release' || cause === 'lockExpired' || cause === 'sessionClosed');
  const reason = isAtLimit ? strings.atLimit : cause === null ? '' : strings.causes[cause];
  return (
    <button
      type="button"
      data-state={state}
      style={{ left: x, width }}
      onClick={() => playground.requestExplanation({ kind: 'processing', groupId, key, offset })}
    >
      <span className="state-offset sr-only">{lane.toOffset(offset)}</span>
      <span className="state-name">{strings.states[state]}</span>
      <span>
        {state === 'acquired' || state === 'acknowledged'
          ? fitName(client, { size: 11 }, { width: width - 4, measure })
          : reason}
      </span>
      {deliveryCount > 1 ? <em>{strings.delivery(deliveryCount)}</em> : null}
      <b>
        <StateIcon state={state} remaining={((seconds ?? 0) * 1000) / (lockMs ?? Infinity)} />
        {lock === undefined ? '' : seconds === null ? strings.storing : strings.seconds(seconds)}
      </b>
    </button>
  );
}

function StateIcon({ state, remaining }: { readonly state: ShareRecords['state']; readonly remaining: number }) {
  return (
    <svg className="share-icon" data-state={state} viewBox="0 0 16 16" aria-hidden="true">
      {state === 'archived' ? <path d="M2 3h12v3H2zM3 6v7h10V6M6.5 9h3" /> : <circle cx={8} cy={8} r={6.5} />}
      {state === 'acknowledged' ? <path d="M5 8l2 2.5 4-5" /> : null}
      {state === 'acquired' ? (
        <path d="M8 1.5a6.5 6.5 0 1 1-.01 0" pathLength={1} strokeDasharray={`${remaining} 1`} />
      ) : null}
    </svg>
  );
}

export function ShareLegend() {
  const { states, legend } = usePanelStrings().shareGroups;
  return (
    <>
      {(['available', 'acquired', 'acknowledged', 'archived'] as const).map((state) => (
        <span key={state}>
          <StateIcon state={state} remaining={0.7} />
          {`${states[state]}: ${legend[state]}`}
        </span>
      ))}
    </>
  );
}
