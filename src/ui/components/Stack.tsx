import type { HTMLAttributes } from 'react';
import { stackRows } from '../interactions/stack-rows.ts';

interface StackProps extends HTMLAttributes<HTMLElement> {
  readonly as?: 'div' | 'section' | 'ol' | 'ul' | 'dl';
}

/** Elements below one another that glide, and never jump, when one above them comes, goes or grows. */
export function Stack({ as: Tag = 'div', className = '', ...rest }: StackProps) {
  return <Tag ref={attach} className={`stack ${className}`} {...rest} />;
}

function attach(element: HTMLElement | null): (() => void) | undefined {
  return element === null ? undefined : stackRows(element);
}
