import { memo } from 'react';
import type { BrokerView, LossView, PartitionView, ReplicaView, View } from '../../../projection/view.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { Dictionary } from '../../i18n/en.ts';
import { measure } from '../../interactions/measure.ts';
import type { PressPoint } from '../../interactions/press.ts';
import type { CardLayout, TankSlot } from '../../layout/broker-card.ts';
import { ownWindow, windowBase, windowFrom, type TankWindow } from '../../layout/tank-window.ts';
import {
  consumerMarkers,
  replicaAppearance,
  type BrokerAppearance,
  type ReplicaAppearance,
} from '../shared/appearance.ts';
import { ReplicaGridOverlay } from './ReplicaGridOverlay.tsx';
import { LostButton } from '../tank/LostMark.tsx';
import { Pressable } from '../shared/Pressable.tsx';
import { BarCap, ReplicaCap } from '../tank/ReplicaCap.tsx';
import { SvgText } from '../shared/SvgText.tsx';
import { Tank } from '../tank/Tank.tsx';
import { TankTags, type TankTag } from '../tank/TankTags.tsx';
import { recordsOnBroker } from '../../../projection/focus/focus-view.ts';
import { MIN_WIDTH_FOR_VALUES } from '../../layout/record-box.ts';
import { showClickedRecord } from '../../menus/show-record.ts';
import { TopicBrackets, TOPIC_GAP } from './TopicBrackets.tsx';
import { highWatermarkOf } from '../../../projection/committed.ts';
import { maxLogEndOffset } from '../shared/max-log-end-offset.ts';

interface ReplicasProps {
  readonly broker: BrokerView;
  readonly appearance: BrokerAppearance;
  readonly card: CardLayout;
  readonly focus: string | null;
  readonly form: 'wide' | 'phone';
}

/** A broker's tanks. The focused partition's tank is wide and numbered; the others are narrow. */
export const Replicas = memo(function Replicas({ broker, appearance, card, focus, form }: ReplicasProps) {
  const topicY = card.density === 'full' ? 71 : card.tankTop - 12;
  return (
    <g>
      {card.density === 'full' ? <TopicBrackets card={card} y={topicY} /> : null}
      {card.slots.map((slot) => (
        <ReplicaTank
          key={slot.key}
          slot={slot}
          replica={broker.replicas.find((row) => row.key === slot.key) ?? null}
          brokerId={broker.brokerId}
          isDead={appearance === 'dead'}
          card={card}
          form={form}
        />
      ))}
      {card.field === null ? null : <ReplicaGridOverlay brokerId={broker.brokerId} field={card.field} focus={focus} />}
    </g>
  );
});

interface ReplicaTankProps {
  readonly slot: TankSlot;
  readonly replica: ReplicaView | null;
  readonly brokerId: number;
  readonly isDead: boolean;
  readonly card: CardLayout;
  readonly form: 'wide' | 'phone';
}

