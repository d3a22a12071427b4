import { memo } from 'react';
import type { CardLayout } from '../../layout/broker-card.ts';
import { measure } from '../../interactions/measure.ts';
import { spreadOver } from '../../layout/spread.ts';
import { SvgText } from '../shared/SvgText.tsx';

/** Wider than a space, so that two names do not read as one. */
export const TOPIC_GAP = 5;

/** Topic names above their tanks, shifted or truncated so that they do not touch. */
export const TopicBrackets = memo(function TopicBrackets({
  card,
  y,
}: {
  readonly card: CardLayout;
  readonly y: number;
}) {
  const line = { from: 2, to: card.width - 2, gap: Math.max(TOPIC_GAP, card.groupGap / 3) };
  const widthOf = (name: string): number => measure(name, { size: 11 });
  const named = card.groups.map((group) => ({ ...group, textWidth: widthOf(group.topic) }));
  const whole = spreadOver(named, line);
  // A truncated name shows only its last segment, so it needs only that much width.
  const places = spreadOver(
    named.map((group, i) =>
      whole[i]?.width === group.textWidth ? group : { ...group, textWidth: widthOf(group.topic.replace(/.*-/, '')) },
    ),
    line,
  );
  return (
    <g>
      {card.groups.map((group, i) => {
        const place = places[i];
        return (
          <g key={group.topic}>
            {place === undefined || place.width < 14 ? null : (
              <SvgText
                x={place.centre}
                y={y}
                text={group.topic}
                size={11}
                isName
                color="var(--ink-2)"
                anchor="middle"
                maxWidth={place.width + 0.5}
              />
            )}
            <path d={`M${group.x} ${y + 9}v-4h${group.width}v4`} fill="none" stroke="var(--line-2)" />
          </g>
        );
      })}
    </g>
  );
});
