import { memo } from 'react';
import type { BrokerView } from '../../projection/view.ts';
import { changeLook } from '../../app/store/playground-store.ts';
import { brokerByHost } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useWords } from '../context/playground-context.tsx';
import { Glyph } from '../components/Icon.tsx';
import { measure } from '../interactions/measure.ts';
import { CARD_PAD, type CardLayout } from '../layout/broker-card.ts';
import { ROOMY_PHONE_CARD } from '../layout/phone-layout.ts';
import type { PlacedCard } from '../layout/stage-types.ts';
import { beliefOf, lookOf, silentLeader, type Belief, type BrokerLook } from './appearance.ts';
import { BeliefBox } from './BeliefBox.tsx';
import { stateWord, useChips } from './broker-chips.ts';
import { CardButton } from './CardButton.tsx';
import { CardFrame, ControllerMark, OtherwiseMark, STATE_INKS, StateGlyph } from './CardFrame.tsx';
import { Chips } from './Chips.tsx';
import { DenseCard } from './DenseCard.tsx';
import { DiskBar, troubleColor } from './DiskBar.tsx';
import { diskTrouble } from '../../app/store/disk-trouble.ts';
import { Pressable } from './Pressable.tsx';
import { Replicas } from './Replicas.tsx';
import { SvgText } from './SvgText.tsx';

interface BrokerCardProps {
  readonly placed: PlacedCard;
  readonly card: CardLayout;
  /** How large its contents are drawn: where the stage is zoomed, they are laid out anew for the room they have. */
  readonly scale: number;
  readonly focus: string | null;
  readonly form: 'wide' | 'phone';
  /** One of so many that cards without tanks have no button. */
  readonly isInCrowd: boolean;
}

/** Where the line of chips under the title ends; what is below belongs to the tanks. */
const CHIPS_BOTTOM = 58;
/** Less than any card has that stands between columns of clients. */
const LEAST_FOR_BUTTON = 140;

/** A broker as a machine, with as much of it as there is room for. */
export const BrokerCard = memo(function BrokerCard(props: BrokerCardProps) {
  const { placed, card, focus, scale, isInCrowd } = props;
  return (
    <g transform={`translate(${placed.x} ${placed.y}) scale(${scale})`} data-host={placed.host}>
      {card.density === 'dense' ? (
        <DenseCard placed={placed} card={card} focus={focus} hasButton={!isInCrowd} />
      ) : (
        <WholeCard {...props} />
      )}
    </g>
  );
});

/** With tanks. It draws what the broker believes; a difference from the truth is marked, not hidden. */
function WholeCard({ placed, card, focus, form }: BrokerCardProps) {
  const broker = usePlayground((state) => brokerByHost(state.view, placed.host));
  const look = usePlayground((state) => lookOf(state.view, placed.host));
  const metadata = usePlayground((state) => state.view.metadata);
  const partitions = usePlayground((state) => state.view.partitions);
  const isSelected = usePlayground(
    (state) => state.look.selected?.kind === 'machine' && state.look.selected.host === placed.host,
  );
  const silent = usePlayground((state) => silentLeader(state.view, focus));
  const differs = usePlayground((state) => state.compared?.hosts.has(placed.host) === true);
  const words = useWords();
  if (broker === null || look === null) return null;
  const partition = partitions.find((row) => row.key === focus) ?? null;
  const replica = broker.replicas.find((row) => row.key === focus) ?? null;
  const isLeaderSilent = silent !== null && silent !== broker.brokerId;
  const belief =
    partition === null ? null : beliefOf(words, { broker, replica, partition, metadata, look, isLeaderSilent });
  return (
    <>
      <CardFrame look={look} width={card.width} height={card.height} isSelected={isSelected} />
      {differs ? <OtherwiseMark width={card.width} height={card.height} /> : null}
      <CardHeader broker={broker} look={look} card={card} form={form} belief={belief} />
      <Replicas broker={broker} look={look} card={card} focus={focus} form={form} />
      {belief === null || card.beliefHeight === 0 ? null : (
        <BeliefBox belief={belief} card={card} form={form} look={look} words={words} />
      )}
      {card.diskTop === null ? null : (
        <DiskBar broker={broker} isDead={look === 'dead'} top={card.diskTop} width={card.width} words={words} />
      )}
    </>
  );
}

interface HeaderProps {
  readonly broker: BrokerView;
  readonly look: BrokerLook;
  readonly card: CardLayout;
  readonly form: 'wide' | 'phone';
  readonly belief: Belief | null;
}