const ReplicaTank = memo(function ReplicaTank(props: ReplicaTankProps) {
  const { slot, replica, brokerId, card, form } = props;
  const { playground } = usePage();
  const strings = useStrings();
  const partition = usePlayground((state) => state.view.partitions.find((row) => row.key === slot.key) ?? null);
  const end = usePlayground((state) => maxLogEndOffset(state.view.brokers, slot.key));
  // Select only the base offset, so that a high watermark that rises within the visible range causes no re-render.
  const base = usePlayground((state) => windowBase(end, card.rows, highWatermarkOf(state.view, slot.key)));
  // Show lost records on the authoritative log: the leader's, or the last in-sync replica's while there is no leader.
  const counts = partition !== null && brokerId === (partition.leader === -1 ? partition.isr[0] : partition.leader);
  const loss = usePlayground((state) => (counts ? state.view.losses.find((row) => row.key === slot.key) : undefined));
  const contents = usePlayground((state) => recordsOnBroker(state.focus, slot.key, brokerId));
  const window = windowFrom(base, { maxEndOffset: end, rows: card.rows });
  const bottom = card.tankTop + card.tankHeight;
  if (partition === null) return null;
  if (replica === null) return <EmptySlot slot={slot} />;
  const appearance = replicaAppearance(replica, partition, { brokerId }, props.isDead);
  const isDead = props.isDead || replica.role === 'failed';
  const isFocus = slot.form === 'focus';
  const label = strings.stage.partitionAria({
    key: slot.key,
    role: strings.stage.roleNames[props.isDead ? 'dead' : isDead ? 'failed' : appearance],
    highWatermark: replica.highWatermark,
    logEnd: replica.logEndOffset,
    isFocus,
  });
  // The first click focuses the partition; the next one opens its menu.
  const press = (at: PressPoint): void =>
    setUiState(playground.store, isFocus ? { menu: { kind: 'partition', at } } : { chosenPartition: slot.key });
  const tank = (
    <Pressable
      press={press}
      onClickCapture={isFocus ? (event) => showClickedRecord(playground.store, brokerId, event) : undefined}
      data-partition={slot.key}
      label={loss === undefined ? label : `${label} ${strings.narrator.health.lost(loss.recordCount)}`}
      hasMenu={isFocus}
      hit={<HitArea slot={slot} card={card} form={form} isDead={isDead} />}
    >
      {slot.form === 'bar' ? (
        <BarCap appearance={appearance} isDead={isDead} x={slot.x} y={slot.top - 20} width={slot.width} />
      ) : (
        <ReplicaCap
          appearance={appearance}
          isDead={isDead}
          x={isFocus ? slot.x : slot.x - 1}
          y={card.tankTop - 24}
          width={isFocus ? slot.width : slot.width + 2}
        />
      )}
      <Tank
        replica={replica}
        appearance={appearance}
        isDead={isDead}
        window={window}
        x={slot.x}
        y={slot.top}
        width={slot.width}
        height={slot.height}
        numbered={isFocus}
        contents={contents}
      />
      {isFocus ? (
        <FocusNotes
          {...props}
          loss={loss}
          replica={replica}
          partition={partition}
          window={ownWindow(window, replica)}
        />
      ) : slot.form === 'narrow' ? (
        <NarrowNotes
          slot={slot}
          replica={replica}
          appearance={appearance}
          isDead={isDead}
          bottom={bottom}
          partition={partition}
          nameWidth={topicNameWidth(card, slot)}
        />
      ) : null}
    </Pressable>
  );
  return (
    <>
      {tank}
      {loss === undefined ? null : isFocus && tagWidthOf(props) >= MIN_TAG_WIDTH ? (
        <FocusTags
          {...props}
          loss={loss}
          replica={replica}
          partition={partition}
          window={ownWindow(window, replica)}
          drawn="loss"
        />
      ) : (
        <LostButton loss={loss} x={slot.x + slot.width / 2 - 7} y={slot.top + 9} />
      )}
    </>
  );
});

/**
 * The placeholder for a replica that this broker does not host. It has no partition number, which would suggest that it
 * does.
 */
function EmptySlot({ slot }: { readonly slot: TankSlot }) {
  const strings = useStrings();
  return (
    <rect
      x={slot.x + 0.5}
      y={slot.top}
      width={Math.max(1, slot.width - 1)}
      height={slot.height}
      rx={5}
      fill="url(#void-slot)"
      opacity={0.5}
    >
      <title>{strings.stage.notHere(slot.key)}</title>
    </rect>
  );
}

const MIN_NAME_WIDTH = 30;

/**
 * Returns the width for a topic name below a tank, or null if it shows its partition number. Compact cards have no
 * topic row, so a topic's only tank shows the name.
 */
function topicNameWidth({ density, groups, groupGap }: CardLayout, { hit }: TankSlot): number | null {
  const space = hit.width + groupGap - TOPIC_GAP;
  return density === 'compact' &&
    space >= MIN_NAME_WIDTH &&
    groups.some(({ x, width }) => x === hit.x && width === hit.width)
    ? space
    : null;
}

const WATERMARK_FONT = { size: 10, mono: true } as const;

