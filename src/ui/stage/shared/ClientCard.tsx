import type { ComponentProps, ReactNode } from 'react';
import { Icon } from '../../components/Icon.tsx';
import { LessonMarks } from './CardParts.tsx';

interface ClientCardProps extends ComponentProps<'section'> {
  readonly side: 'producer' | 'consumer';
  readonly label: string;
  /** The machines that the card shows, by which a lesson can mark it. */
  readonly hosts: readonly string[];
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
  heading = label,
  controls,
  className = '',
  children,
  ...section
}: ClientCardProps) {
  return (
    <section className={`simple-card client-card ${side} ${className}`} aria-label={label} {...section}>
      <LessonMarks isAt={(target) => target.kind === 'machine' && hosts.includes(target.host)} />
      <header>
        <span className="glyph">
          <Icon name={side === 'producer' ? 'antenna' : 'drop'} size={15} />
        </span>
        <h2>{heading}</h2>
        {controls}
      </header>
      {children}
    </section>
  );
}
