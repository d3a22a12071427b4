import { memo, useMemo } from 'react';
import type { ConsumerView } from '../../../projection/machines-view.ts';
import { consumerLagOf } from '../../../projection/leading-replica.ts';
import { memoize } from '../../../projection/memoize.ts';
import { showClient } from '../../../app/store/panels.ts';
import { focusKey } from '../../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useSampled, type Pace } from '../../context/use-sampled.ts';
import { Glyph } from '../../components/Icon.tsx';
import { measure } from '../../interactions/measure.ts';
import type { Rect } from '../../layout/geometry.ts';
import type { ColumnBox, ColumnLayout } from '../../layout/side-column.ts';
import type { StageLayout } from '../../layout/stage-types.ts';
import { AddButton } from './AddButton.tsx';
import { machineAppearance } from '../shared/appearance.ts';
import { stateLabel } from '../shared/broker-chips.ts';
import { STATE_COLORS } from './CardFrame.tsx';
import {
  partitionTexts,
  rebalances,
  shownPositions,
  consumerStateOf,
  stepOutsideGroup,
} from '../shared/client-status.ts';
import { consumerHead, MIN_WIDTH_FOR_NAME, MIN_WIDTH_FOR_LONG_NAME, lineY, nameY } from '../shared/client-sizes.ts';
import { ExternalBox } from './ExternalBox.tsx';
import { GroupBox } from './GroupBox.tsx';
import { Pressable } from '../shared/Pressable.tsx';
import { SvgText } from '../shared/SvgText.tsx';
import { ProducerBox } from './ProducerBox.tsx';
import {
  type PortSide,
  type FactRow,
  useSelect,
  fitting,
  accessibleName,
  BoxFrame,
  ClientFrame,
  FactRows,
  ClientPort,
} from './ClientFrame.tsx';

/** Draws the producers on the left, the consumers on the right and the add buttons. */
export const Clients = memo(function Clients({ layout }: { readonly layout: StageLayout }) {
  // When packets are drawn, numbers must change as their packets arrive.
  const pace = layout.traffic === 'packets' ? 'exact' : 'sampled';
  const producers = useSampled((state) => state.view.producers, pace);
  const consumers = useSampled((state) => state.view.consumers, pace);
  const externals = useSampled((state) => state.view.externals);
  const strings = useStrings();
  const { left, right } = layout;
  // Ports face the brokers. There are none without routes, and a phone draws them with its bus.
  const port = layout.traffic === 'matrix' || layout.form === 'phone' ? null : 'side';
  return (
    <g>
      {left.boxes.map((box) => {
        const producer = producers.find((row) => row.host === box.host);
        return producer === undefined ? null : <ProducerBox key={box.host} producer={producer} box={box} port={port} />;
      })}
      {right.frames?.map((frame) => (
        <GroupBox key={frame.group} frame={frame} />
      ))}
      {right.boxes.map((box) => {
        const consumer = consumers.findIndex((row) => row.host === box.host);
        const row = consumers[consumer];
        return row === undefined ? null : (
          <ConsumerBox
            key={box.host}
            consumer={row}
            pace={pace}
            box={box}
            number={consumer + 1}
            port={port}
            form={layout.form}
          />
        );
      })}
      {[...left.boxes, ...right.boxes].map((box) => {
        const client = externals.find((row) => row.host === box.host);
        return client === undefined ? null : <ExternalBox key={box.host} client={client} box={box} port={port} />;
      })}
      {left.add === null ? null : (
        <AddButton box={left.add} dialog="addProducer" text={strings.stage.producer} more={left.hiddenCount} />
      )}
      {right.add === null ? null : (
        <AddButton box={right.add} dialog="addConsumer" text={strings.stage.consumer} more={right.hiddenCount} />
      )}
      <MoreButton
        line={left}
        next={[...producers, ...externals.filter(({ side }) => side === 'producer')][left.boxes.length]?.host}
        text={strings.stage.producer}
        color="var(--produce)"
      />
      <MoreButton
        line={right}
        next={[...consumers, ...externals.filter(({ side }) => side === 'consumer')][right.boxes.length]?.host}
        text={strings.stage.consumer}
        color="var(--fetch)"
      />
      {layout.admins.map((box) => (
        <AdminBox key={box.host} host={box.host} box={box} />
      ))}
    </g>
  );
});

