import { createContext, use, useEffect } from 'react';

/** Something that is shown or not. */
export interface Switch {
  readonly isOn: boolean;
  turn(): void;
}

export type ZoomWay = 'in' | 'out' | 'whole';

/** Opens or closes every row of a tree or list. */
export type FoldAll = (way: 'fold' | 'unfold') => void;

/** What only a part of the page knows how to do, for the palette. Each is there as long as its part is. */
export interface Ports {
  readonly zoom?: (way: ZoomWay) => void;
  /** Of a stage that has no line for it. */
  readonly legend?: Switch;
  /** The panel beside the stage. */
  readonly panel?: Switch;
  /** The header of a phone; its menu has no legend while the stage is not shown. */
  readonly phone?: { readonly legend: Switch | null };
  /** Whether, of two futures, a phone shows the other one. */
  readonly otherFuture?: Switch;
  /** Of the znode that is shown; null where its data look the same either way. */
  readonly rawData?: Switch | null;
  /** Of the log of events; null where it shows all. */
  readonly earlierEvents?: { readonly count: number; show(): void } | null;
  /** `isHeld`: it stands, and does not follow the present. */
  readonly flow?: { readonly isHeld: boolean; earlier(): void; toNow(): void };
  readonly znodeRows?: FoldAll;
  readonly metricRows?: FoldAll;
  readonly fileRows?: FoldAll;
  readonly meaningRows?: FoldAll;
  readonly messageRows?: FoldAll;
}

/** Null: nobody will ask. */
export const PortsContext = createContext<Ports | null>(null);

export function usePort<Name extends keyof Ports>(name: Name, port: Required<Ports>[Name]): void {
  const ports = use(PortsContext);
  useEffect(() => {
    if (ports === null) return undefined;
    Object.assign(ports, { [name]: port });
    return () => void Reflect.deleteProperty(ports, name);
  });
}