function NarrowNotes({
  slot,
  replica,
  appearance,
  isDead,
  bottom,
  partition,
  nameWidth,
}: {
  readonly slot: TankSlot;
  readonly replica: ReplicaView;
  readonly appearance: ReplicaAppearance;
  readonly isDead: boolean;
  readonly bottom: number;
  readonly partition: PartitionView;
  readonly nameWidth: number | null;
}) {
  const x = slot.x + slot.width / 2;
  // Omit a high watermark that would touch the next tank's; the partition panel shows it. Omit it for a dead broker,
  // where it is an old checkpoint and would mislead.
  const water = String(replica.highWatermark);
  const hasWater = !isDead && measure(water, WATERMARK_FONT) < slot.hit.width;
  return (
    <g>
      <SvgText
        x={x}
        y={bottom + 17}
        {...(nameWidth === null
          ? { text: String(partition.partition), bold: appearance === 'leader' }
          : { text: partition.topic, maxWidth: nameWidth, size: 11, isName: true })}
        anchor="middle"
        color={isDead ? 'var(--ink-3)' : 'var(--ink-2)'}
      />
      {hasWater ? (
        <SvgText x={x} y={bottom + 31} text={water} {...WATERMARK_FONT} anchor="middle" color="var(--surf)" />
      ) : null}
    </g>
  );
}

/** A narrow card may omit the offset tags, since the partition panel shows them too. */
const MIN_TAG_WIDTH = 30;
const MIN_CONSUMER_TAG_WIDTH = 44;

interface FocusNotesProps extends ReplicaTankProps {
  readonly replica: ReplicaView;
  readonly partition: PartitionView;
  readonly window: TankWindow;
  readonly loss: LossView | undefined;
}

function tagWidthOf({ slot, card, form }: Pick<ReplicaTankProps, 'slot' | 'card' | 'form'>): number {
  return (form === 'phone' ? card.width - 3 : slot.hit.x + slot.hit.width) - slot.x - slot.width;
}

/** The partition name and leader epoch below the wide tank, and the offset tags at its right. */
function FocusNotes(props: FocusNotesProps) {
  const { slot, partition, replica, isDead, card, form } = props;
  const strings = useStrings();
  const bottom = card.tankTop + card.tankHeight;
  const stale = partition.leaderEpoch !== replica.leaderEpoch;
  const epoch = strings.stage.epoch(replica.leaderEpoch);
  const nameX = slot.width < MIN_WIDTH_FOR_VALUES ? slot.hit.x + slot.hit.width / 2 - 2 : slot.x + slot.width / 2;
  return (
    <g>
      {form === 'phone' ? null : (
        <SvgText
          x={nameX}
          y={bottom + 17}
          text={slot.key}
          isName
          bold
          anchor="middle"
          color={isDead ? 'var(--ink-2)' : 'var(--ink)'}
          maxWidth={slot.hit.width - 8}
        />
      )}
      {form === 'phone' ? (
        <SvgText
          x={Math.max(7, slot.x + (slot.width - measure(epoch, { size: 11 })) / 2)}
          y={bottom + 17}
          text={epoch}
          term="leaderEpoch"
          size={11}
          color={stale && !isDead ? 'var(--stale)' : 'var(--ink-3)'}
        />
      ) : card.density === 'full' ? (
        <SvgText
          x={nameX}
          y={bottom + 31}
          text={epoch}
          term="leaderEpoch"
          size={11}
          anchor="middle"
          color={isDead ? 'var(--ink-3)' : stale ? 'var(--stale)' : 'var(--ink-2)'}
          maxWidth={slot.hit.width - 8}
        />
      ) : null}
      {tagWidthOf(props) < MIN_TAG_WIDTH ? null : <FocusTags {...props} drawn="levels" />}
    </g>
  );
}

