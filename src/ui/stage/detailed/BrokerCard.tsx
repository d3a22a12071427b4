import { memo } from 'react';
import type { BrokerView } from '../../../projection/view.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { brokerByHost } from '../../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Glyph } from '../../components/Icon.tsx';
import { measure } from '../../interactions/measure.ts';
import { CARD_PAD, type CardLayout } from '../../layout/broker-card.ts';
import { ROOMY_PHONE_CARD } from '../../layout/phone-layout.ts';
import type { PlacedCard } from '../../layout/stage-types.ts';
import {
  summarizeRole,
  appearanceOfHost,
  unresponsiveLeader,
  type RoleSummary,
  type BrokerAppearance,
} from '../shared/appearance.ts';
import { RoleBox } from './RoleBox.tsx';
import { stateLabel, useChips } from '../shared/broker-chips.ts';
import { CardButton } from './CardButton.tsx';
import { CardFrame, ControllerMark, DiffersMark, STATE_COLORS, StateGlyph } from './CardFrame.tsx';
import { Chips } from '../shared/Chips.tsx';
import { DenseCard } from './DenseCard.tsx';
import { DiskBar, faultColor } from '../shared/DiskBar.tsx';
import { diskFaultOf } from '../../../app/store/disk-fault.ts';
import { Pressable } from '../shared/Pressable.tsx';
import { Replicas } from './Replicas.tsx';
import { SvgText } from '../shared/SvgText.tsx';
import { partitionsByKey } from '../../../projection/lookup.ts';
import { replicaStatusOf } from '../../../projection/diagnosis/replica-status.ts';

interface BrokerCardProps {
  readonly placed: PlacedCard;
  readonly card: CardLayout;
  /** The scale of the content. A zoomed card is laid out again for its larger size. */
  readonly scale: number;
  readonly focus: string | null;
  readonly form: 'wide' | 'phone';
  /** True in a large cluster, where dense cards have no button. */
  readonly isInDenseLayout: boolean;
}

/** The bottom of the chip row. The tanks use the space below it. */
const CHIPS_BOTTOM = 58;
/** This is narrower than any card between the client columns. */
const MIN_WIDTH_FOR_BUTTON = 140;

/** Draws a broker with as much detail as fits. */
export const BrokerCard = memo(function BrokerCard(props: BrokerCardProps) {
  const { placed, card, focus, scale, isInDenseLayout } = props;
  return (
    <g transform={`translate(${placed.x} ${placed.y}) scale(${scale})`} data-host={placed.host}>
      {card.density === 'dense' ? (
        <DenseCard placed={placed} card={card} focus={focus} hasButton={!isInDenseLayout} />
      ) : (
        <TankCard {...props} />
      )}
    </g>
  );
});

/** Draws a card with tanks from the broker's own state, and marks any difference from the committed metadata. */
function TankCard({ placed, card, focus, form }: BrokerCardProps) {
  const broker = usePlayground((state) => brokerByHost(state.view, placed.host));
  const appearance = usePlayground((state) => appearanceOfHost(state.view, placed.host));
  const metadata = usePlayground((state) => state.view.metadata);
  const partition = usePlayground(({ view }) => partitionsByKey(view.partitions).get(focus ?? '') ?? null);
  const activity = usePlayground(({ view }) =>
    partition === null || broker === null ? 'unavailable' : replicaStatusOf(partition, view, broker).activity,
  );
  const isSelected = usePlayground(
    (state) => state.uiState.selected?.kind === 'machine' && state.uiState.selected.host === placed.host,
  );
  const unresponsive = usePlayground((state) => unresponsiveLeader(state.view, focus));
  const differs = usePlayground((state) => state.compared?.hosts.has(placed.host) === true);
  const strings = useStrings();
  if (broker === null || appearance === null) return null;
  const replica = broker.replicas.find((row) => row.key === focus) ?? null;
  const isLeaderUnresponsive = unresponsive !== null && unresponsive !== broker.brokerId;
  const roleText =
    partition === null
      ? null
      : summarizeRole(strings, { broker, replica, partition, metadata, appearance, isLeaderUnresponsive, activity });
  return (
    <>
      <CardFrame appearance={appearance} width={card.width} height={card.height} isSelected={isSelected} />
      {differs ? <DiffersMark width={card.width} height={card.height} /> : null}
      <CardHeader broker={broker} appearance={appearance} card={card} form={form} roleText={roleText} />
      <Replicas broker={broker} appearance={appearance} card={card} focus={focus} form={form} />
      {roleText === null || card.roleHeight === 0 ? null : (
        <RoleBox roleText={roleText} card={card} form={form} appearance={appearance} strings={strings} />
      )}
      {card.diskTop === null ? null : (
        <DiskBar
          broker={broker}
          isDead={appearance === 'dead'}
          top={card.diskTop}
          width={card.width}
          strings={strings}
        />
      )}
    </>
  );
}

interface HeaderProps {
  readonly broker: BrokerView;
  readonly appearance: BrokerAppearance;
  readonly card: CardLayout;
  readonly form: 'wide' | 'phone';
  readonly roleText: RoleSummary | null;
}

