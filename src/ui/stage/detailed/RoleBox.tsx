import { Glyph } from '../../components/Icon.tsx';
import type { Dictionary } from '../../i18n/en.ts';
import { measure } from '../../interactions/measure.ts';
import { CARD_PAD, type CardLayout } from '../../layout/broker-card.ts';
import { ROOMY_PHONE_CARD } from '../../layout/phone-layout.ts';
import type { TextStyle } from '../../layout/text-measure.ts';
import type { RoleSummary, BrokerAppearance } from '../shared/appearance.ts';
import { SvgText } from '../shared/SvgText.tsx';

const ROLE_STYLES = {
  agrees: { icon: 'check', color: 'var(--isr)', ground: 'none', opacity: 0.55, dash: undefined },
  hollow: { icon: 'warning', color: 'var(--dirty)', ground: 'none', opacity: 0.7, dash: undefined },
  stale: { icon: 'clock', color: 'var(--stale)', ground: 'var(--stale-soft)', opacity: 1, dash: undefined },
  disk: { icon: 'disk', color: 'var(--dead)', ground: 'none', opacity: 0.55, dash: '4 3' },
  noMetadata: { icon: 'info', color: 'var(--ink-3)', ground: 'none', opacity: 0.45, dash: '2 3' },
} as const;

/** A narrower card has little space around the text. */
const NARROW_CARD = 150;

/** Returns the first text that fits, or else the last. `bare` is a last choice without the epoch. */
function fitting(texts: readonly string[], bare: string | undefined, style: TextStyle, space: number): string {
  return texts.find((text) => measure(text, style) <= space) ?? bare ?? texts.at(-1) ?? '';
}

interface RoleBoxProps {
  readonly roleText: RoleSummary;
  readonly card: CardLayout;
  readonly form: 'wide' | 'phone';
  readonly appearance: BrokerAppearance;
  readonly strings: Dictionary;
}

/** Shows the broker's own view of its role for the focused partition. */
export function RoleBox({ roleText, card, form, appearance, strings }: RoleBoxProps) {
  const style = ROLE_STYLES[roleText.kind];
  const pad = form === 'wide' ? CARD_PAD : card.width < ROOMY_PHONE_CARD ? 4 : 7;
  const width = card.width - 2 * pad;
  const top = card.roleTop;
  const ink = roleText.kind === 'stale' ? 'var(--stale)' : appearance === 'dead' ? 'var(--ink-2)' : 'var(--ink)';
  const frame = (
    <rect
      x={pad + 0.5}
      y={top + 0.5}
      width={width - 1}
      height={card.roleHeight - 1}
      rx={8}
      fill={style.ground}
      stroke={style.color}
      strokeOpacity={style.opacity}
      strokeDasharray={style.dash}
    />
  );
  if (form === 'phone') {
    const captions = strings.stage.roleText.least;
    const isHollow = roleText.kind === 'hollow';
    // Move both lines up to fit a third.
    const y = top + (isHollow ? 15 : 20);
    const text = roleText.bareTitle ?? roleText.least;
    // Only a role that needs a comment is captioned as the broker's metadata.
    const isPlain =
      roleText.kind === 'agrees' || roleText.least === captions.nothing || roleText.least === captions.noMetadata;
    const caption = roleText.kind === 'disk' ? captions.disk : isPlain ? captions.role : captions.metadata;
    return (
      <g>
        {frame}
        <Glyph name={style.icon} x={pad + 7} y={y - 10} size={12} color={style.color} weight={2} />
        <SvgText x={pad + 24} y={y} text={caption} size={11} color="var(--ink-2)" maxWidth={width - 30} />
        <SvgText
          x={pad + 7}
          y={top + (isHollow ? 30 : 39)}
          text={text}
          size={11.5}
          bold
          color={ink}
          maxWidth={width - 12}
        />
        {isHollow ? (
          <SvgText
            x={pad + 7}
            y={top + 44}
            text={roleText.shortDetail ?? ''}
            size={11}
            color={style.color}
            maxWidth={width - 12}
          />
        ) : null}
      </g>
    );
  }
  const single = card.roleHeight < 30;
  const indent = card.width < NARROW_CARD ? 23 : 29;
  const space = width - indent - 5;
  const detail = fitting(
    [roleText.detail, roleText.shortDetail ?? roleText.detail],
    roleText.bareDetail,
    { size: 11 },
    space,
  );
  // A single line has no room for the correction, without which stale metadata would read as a fact.
  const isStaleOnly = single && roleText.kind === 'stale';
  const title = isStaleOnly
    ? strings.stage.simple.statuses.staleMetadata
    : fitting([roleText.title, roleText.short, roleText.least], roleText.bareTitle, { size: 12, bold: true }, space);
  return (
    <g>
      {frame}
      <Glyph
        name={style.icon}
        x={pad + (indent < 29 ? 5 : 8)}
        y={top + (single ? 5.5 : 11.5)}
        size={14}
        color={style.color}
        weight={1.8}
      />
      <SvgText
        x={pad + indent}
        y={top + (single || detail !== '' ? 16 : 23)}
        text={title}
        term={isStaleOnly || title === roleText.bareTitle ? undefined : roleText.titleTerm}
        size={12}
        bold
        color={ink}
        maxWidth={space}
      />
      {single ? null : (
        <SvgText
          x={pad + indent}
          y={top + 30}
          text={detail}
          term={detail === roleText.bareDetail ? undefined : roleText.detailTerm}
          size={11}
          color={appearance === 'dead' ? 'var(--ink-3)' : 'var(--ink-2)'}
          maxWidth={space}
        />
      )}
    </g>
  );
}
