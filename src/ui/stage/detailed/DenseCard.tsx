import { memo, useMemo } from 'react';
import { partitionsByKey, shownPartitions } from '../../../projection/lookup.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { brokerByHost } from '../../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Glyph } from '../../components/Icon.tsx';
import type { IconName } from '../../components/icons.ts';
import { measure } from '../../interactions/measure.ts';
import type { CardLayout } from '../../layout/broker-card.ts';
import { HEAD_TITLE, NOTE, placeCardHeader } from '../../layout/card-labels.ts';
import type { PlacedCard } from '../../layout/stage-types.ts';
import { appearanceOfHost } from '../shared/appearance.ts';
import { stateLabel } from '../shared/broker-chips.ts';
import { CardButton } from './CardButton.tsx';
import { CardFrame, ControllerMark, DiffersMark, STATE_COLORS, StateGlyph } from './CardFrame.tsx';
import { countReplicas, type ReplicaCounts } from '../canvas/grid-marks.ts';
import { ReplicaGridOverlay } from './ReplicaGridOverlay.tsx';
import { LostMark } from '../tank/LostMark.tsx';
import { Pressable } from '../shared/Pressable.tsx';
import { SvgText } from '../shared/SvgText.tsx';

interface DenseCardProps {
  readonly placed: PlacedCard;
  readonly card: CardLayout;
  readonly focus: string | null;
  /** The button is beside the counts, because the first line is full. */
  readonly hasButton: boolean;
}

/** Draws a broker in the dense layout with its state and replica counts. A separate layer paints the replica grid. */
export const DenseCard = memo(function DenseCard({ placed, card, focus, hasButton }: DenseCardProps) {
  const { host, brokerId } = placed;
  const appearance = usePlayground((state) => appearanceOfHost(state.view, host));
  const process = usePlayground((state) => brokerByHost(state.view, host)?.process ?? 'off');
  const rack = usePlayground((state) => brokerByHost(state.view, host)?.rack ?? null);
  const isController = usePlayground((state) => brokerByHost(state.view, host)?.isController === true);
  const isSelected = usePlayground(
    (state) => state.uiState.selected?.kind === 'machine' && state.uiState.selected.host === host,
  );
  const differs = usePlayground((state) => state.compared?.hosts.has(host) === true);
  const partitions = usePlayground((state) => state.view.partitions);
  const counts = useMemo(
    () => countReplicas(brokerId, shownPartitions(partitions, focus)),
    [brokerId, partitions, focus],
  );
  const losses = usePlayground((state) => state.view.losses);
  const { playground } = usePage();
  const strings = useStrings();
  if (appearance === null) return null;
  const openMenu = (at: { readonly x: number; readonly y: number }): void =>
    setUiState(playground.store, {
      menu: { kind: 'machine', host, peer: null, at },
      selected: { kind: 'machine', host },
    });
  const isDead = appearance === 'dead';
  const isCatchingUp = appearance === 'live' && counts.out > 0;
  const calm = rack === null || card.width < MIN_WIDTH_FOR_RACK_PX ? '' : strings.stage.rack(rack);
  const behind = card.width < MIN_WIDTH_FOR_PHRASE_PX ? strings.stage.crowd.lags : strings.stage.crowd.catchingUp;
  const word = isCatchingUp ? behind : stateLabel(strings, appearance, process) || calm;
  const head = placeCardHeader(
    { name: strings.stage.broker(brokerId), brokerId, word, hasMark: isController, width: card.width },
    measure,
  );
  // The width of the second line, which shows an unhealthy state if the first has no space for it.
  const lineWidth = card.width - (hasButton ? 26 : 0);
  const own = losses.filter(({ key }) => partitionsByKey(partitions).get(key)?.leader === brokerId);
  const roleText = [
    strings.stage.crowd.counts(counts),
    ...own.map(({ key, recordCount }) => `${key}: ${strings.stage.lost(recordCount)}`),
  ].join(' ');
  const spoken = strings.stage.brokerAria({ id: brokerId, process: strings.stage.processes[process], roleText });
  return (
    <>
      <CardFrame appearance={appearance} width={card.width} height={card.height} isSelected={isSelected} />
      {differs ? <DiffersMark width={card.width} height={card.height} /> : null}
      <Pressable
        press={openMenu}
        label={spoken}
        hasMenu
        hit={
          <rect
            className="hit"
            x={4}
            y={4}
            width={card.width - (hasButton ? 40 : 8)}
            height={HEAD_HEIGHT}
            rx={10}
            fill="transparent"
          />
        }
      >
        <g transform="translate(-3 -4)">
          <StateGlyph appearance={appearance} />
        </g>
        <SvgText
          x={head.title.x}
          y={21}
          text={head.title.text}
          size={HEAD_TITLE.size}
          bold
          color={isDead ? 'var(--ink-2)' : 'var(--ink)'}
        />
        {head.markX === null ? null : <ControllerMark brokerId={brokerId} x={head.markX} y={9} size={14} />}
        {head.word === null ? null : (
          <SvgText
            x={head.word.x}
            y={21}
            text={head.word.text}
            size={NOTE.size}
            color={isCatchingUp ? 'var(--dirty)' : STATE_COLORS[appearance]}
          />
        )}
        {appearance !== 'live' && head.word === null ? (
          <SvgText
            x={9}
            y={38}
            text={word}
            size={NOTE.size}
            color={STATE_COLORS[appearance]}
            maxWidth={lineWidth - 12}
          />
        ) : (
          <Counts
            counts={counts}
            lostCount={own.reduce((sum, loss) => sum + loss.recordCount, 0)}
            width={lineWidth}
            isDead={isDead}
          />
        )}
      </Pressable>
      {hasButton ? (
        <CardButton broker={placed} isDead={isDead} x={card.width - 32.5} y={26.5} openMenu={openMenu} />
      ) : null}
      {card.field === null ? null : <ReplicaGridOverlay brokerId={brokerId} field={card.field} focus={focus} />}
    </>
  );
});