/** Draws the state, name and button. Chips go below, or after the name on a compact card. */
function CardHeader({ broker, appearance, card, form, roleText }: HeaderProps) {
  const { playground } = usePage();
  const strings = useStrings();
  const chips = useChips(broker, appearance);
  const name = strings.stage.broker(broker.brokerId);
  const openMenu = (at: { readonly x: number; readonly y: number }): void =>
    setUiState(playground.store, {
      menu: { kind: 'machine', host: broker.host, peer: null, at },
      selected: { kind: 'machine', host: broker.host },
    });
  const isDead = appearance === 'dead';
  const compact = card.density === 'compact';
  const label = strings.stage.brokerAria({
    id: broker.brokerId,
    process: strings.stage.processes[broker.process],
    roleText: roleText === null ? '' : `${roleText.title}. ${roleText.detail}`,
  });
  // A narrow card has a button only if it does something other than the header does.
  const hasButton = form === 'wide' && (isDead || card.width >= MIN_WIDTH_FOR_BUTTON);
  // The narrowest card shows its icons beside the tank's cap.
  const isTight = form === 'phone' && card.width < ROOMY_PHONE_CARD;
  const fontSize = isTight ? MIN_TITLE_SIZE : compact ? 14 : 15;
  const marksRoom = compact && !isTight ? (broker.isController ? 20 : 0) + (diskFaultOf(broker) === null ? 0 : 19) : 0;
  const nameWidth = card.width - 34 - marksRoom - (hasButton ? 33 : isTight ? 0 : 4);
  const title = fittingTitle({ text: name, id: broker.brokerId, size: fontSize }, nameWidth);
  // Without a chip row, the state takes priority over the rack.
  const rack = !compact
    ? null
    : appearance !== 'live'
      ? stateLabel(strings, appearance, broker.process)
      : broker.rack === null
        ? null
        : strings.stage.rack(broker.rack);
  const rackBeside =
    rack !== null &&
    measure(title.text, { size: title.size, bold: true }) + measure(rack, { size: 11 }) + 10 <= nameWidth;
  return (
    <g>
      <Pressable
        press={openMenu}
        label={label}
        hasMenu
        hit={
          <rect
            className="hit"
            x={3}
            y={3}
            width={card.width - (hasButton ? 42 : 6)}
            height={compact ? 34 : CHIPS_BOTTOM - 3}
            rx={11}
            fill="transparent"
          />
        }
      >
        <StateGlyph appearance={appearance} />
        <SvgText
          x={30}
          y={rack === null || rackBeside ? 25 : 21}
          text={title.text}
          size={title.size}
          bold
          color={isDead ? 'var(--ink-2)' : 'var(--ink)'}
        />
        {rack === null ? null : (
          <SvgText
            x={rackBeside ? 30 + measure(title.text, { size: title.size, bold: true }) + 10 : 30}
            y={rackBeside ? 25 : 34}
            text={rack}
            size={11}
            color={STATE_COLORS[appearance]}
            maxWidth={nameWidth}
          />
        )}
        {compact ? (
          <CompactMarks broker={broker} x={card.width - (hasButton ? 54 : 25)} y={isTight ? card.tankTop - 23 : 12} />
        ) : (
          <Chips chips={chips} x={CARD_PAD} y={36} maxWidth={card.width - 2 * CARD_PAD} />
        )}
        {form === 'phone' && appearance === 'zombie' && broker.process === 'paused' ? <PausedNote card={card} /> : null}
      </Pressable>
      {hasButton ? (
        <CardButton broker={broker} isDead={isDead} x={card.width - 33.5} y={9.5} openMenu={openMenu} />
      ) : null}
    </g>
  );
}

/** Marks a paused broker beside its tank's cap, because a phone card has no chip row. */
function PausedNote({ card }: { readonly card: CardLayout }) {
  const { paused } = useStrings().stage.chips;
  const y = card.tankTop - 21;
  if (card.width < ROOMY_PHONE_CARD) return <Glyph name="pause" x={46} y={y} size={12} color="var(--ink-2)" />;
  return <SvgText x={60} y={y + 10} text={paused} size={11} bold color="var(--ink-2)" maxWidth={card.width - 62} />;
}

const MIN_TITLE_SIZE = 12;

/** Fits the title without truncating the id: it shrinks the font first, then shows the id alone. */
function fittingTitle(
  preferred: { readonly text: string; readonly id: number; readonly size: number },
  space: number,
): { readonly text: string; readonly size: number } {
  for (let size = preferred.size; size >= MIN_TITLE_SIZE; size--)
    if (measure(preferred.text, { size, bold: true }) <= space) return { text: preferred.text, size };
  return { text: String(preferred.id), size: preferred.size };
}

/** Shows the controller and disk fault icons on a card without a chip row. */
function CompactMarks({ broker, x, y }: { readonly broker: BrokerView; readonly x: number; readonly y: number }) {
  const strings = useStrings();
  const fault = diskFaultOf(broker);
  return (
    <>
      {broker.isController ? <ControllerMark brokerId={broker.brokerId} x={x} y={y} size={16} /> : null}
      {fault === null ? null : (
        <g>
          <title>{`${strings.stage.diskFault.word(fault)}: ${strings.stage.diskFault.meaning(fault)}`}</title>
          <Glyph name="warning" x={x - (broker.isController ? 19 : 0)} y={y} size={16} color={faultColor(fault)} />
        </g>
      )}
    </>
  );
}
