import { createContext, use, useEffect } from 'react';

/** A toggle for something that can be shown or hidden. */
export interface Switch {
  readonly isOn: boolean;
  turn(): void;
}

/** Collapses or expands all rows of a tree or list. */
export type CollapseAll = (way: 'fold' | 'unfold') => void;

/** Actions that components expose to the command palette while they are mounted. */
export interface PaletteHandles {
  /** What an operator on call can do. */
  onCall?: readonly { readonly id: string; readonly text: string; readonly press: () => void }[];
  /** Whether a phone shows the compared branch instead of the open one. */
  readonly otherFuture?: Switch;
  /** The raw data toggle for the displayed znode, or null if both forms are the same. */
  readonly rawData?: Switch | null;
  /** Shows earlier entries of the event log. Null if all are shown. */
  readonly earlierEvents?: { readonly count: number; show(): void } | null;
  /** `isHeld` is true if the flow does not follow the current time. */
  readonly flow?: { readonly isHeld: boolean; earlier(): void; toNow(): void };
  readonly znodeRows?: CollapseAll;
  readonly metricRows?: CollapseAll;
  readonly fileRows?: CollapseAll;
  readonly meaningRows?: CollapseAll;
  readonly messageRows?: CollapseAll;
}

/** Null if there is no command palette. */
export const PaletteHandlesContext = createContext<PaletteHandles | null>(null);

export function usePaletteHandle<Name extends keyof PaletteHandles>(
  name: Name,
  port: Required<PaletteHandles>[Name],
): void {
  const ports = use(PaletteHandlesContext);
  useEffect(() => {
    if (ports === null) return undefined;
    Object.assign(ports, { [name]: port });
    return () => void Reflect.deleteProperty(ports, name);
  });
}
