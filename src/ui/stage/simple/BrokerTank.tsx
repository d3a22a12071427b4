import { useMemo, type MouseEvent } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { recordsOnBroker, type DeliveryView } from '../../../projection/focus/focus-view.ts';
import type { RecordView } from '../../../projection/focus/record-view.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import type { BrokerView, PartitionView, ReplicaView } from '../../../projection/view.ts';
import { committedOffsetOf } from '../../../projection/committed.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { SimpleCard, SimpleLayout } from '../../layout/simple-layout.ts';
import { replicaWindow } from '../../layout/tank-window.ts';
import { showClickedRecord, showRecord } from '../../menus/show-record.ts';
import { replicaAppearance } from '../shared/appearance.ts';
import { Tank } from '../tank/Tank.tsx';
import type { TankRecord } from '../tank/RecordLabel.tsx';
import { BatchOutlines } from './BatchOutlines.tsx';
import { boxStyle } from './box-style.ts';
import { below } from '../shared/CardParts.tsx';
import { Posts } from './Posts.tsx';
import { drawnReplica, type ShownDetails } from './shown-details.ts';
import { FoldedMessage, FollowedRows, MissingRows, OwnWatermark } from './TankMarks.tsx';
import { useSharedWindow } from './use-shared-window.ts';
import { useIsScripted } from '../../messages/use-is-scripted.ts';
import { offeredLevels } from '../../../app/store/levels.ts';
import { followedRecords, markedRecord } from '../shared/followed-records.ts';
import { openLevel } from '../shared/open-level.ts';
import { useSubject } from '../shared/use-subject.ts';

interface BrokerTankProps {
  readonly card: SimpleCard;
  readonly layout: SimpleLayout;
  readonly partition: PartitionView;
  readonly broker: BrokerView;
  readonly replica: ReplicaView;
  readonly details: ShownDetails;
}

/** Draws a broker's log of the partition in focus, and beside the leader's log its view of all logs. */
export function BrokerTank({ card, layout, partition, broker, replica, details }: BrokerTankProps) {
  const { store } = usePage().playground;
  const { simple } = useStrings().stage;
  const { brokerId } = broker;
  const { key } = partition;
  const rows = layout.tankRows;
  const records = usePlayground((state) => recordsOnBroker(state.focus, key, brokerId));
  const isDead = isDown(broker) || replica.role === 'failed';
  const followed = usePlayground(useShallow((state) => followedRecords(state, key, brokerId)));
  const marked = usePlayground((state) => markedRecord(state, key, brokerId));
  const contents = useNotedRecords(records, { replica, isDead, marked });
  const { window, highWatermark, rise } = useSharedWindow(key, rows);
  const shown = useMemo(() => drawnReplica(replica, details), [replica, details]);
  const { width, height } = card.tank;
  const behindCount = highWatermark - committedOffsetOf(replica);
  const own = useMemo(
    () => replicaWindow(window, shown, { highWatermark, behindCount }),
    [window, shown, highWatermark, behindCount],
  );
  const message = contents?.find((_, i) => records?.[i]?.isMine === true);
  const marks = { replica, brokerId, window: own, width, rowHeight: height / rows };
  const hasOwnWatermark =
    details.offsets && !details.isSwitchedOn && (replica.role !== 'leader' || replica.committedOffset !== undefined);
  const hasFreeRow = replica.logEndOffset - window.base < rows && height >= MIN_HEIGHT_FOR_CAPTION;
  const subject = useSubject({ kind: 'replica', key, host: broker.host });
  const open = (event: MouseEvent): void => void showRecord(store, { brokerId, offset: null }, below(event));
  const openClicked = (event: MouseEvent<HTMLElement>): void => {
    const isOnBottomRow = event.target instanceof Element && event.target.closest('[data-summary]') !== null;
    const state = store.getState();
    if (!isOnBottomRow || state.uiState.isBareEmbed || !offeredLevels(state).includes('disk'))
      return showClickedRecord(store, brokerId, event);
    event.stopPropagation();
    openLevel(store, { level: 'disk', chosenBroker: brokerId }, event.currentTarget);
  };
  return (
    <>
      <div
        className="tank"
        data-subject={subject}
        style={boxStyle(card.tank, card)}
        role="presentation"
        onClickCapture={openClicked}
      >
        <svg width={width} height={height} aria-hidden="true">
          <Tank
            replica={shown}
            appearance={replicaAppearance(replica, partition, broker, isDead)}
            isDead={isDead}
            window={window}
            own={own}
            x={0}
            y={0}
            width={width}
            height={height}
            numbered
            contents={contents}
            pinned={message}
            hidesEpochs={!details.epochs}
            rise={rise}
          >
            <BatchOutlines
              {...{ records, width }}
              followed={marked?.batch}
              logEndOffset={replica.logEndOffset}
              window={own}
              rowHeight={marks.rowHeight}
            />
            <FollowedRows {...marks} records={followed} />
            {message === undefined ? null : <FoldedMessage {...marks} record={message} isDead={isDead} />}
            <MissingRows {...marks} behindCount={behindCount} isPoweredOff={broker.process === 'off'} />
            {hasOwnWatermark ? <OwnWatermark {...marks} /> : null}
          </Tank>
        </svg>
        <button
          type="button"
          aria-haspopup="dialog"
          aria-label={[
            simple.recordsOf(brokerId, replica.logEndOffset),
            ...(behindCount > 0 ? [simple.behind(behindCount)] : []),
          ].join(', ')}
          onClick={open}
        />
      </div>
      {card.posts.width > 0 ? (
        <div className="leaders-view" style={boxStyle(card.posts, card)} title={simple.leadersViewHint}>
          {card.posts.width < MIN_WIDTH_FOR_CAPTION || !(hasFreeRow || layout.hasCaption) ? null : (
            <p className={layout.hasCaption ? 'raised' : undefined} aria-hidden="true">
              {simple.leadersView} <span>{hasFreeRow ? simple.ofEachLog : null}</span>
            </p>
          )}
          <Posts leader={replica} brokerId={brokerId} window={window} rise={rise} size={card.posts} />
        </div>
      ) : null}
    </>
  );
}