/** State, name and button; nothing else lives on this line. Chips stand below it, or after the name where there is less room. */
function CardHeader({ broker, look, card, form, belief }: HeaderProps) {
  const { playground } = usePage();
  const words = useWords();
  const chips = useChips(broker, look);
  const name = words.stage.broker(broker.brokerId);
  const openMenu = (at: { readonly x: number; readonly y: number }): void =>
    changeLook(playground.store, {
      menu: { kind: 'machine', host: broker.host, peer: null, at },
      selected: { kind: 'machine', host: broker.host },
    });
  const isDead = look === 'dead';
  const compact = card.density === 'compact';
  const label = words.stage.brokerAria({
    id: broker.brokerId,
    process: words.stage.processes[broker.process],
    belief: belief === null ? '' : `${belief.title}. ${belief.detail}`,
  });
  // A narrow card has a button only where it says something else than its head does.
  const hasButton = form === 'wide' && (isDead || card.width >= LEAST_FOR_BUTTON);
  // The narrowest card has its marks beside the cap of its tank.
  const isTight = form === 'phone' && card.width < ROOMY_PHONE_CARD;
  const fontSize = isTight ? LEAST_TITLE : compact ? 14 : 15;
  const marksRoom = compact && !isTight ? (broker.isController ? 20 : 0) + (diskTrouble(broker) === null ? 0 : 19) : 0;
  const nameRoom = card.width - 34 - marksRoom - (hasButton ? 33 : isTight ? 0 : 4);
  const title = fittingTitle({ text: name, id: broker.brokerId, size: fontSize }, nameRoom);
  // Where there is no line for chips, the state's word comes before the rack.
  const rack = !compact
    ? null
    : look !== 'live'
      ? stateWord(words, look, broker.process)
      : broker.rack === null
        ? null
        : words.stage.rack(broker.rack);
  const rackBeside =
    rack !== null &&
    measure(title.text, { size: title.size, bold: true }) + measure(rack, { size: 11 }) + 10 <= nameRoom;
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
        <StateGlyph look={look} />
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
            color={STATE_INKS[look]}
            room={nameRoom}
          />
        )}
        {compact ? (
          <CompactMarks broker={broker} x={card.width - (hasButton ? 54 : 25)} y={isTight ? card.tankTop - 23 : 12} />
        ) : (
          <Chips chips={chips} x={CARD_PAD} y={36} room={card.width - 2 * CARD_PAD} />
        )}
        {form === 'phone' && look === 'zombie' && broker.process === 'paused' ? <PausedNote card={card} /> : null}
      </Pressable>
      {hasButton ? (
        <CardButton broker={broker} isDead={isDead} x={card.width - 33.5} y={9.5} openMenu={openMenu} />
      ) : null}
    </g>
  );
}

/** Why a zombie is one, beside the cap of its tank: a phone's card has no line for chips. */
function PausedNote({ card }: { readonly card: CardLayout }) {
  const { paused } = useWords().stage.chips;
  const y = card.tankTop - 21;
  if (card.width < ROOMY_PHONE_CARD) return <Glyph name="pause" x={46} y={y} size={12} color="var(--ink-2)" />;
  return <SvgText x={60} y={y + 10} text={paused} size={11} bold color="var(--ink-2)" room={card.width - 62} />;
}

const LEAST_TITLE = 12;

/** A title that loses its number says nothing: it grows smaller first, and is the number alone where that does not do. */
function fittingTitle(
  wish: { readonly text: string; readonly id: number; readonly size: number },
  room: number,
): { readonly text: string; readonly size: number } {
  for (let size = wish.size; size >= LEAST_TITLE; size--)
    if (measure(wish.text, { size, bold: true }) <= room) return { text: wish.text, size };
  return { text: String(wish.id), size: wish.size };
}

/** The controller's mark and that of a bad disk alone, where there is no line for chips. */
function CompactMarks({ broker, x, y }: { readonly broker: BrokerView; readonly x: number; readonly y: number }) {
  const words = useWords();
  const trouble = diskTrouble(broker);
  return (
    <>
      {broker.isController ? <ControllerMark brokerId={broker.brokerId} x={x} y={y} size={16} /> : null}
      {trouble === null ? null : (
        <g>
          <title>{`${words.stage.diskTrouble.word(trouble)}: ${words.stage.diskTrouble.meaning(trouble)}`}</title>
          <Glyph name="warning" x={x - (broker.isController ? 19 : 0)} y={y} size={16} color={troubleColor(trouble)} />
        </g>
      )}
    </>
  );
}