interface ConsumerBoxProps {
  readonly pace: Pace;
  readonly consumer: ConsumerView;
  readonly box: ColumnBox;
  /** The short name, as on the consumer's marker on a tank. */
  readonly number: number;
  readonly port: PortSide;
  readonly form: StageLayout['form'];
}

/** Memoised, so the list is unchanged while only the positions change. */
const assignmentOf = memoize((_box: ColumnBox, positions: ConsumerView['positions']) =>
  positions.map(({ key }) => ({ key })),
);

function positionRow({ positions }: ConsumerView, key: string): FactRow {
  return { name: key, value: String(positions.find((row) => row.key === key)?.position ?? '–'), color: 'var(--fetch)' };
}

const ConsumerBox = memo(function ConsumerBox({ consumer, box, number, pace, port: side, form }: ConsumerBoxProps) {
  const strings = useStrings();
  const focus = usePlayground(focusKey);
  const { isSelected, openMenu } = useSelect(consumer.host);
  const appearance = usePlayground((state) => machineAppearance(consumer, state.view.brokers, state.view.links));
  const unread = useSampled(
    ({ view }) => consumerLagOf(view, view.consumers.find(({ host }) => host === consumer.host) ?? consumer),
    pace,
  );
  const assignment = assignmentOf(box, consumer.positions);
  const shown = useMemo(() => shownPositions(assignment, focus), [assignment, focus]);
  const partitions = useMemo(() => partitionTexts(assignment), [assignment]);
  const rows = shown.map(({ key }) => positionRow(consumer, key));
  const word = stateLabel(strings, consumerStateOf(consumer) === 'paused' ? 'paused' : appearance, consumer.process);
  const differ = usePlayground(({ view }) =>
    view.consumers.some((one) => one.share === undefined && one.isolation !== consumer.isolation),
  );
  const isNarrow = box.form === 'line' && box.width < (differ ? MIN_WIDTH_FOR_LONG_NAME : MIN_WIDTH_FOR_NAME);
  const { idle, joining } = isNarrow ? strings.stage.memberShort : strings.stage;
  const head = consumerHead({ name: consumer.name, number, width: box.width, isNarrow });
  const isNameless = head.name === '';
  const step = stepOutsideGroup(consumer);
  const nothing =
    step !== null
      ? strings.stage.processorSteps[step]
      : consumer.member === null
        ? strings.stage.noPosition
        : consumer.member.state === 'STABLE'
          ? idle
          : joining;
  // The assignment goes beside the short name or the lag. Two digits are reserved for the lag, so that the layout stays
  // stable.
  const taken = isNameless
    ? head.shortEnd - 4
    : measure(`${strings.stage.unread} ${Math.max(10, unread)}`, { size: 11 });
  // A phone has no group frame to show the state, and a narrow box has no distinguishing name.
  const isRebalancing =
    usePlayground(({ view }) => form === 'phone' && rebalances(view, consumer.group)) && word === '' && rows.length > 0;
  const hasSpace = isNameless || !(isRebalancing || (isNarrow && differ));
  const assigned = box.form === 'line' && word === '' && hasSpace ? fitting(partitions, box.width - 24 - taken) : '';
  // If only one item fits, a group member shows its assignment.
  const share =
    isNarrow && !isNameless && assigned === '' && consumer.member !== null ? fitting(partitions, box.width - 14) : '';
  const reads = strings.stage.reads[consumer.isolation];
  const reading = isNarrow && differ && reads !== head.name ? reads : share || `${strings.stage.unread} ${unread}`;
  const rebalancing = isNarrow ? strings.stage.memberShort.rebalancing : strings.stage.groupStates.rebalancing;
  const shareGroup = consumer.share && strings.stage.partitions.group.shareName(consumer.share.spec.group);
  const line =
    shareGroup ?? (isRebalancing ? rebalancing : rows.length === 0 && consumer.member !== null ? nothing : reading);
  const inset = isNarrow ? 8 : 12;
  const state = { name: word, value: '', color: STATE_COLORS[appearance] };
  const lag = {
    name: strings.stage.unread,
    value: String(unread),
    color: unread > 0 ? 'var(--dirty)' : 'var(--ink-2)',
  };
  // A stopped consumer has no positions, but its lag keeps growing from its group's committed offsets.
  if (rows.length === 0 && word !== '' && unread > 0) rows.push(state, lag);
  else if (shareGroup !== undefined) rows.push({ name: shareGroup, value: '', color: 'var(--ink-3)' }, state);
  else
    rows.push(
      ...(rows.length === 0 ? [{ name: nothing, value: '', color: 'var(--ink-3)' }] : []),
      word === '' ? lag : state,
    );
  return (
    <g>
      <Pressable
        press={openMenu}
        data-host={consumer.host}
        label={accessibleName(
          `${strings.stage[consumer.processor === undefined ? 'consumer' : 'processor']} ${consumer.name}`,
          partitions.slice(0, 1).map(strings.stage.assigned),
        )}
        hasMenu
        hit={<BoxFrame box={box} isSelected={isSelected} appearance={appearance} />}
      >
        <ClientFrame
          box={box}
          appearance={appearance}
          name={head.name}
          stripe="right"
          nameX={inset}
          maxWidth={head.nameWidth}
        />
        {head.dropX === null ? null : (
          <Glyph name="drop" x={box.x + head.dropX} y={nameY(box) - 9} size={10} color="var(--fetch)" />
        )}
        <SvgText
          x={box.x + head.shortEnd}
          y={nameY(box)}
          text={head.short}
          size={11}
          bold
          color="var(--fetch)"
          anchor="end"
        />
        {assigned === '' ? null : (
          <SvgText
            x={box.x + box.width - 8}
            y={isNameless ? nameY(box) : lineY(box)}
            text={assigned}
            size={11}
            color="var(--fetch)"
            anchor="end"
          />
        )}
        {box.form === 'line' ? (
          <SvgText
            x={box.x + inset}
            y={lineY(box)}
            text={word === '' ? line : word}
            maxWidth={box.width - inset - 4}
            size={11}
            color={isRebalancing ? 'var(--control)' : 'var(--ink-2)'}
          />
        ) : (
          <FactRows rows={rows} box={box} top={41} inset={12} />
        )}
      </Pressable>
      <ClientPort box={box} side={side === 'side' ? 'left' : side} color="var(--fetch)" />
    </g>
  );
});

