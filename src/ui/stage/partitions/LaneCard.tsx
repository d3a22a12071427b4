import { memo, useMemo, useRef, useState, type MouseEvent } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import type { Lane } from '../../../projection/lanes/lane.ts';
import type { TopicSection } from '../../../projection/lanes/topic-sections.ts';
import { offsetRange } from '../../../projection/narration/format.ts';
import { Icon } from '../../components/Icon.tsx';
import { ActionMenu } from '../../components/ActionMenu.tsx';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { PressPoint } from '../../interactions/press.ts';
import { useSize } from '../../interactions/use-size.ts';
import type { Slot } from '../../layout/lane-layout.ts';
import { useSend } from '../../menus/use-send.ts';
import { below, LessonMarks } from '../shared/CardParts.tsx';
import { laneGeometryOf, type LaneSpace } from './lane-sizes.ts';
import { LaneHeader } from './LaneHeader.tsx';
import { LaneTrack } from './LaneTrack.tsx';
import { logText, progressText, slotsText } from './lane-text.ts';
import { duplicatesIn } from '../../../projection/lanes/duplicates.ts';
import { ShareStates } from './lazy-share-parts.ts';
import { isTaught } from '../../../app/store/selectors.ts';

/** An older part of a log that the user has unfolded. */
export interface Browsed {
  readonly key: string;
  readonly offset: number;
}

interface LaneCardProps extends LaneSpace {
  readonly lane: Lane;
  readonly topicRole: TopicSection['role'];
  readonly showsProgress: boolean;
  readonly onBrowse: (browsed: Browsed | null) => void;
}

/** Shows one partition: its leader, its records and the marks of its readers. */
export const LaneCard = memo(function LaneCard({
  lane,
  topicRole,
  showsProgress,
  form,
  canGrow,
  browsed,
  onBrowse,
}: LaneCardProps) {
  const { store } = usePage().playground;
  const { partitions } = useStrings().stage;
  const track = useRef<HTMLDivElement>(null);
  const width = useSize(track)?.width ?? 0;
  const { key, source } = lane;
  const log = usePlayground(({ focus }) => focus?.lanes?.logs.find((row) => row.key === key));
  const duplicates = useMemo(() => duplicatesIn(log?.records ?? []), [log]);
  const geometry = useMemo(
    () => laneGeometryOf(lane, log, width, { form, canGrow, browsed }),
    [lane, log, width, form, canGrow, browsed],
  );
  const { slots, scale } = geometry;
  const scaled = useMemo(
    () => slots.map((slot) => ({ ...slot, x: slot.x * scale, width: slot.width * scale })),
    [slots, scale],
  );
  const hasCommits = usePlayground((state) => isTaught(state, 'committedOffset'));
  const progress = (showsProgress ? lane.progress : []).map((one) => (hasCommits ? one : { ...one, committed: null }));
  const press = (slot: Slot | undefined, at: PressPoint): void => {
    if (slot?.kind === 'fold') onBrowse({ key, offset: slot.from > (browsed ?? Infinity) ? slot.from : slot.end - 1 });
    if (slot?.kind !== 'record' || log === undefined || source === null) return;
    setUiState(store, {
      menu: {
        kind: 'record',
        key,
        brokerId: source,
        records: log.records,
        index: log.records.indexOf(slot.record),
        at,
      },
    });
  };
  const click = ({ target, clientX, clientY }: MouseEvent): void => {
    const offset =
      target instanceof Element ? target.closest<HTMLElement>('[data-offset]')?.dataset['offset'] : undefined;
    press(
      slots.find(({ from }) => String(from) === offset),
      { x: clientX, y: clientY },
    );
  };
  const name = topicRole === null ? partitions.partition(lane.partition) : partitions.roles[topicRole](key);
  return (
    <section className="simple-card lane" aria-label={name} data-form={form} data-link-end={`lane ${key}`}>
      <LessonMarks isAt={(target) => target.kind === 'partition' && target.key === key} />
      <LaneHeader lane={lane} title={topicRole === null ? null : name}>
        {browsed === null ? null : (
          <button type="button" className="btn mini" onClick={() => onBrowse(null)}>
            {partitions.lane.showNewest}
          </button>
        )}
        {progress.some(({ canReset }) => canReset) ? <ResetMenu lane={lane} slots={slots} /> : null}
      </LaneHeader>
      <div ref={track} className="lane-track" role="presentation" data-anchor={`track ${key}`} onClick={click}>
        <LaneTrack lane={lane} geometry={geometry} width={width / scale} progress={progress} duplicates={duplicates} />
        <button
          type="button"
          aria-haspopup="dialog"
          aria-label={logText(lane, partitions)}
          onClick={(event) =>
            press(
              slots.findLast(({ kind }) => kind === 'record'),
              below(event),
            )
          }
        />
        {scaled
          .filter(({ kind }) => kind === 'fold')
          .map((slot, i) => (
            <button
              key={i}
              type="button"
              style={{ left: slot.x, width: slot.width }}
              aria-label={partitions.lane.rangeHints.fold(offsetRange(slot.from, slot.end))}
              onClick={(event) => press(slot, below(event))}
            />
          ))}
      </div>
      <p className="sr-only">{slotsText(lane, slots, partitions)}</p>
      {progress.map(({ reader, share }) =>
        share === undefined ? null : (
          <ShareStates
            key={reader}
            groupId={reader}
            partition={share}
            slots={scaled}
            highWatermark={lane.highWatermark}
            width={width}
          />
        ),
      )}
      {progress
        .filter(({ share }) => share === undefined)
        .map((one) => (
          <p key={one.reader} className="note lane-progress sr-only">
            {progressText(one, partitions)}
          </p>
        ))}
    </section>
  );
});

/** Moves the committed offset of a stopped group to the start, the end or a record in view. */
function ResetMenu({
  lane: { key, topic, partition, progress, highWatermark },
  slots,
}: {
  readonly lane: Lane;
  readonly slots: readonly Slot[];
}) {
  const { lane } = useStrings().stage.partitions;
  const send = useSend();
  const offsets = slots.filter(({ kind, from }) => kind === 'record' && from < highWatermark).map(({ from }) => from);
  // The log moves on, but the items of an open menu must not.
  const [offered, setOffered] = useState(offsets);
  const actions = progress
    .filter(({ canReset }) => canReset)
    .flatMap(({ reader: group }) =>
      (['earliest', 'latest', ...offered] as const).map((to) => ({
        ...(to === 'earliest' ? { heading: lane.resetGroup(group) } : {}),
        text: typeof to === 'number' ? lane.toOffset(to) : lane[to],
        does: 'admin' as const,
        press: () => send([{ type: 'resetOffsets', group, topic, partition, to }]),
      })),
    );
  return (
    <ActionMenu className="btn mini" label={lane.resetIn(key)} actions={actions} onOpen={() => setOffered(offsets)}>
      <Icon name="bookmark" size={11} />
      {lane.reset}
    </ActionMenu>
  );
}
