interface Dropped {
  readonly from: string;
  readonly to: string;
  /** The dragged partition, or empty for a network link. */
  readonly key: string;
}

/** English strings for dragging on the stage. */
export const dragEn = {
  cable: (from: string) => `Network link from ${from}.`,
  replica: (key: string, from: string) => `${key} of ${from}.`,
  byPointer: 'Drop it on another machine.',
  byKeys: 'Tab to another machine and press Enter. Escape cancels.',
  drops: {
    cut: ({ from, to }: Dropped) => `Cut the link ${from} – ${to}`,
    heal: ({ from, to }: Dropped) => `Restore the link ${from} – ${to}`,
    move: ({ from, to, key }: Dropped) => `Move ${key} from ${from} to ${to}`,
    moveLead: ({ from, to, key }: Dropped) => `Move ${key} from its leader ${from} to ${to}`,
    has: ({ to, key }: Dropped) => `${to} already has ${key}`,
    noCable: ({ from, to }: Dropped) => `${from} and ${to} do not communicate`,
    noBroker: ({ key }: Dropped) => `Only a broker can host ${key}`,
    moving: ({ key }: Dropped) => `${key} is already being reassigned`,
  },
};

export const zoomEn = {
  label: 'Zoom',
  in: 'Zoom in',
  out: 'Zoom out',
  whole: 'Show all',
  map: 'Overview of the stage and the visible area',
};
