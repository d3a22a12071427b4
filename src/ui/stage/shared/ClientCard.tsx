import type { ComponentProps, ReactNode } from 'react';
import type { MarkedCard } from '../../../lessons/target.ts';
import { Icon } from '../../components/Icon.tsx';
import { LessonMarks } from './CardParts.tsx';

export interface ClientCardProps extends ComponentProps<'section'> {
  readonly side: 'producer' | 'consumer';
  readonly label: string;
  /** The machines that the card shows, by which a lesson can mark it. */
  readonly hosts: readonly string[];
  /** Overrides which targets of a lesson mark the card. By default, those are its hosts. */
  readonly isMarked?: (target: MarkedCard) => boolean;
  /** The heading, if it is more than the label. */
  readonly heading?: ReactNode;
  /** What follows the heading in its row. */
  readonly controls?: ReactNode;
}

/** The card of a producer or a consumer, on any stage. */
export function ClientCard({
  side,
  label,
  hosts,
  isMarked,
  heading = label,
  controls,
  className = '',
  children,
  ...section
}: ClientCardProps) {
  return (
    <section className={`simple-card client-card ${side} ${className}`} aria-label={label} {...section}>
      <LessonMarks isAt={isMarked ?? ((target) => target.kind === 'machine' && hosts.includes(target.host))} />
      <header>
        <h2>
          <span className="glyph">
            <Icon name={side === 'producer' ? 'send' : 'drop'} size={15} />
          </span>
          {heading}
        </h2>
        {controls}
      </header>
      {children}
    </section>
  );
}