const MIN_WIDTH_FOR_CAPTION = 68;
/** In a lower tank, the numbers above short posts would reach the caption. */
const MIN_HEIGHT_FOR_CAPTION = 92;

interface NoteContext {
  readonly replica: ReplicaView;
  readonly isDead: boolean;
  /** The record whose batch stands out. */
  readonly marked: RecordView | undefined;
}

/** Returns the records with their notes: which attempt the user's message is, or else the size of the marked batch. */
function useNotedRecords(
  records: readonly RecordView[] | null,
  { replica, isDead, marked }: NoteContext,
): readonly TankRecord[] | null {
  const { messages } = useStrings().stage;
  const notes = usePlayground(
    useShallow(({ focus }) =>
      (records ?? [])
        .filter(({ isMine }) => isMine)
        .map((record) =>
          noteOf(record, focus?.message?.delivery, isDead && record.offset >= committedOffsetOf(replica)),
        ),
    ),
  );
  const isScripted = useIsScripted();
  return useMemo(() => {
    const mine = records?.filter(({ isMine }) => isMine) ?? [];
    return (
      records?.map((record): TankRecord => {
        const attempt = record.isMine ? (notes[mine.indexOf(record)] ?? 'yours') : null;
        const shown =
          attempt !== null
            ? { ...record, note: messages[attempt] }
            : isScripted(record)
              ? { ...record, isMine: true, note: '' }
              : record;
        if (record !== marked || record.batch === undefined || (attempt ?? 'yours') !== 'yours') return shown;
        return { ...shown, batchNote: messages.batchOf(record.batch.recordCount) };
      }) ?? null
    );
  }, [records, notes, messages, isScripted, marked]);
}

/** Returns which attempt to send the user's message a record is. A stranded record is uncommitted on a dead broker. */
function noteOf(
  record: RecordView,
  delivery: DeliveryView | undefined,
  isStranded: boolean,
): 'yours' | 'firstTry' | 'resent' {
  const append = delivery?.appends.find(
    (one) => one.offset === record.offset && one.leaderEpoch === record.leaderEpoch,
  );
  if (append?.isResent === true) return 'resent';
  const willBeResent = isStranded && delivery?.acknowledged === null;
  return append !== undefined && (willBeResent || delivery?.resentUs !== null) ? 'firstTry' : 'yours';
}