function AdminBox({ host, box }: { readonly host: string; readonly box: Rect }) {
  const strings = useStrings();
  const { isSelected, openMenu } = useSelect(host);
  const hasSign = measure(strings.stage.admin, { size: 12 }) <= box.width - 40;
  const inset = hasSign ? 32 : 11;
  return (
    <Pressable
      press={openMenu}
      label={strings.stage.admin}
      hit={<BoxFrame box={box} isSelected={isSelected} appearance="live" />}
    >
      {hasSign ? <Glyph name="gear" x={box.x + 11} y={box.y + 13} size={14} color="var(--ink-2)" /> : null}
      <SvgText
        x={box.x + inset}
        y={box.y + 25}
        text={strings.stage.admin}
        size={12}
        color="var(--ink-2)"
        maxWidth={box.width - inset - 8}
      />
    </Pressable>
  );
}

interface MoreButtonProps {
  readonly line: ColumnLayout;
  /** The first hidden client. */
  readonly next: string | undefined;
  readonly text: string;
  readonly color: string;
}

/** Shows the number of clients hidden on a phone and opens the Clients panel. */
const MoreButton = memo(function MoreButton({ line: { more: box, hiddenCount }, next, text, color }: MoreButtonProps) {
  const { playground } = usePage();
  const strings = useStrings();
  if (box === undefined || next === undefined) return null;
  const more = strings.stage.more(hiddenCount);
  return (
    <Pressable
      press={() => showClient(playground.store, next)}
      label={`${text} ${more}`}
      hit={<BoxFrame box={box} isSelected={false} appearance="live" />}
    >
      <SvgText
        x={box.x + box.width / 2}
        y={box.y + box.height / 2 + 4}
        text={more}
        size={11}
        bold
        color={color}
        anchor="middle"
        maxWidth={box.width - 8}
      />
    </Pressable>
  );
});
