interface Dropped {
  readonly from: string;
  readonly to: string;
  /** The dragged partition, or empty for a network link. */
  readonly key: string;
}

/** English strings for dragging on the stage. */
export const dragEn = {
  cable: (from: string) => `The cable of ${from}.`,
  replica: (key: string, from: string) => `${key} of ${from}.`,
  byPointer: 'Let go over another machine.',
  byKeys: 'Tab to another machine, then Enter. Escape lets go.',
  drops: {
    cut: ({ from, to }: Dropped) => `Cut the cable ${from} – ${to}`,
    heal: ({ from, to }: Dropped) => `Heal the cable ${from} – ${to}`,
    move: ({ from, to, key }: Dropped) => `Move ${key} from ${from} to ${to}`,
    moveLead: ({ from, to, key }: Dropped) => `Move ${key} from ${from}, which leads it, to ${to}`,
    has: ({ to, key }: Dropped) => `${to} already has ${key}`,
    noCable: ({ from, to }: Dropped) => `${from} and ${to} do not speak with each other`,
    noBroker: ({ key }: Dropped) => `Only a broker can take ${key}`,
    moving: ({ key }: Dropped) => `${key} is being moved already`,
  },
};

export const zoomEn = {
  label: 'Zoom',
  in: 'Zoom in',
  out: 'Zoom out',
  whole: 'Show all',
  map: 'The whole stage, and the part of it that is in sight',
};