const HEAD_HEIGHT = 42;
/** A narrower card shows only an abnormal state, not the rack. */
const MIN_WIDTH_FOR_RACK_PX = 110;
/** A narrower card fits only one short word beside its name. */
const MIN_WIDTH_FOR_PHRASE_PX = 165;
/** A narrower card shows one count: lost records, else out-of-sync replicas, else leaders. */
const MIN_WIDTH_FOR_TWO_COUNTS_PX = 84;

interface CountsProps {
  readonly counts: ReplicaCounts;
  /** The lost records in the partitions that the broker leads. */
  readonly lostCount: number;
  readonly width: number;
  readonly isDead: boolean;
}

/**
 * Shows the counts of leaders, in-sync and out-of-sync replicas and lost records. A narrow card, or one with a loss,
 * omits the normal ones.
 */
function Counts({ counts, lostCount, width, isDead }: CountsProps) {
  const entries: readonly {
    readonly icon: IconName;
    readonly count: number;
    readonly color: string;
    readonly bold: boolean;
  }[] = [
    { icon: 'crown', count: counts.leaders, color: isDead ? 'var(--dead)' : 'var(--leader)', bold: true },
    { icon: 'check', count: counts.inSync, color: isDead ? 'var(--dead)' : 'var(--isr)', bold: false },
    { icon: 'slash', count: counts.out, color: counts.out > 0 ? 'var(--out)' : 'var(--ink-3)', bold: false },
    { icon: 'cross', count: lostCount, color: 'var(--out)', bold: true },
  ];
  const unusual = entries.filter(({ icon, count }) => icon === 'crown' || (icon !== 'check' && count > 0));
  const shown =
    width < 130
      ? unusual.slice(width < MIN_WIDTH_FOR_TWO_COUNTS_PX ? -1 : -2)
      : lostCount > 0
        ? unusual
        : entries.slice(0, 3);
  const step = (width - 20) / Math.max(2, shown.length);
  return (
    <g>
      {shown.map(({ icon, count, color, bold }, i) => (
        <g key={icon}>
          {icon === 'cross' ? (
            <LostMark x={8 + i * step} y={34} />
          ) : (
            <Glyph name={icon} x={10 + i * step} y={28} size={12} color={color} weight={2} />
          )}
          <SvgText
            x={25 + i * step}
            y={38}
            text={String(count)}
            size={11}
            bold={bold}
            color={color === 'var(--out)' ? color : 'var(--ink-2)'}
          />
        </g>
      ))}
    </g>
  );
}