function FocusTags({
  slot,
  replica,
  brokerId,
  isDead,
  card,
  window,
  form,
  loss,
  drawn,
}: FocusNotesProps & { readonly drawn: 'levels' | 'loss' }) {
  const strings = useStrings();
  const consumers = usePlayground((state) => state.view.consumers);
  const groups = usePlayground((state) => state.view.groups);
  const tagBounds = tagWidthOf({ slot, card, form });
  const tags = focusTags(strings, { replica, brokerId, isDead, consumers, groups }).filter(
    (tag) => tag.icon === undefined || tagBounds >= MIN_CONSUMER_TAG_WIDTH,
  );
  if (loss !== undefined) {
    const short = String(loss.recordCount);
    // Insert it before the tags that a short tank drops.
    tags.splice(isDead ? 3 : 2, 0, {
      id: 'lost',
      at: loss.fromOffset,
      text: strings.stage.lost(loss.recordCount),
      short,
      color: 'var(--out)',
      loss,
    });
  }
  return (
    <TankTags tags={tags} x={slot.x + slot.width} maxWidth={tagBounds} window={window} tank={slot} drawn={drawn} />
  );
}

function focusTags(
  strings: Dictionary,
  input: { replica: ReplicaView; brokerId: number; isDead: boolean } & Pick<View, 'consumers' | 'groups'>,
): TankTag[] {
  const { replica, brokerId, isDead } = input;
  const tags: TankTag[] = [
    {
      id: 'logEnd',
      term: 'logEndOffset',
      at: replica.logEndOffset,
      text: strings.stage.logEnd(replica.logEndOffset),
      short: String(replica.logEndOffset),
      color: isDead ? 'var(--dead)' : 'var(--ink-2)',
    },
    {
      id: 'highWatermark',
      term: 'highWatermark',
      at: replica.highWatermark,
      text: strings.stage.highWatermark(replica.highWatermark),
      short: String(replica.highWatermark),
      color: isDead ? 'var(--dead)' : 'var(--surf)',
    },
  ];
  if (!isDead && replica.lastStableOffset < replica.highWatermark) {
    const { lastStableOffset: at } = replica;
    tags.push({
      id: 'lastStable',
      term: 'lastStableOffset',
      at,
      text: strings.stage.lastStable(at),
      short: String(at),
      color: 'var(--ink)',
    });
  }
  if (isDead) {
    // A dead broker shows its last checkpointed high watermark, not the last one that it had in memory.
    tags.push({
      id: 'saved',
      at: replica.highWatermark,
      text: strings.stage.saved,
      short: '',
      color: 'var(--dead)',
      isSecondLine: true,
    });
    if (replica.flushedOffset < replica.logEndOffset)
      tags.push({
        id: 'flushed',
        at: replica.flushedOffset,
        text: strings.stage.disk(String(replica.flushedOffset)),
        short: String(replica.flushedOffset),
        color: 'var(--ink-2)',
        icon: 'disk',
      });
    return tags;
  }
  for (const drop of consumerMarkers(input, replica, brokerId))
    tags.push({ id: drop.name, at: drop.at, text: drop.name, short: drop.name, color: 'var(--fetch)', icon: 'drop' });
  return tags;
}

/** The clickable area of a replica. For the focused partition it also draws the highlighted background. */
function HitArea({ slot, card, form, isDead }: Pick<ReplicaTankProps, 'slot' | 'card' | 'form' | 'isDead'>) {
  const isFocus = slot.form === 'focus';
  return (
    <>
      {isFocus && form === 'wide' ? (
        <rect
          className="hit"
          x={slot.hit.x}
          y={slot.hit.y}
          width={slot.hit.width}
          height={slot.hit.height + (card.density === 'full' ? 6 : -10)}
          rx={9}
          fill="var(--raised)"
          opacity={isDead ? 0.45 : 1}
          stroke="var(--line-2)"
          strokeOpacity={isDead ? 0 : 0.6}
        />
      ) : null}
      {isFocus ? null : (
        <rect
          className="hit"
          x={slot.hit.x}
          y={slot.hit.y}
          width={slot.hit.width}
          height={slot.hit.height}
          rx={5}
          fill="transparent"
        />
      )}
      {isFocus && form === 'phone' ? (
        // For touch, the hit area covers the card between its header and its role box.
        <rect
          className="hit"
          x={4}
          y={card.tankTop - 26}
          width={card.width - 8}
          height={card.tankHeight + 48}
          rx={8}
          fill="transparent"
        />
      ) : null}
    </>
  );
}
