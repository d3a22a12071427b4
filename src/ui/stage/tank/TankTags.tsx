import type { LossView } from '../../../projection/view.ts';
import { Glyph } from '../../components/Icon.tsx';
import type { IconName } from '../../components/icons.ts';
import type { TermId } from '../../i18n/terms.ts';
import { measure } from '../../interactions/measure.ts';
import { placeTankTags, type TankWindow } from '../../layout/tank-window.ts';
import { Eased } from '../shared/Eased.tsx';
import { LostButton } from './LostMark.tsx';

export interface TankTag {
  /** A stable identity, so that the tag animates when its offset changes. */
  readonly id: string;
  readonly at: number;
  readonly text: string;
  /** Used when the full text does not fit. */
  readonly short: string;
  readonly color: string;
  readonly icon?: IconName;
  readonly term?: TermId;
  /** Continues the previous tag and shares its connector line. */
  readonly isSecondLine?: boolean;
  /** Set if the tag stands for lost records, which are drawn as a crossed-out block. */
  readonly loss?: LossView;
}

interface TankTagsProps {
  readonly tags: readonly TankTag[];
  /** The tank's right wall. */
  readonly x: number;
  /** The available width to the right of the wall. */
  readonly maxWidth: number;
  readonly window: TankWindow;
  readonly tank: { readonly top: number; readonly height: number };
  /** Which tags to draw; all are laid out. The loss tag is drawn separately because it is a button. */
  readonly drawn: 'levels' | 'loss';
}

/** With less width beside the tank, connector lines are shortened, and then the font shrinks. */
const MIN_WIDTH_FOR_LONG_CONNECTOR = 60;
const MIN_WIDTH_FOR_LARGE_FONT = 52;
const LOSS_PAD = 3;

/**
 * Offset tags at the right of a tank, each connected to its level. They move with the records when the visible range
 * advances.
 */
export function TankTags({ tags, x, maxWidth: space, window, tank, drawn }: TankTagsProps) {
  const rowHeight = tank.height / window.rows;
  const zeroY = tank.top + tank.height + window.base * rowHeight;
  const scale = `${x} ${rowHeight}`;
  const tie = space < MIN_WIDTH_FOR_LONG_CONNECTOR ? 7 : 10;
  const size = space < MIN_WIDTH_FOR_LARGE_FONT ? 10 : 11;
  return (
    <Eased x={x} y={zeroY} scale={scale}>
      {placeTankTags(tags, window, tank).map(({ tag, level, y }) => {
        const { loss } = tag;
        if (drawn !== (loss === undefined ? 'levels' : 'loss')) return null;
        const textX = tie + 2 + (tag.icon === undefined && loss === undefined ? 0 : 11);
        const fitsIn = (one: number): boolean =>
          measure(tag.text, { size: one, bold: true }) <= space - textX - (loss === undefined ? 0 : LOSS_PAD);
        // The loss tag tries a smaller font before it falls back to its short text.
        const font = { size: loss !== undefined && !fitsIn(size) && fitsIn(10) ? 10 : size, bold: true };
        const text = fitsIn(font.size) ? tag.text : tag.short;
        const label = (
          <text
            x={textX}
            y={3.9}
            data-term={tag.term}
            style={{ fontSize: font.size, fontWeight: 700, fill: tag.color }}
          >
            {text}
          </text>
        );
        return (
          <Eased key={tag.id} x={0} y={y - zeroY} scale={scale}>
            {tag.isSecondLine === true ? null : (
              <path d={`M1 ${level - y}L${tie - 3} 0h3`} stroke={tag.color} strokeWidth={1.4} fill="none" />
            )}
            {tag.icon === undefined ? null : <Glyph name={tag.icon} x={tie + 1} y={-5} size={10} color={tag.color} />}
            {loss === undefined ? (
              label
            ) : (
              <LostButton loss={loss} x={tie} y={0} width={textX - tie + measure(text, font) + LOSS_PAD}>
                {label}
              </LostButton>
            )}
          </Eased>
        );
      })}
    </Eased>
  );
}
