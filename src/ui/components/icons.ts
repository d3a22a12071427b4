/** Path data on a 16 by 16 grid: `fill` shapes and `stroke` lines. */
export interface IconShape {
  readonly fill?: string;
  readonly stroke?: string;
}

export type IconName = keyof typeof ICONS;

export const ICONS = {
  bookmark: { fill: 'M3.5 2h9v12.5L8 11l-4.5 3.5z' },
  triangle: { fill: 'M8 2.5 14.5 13h-13z' },
  crown: { fill: 'M2.2 4.6 5.2 7.4 8 3l2.8 4.4 3-2.8-1.1 7.2H3.3z M3.3 12.6h9.4v1.2H3.3z' },
  crownOutline: { stroke: 'M2.4 4.8 5.3 7.4 8 3.2l2.7 4.2 2.9-2.6-1 6.4H3.4zM3.6 13.4h8.8' },
  barred: { stroke: 'M8 2.4a5.6 5.6 0 1 0 0 11.2A5.6 5.6 0 0 0 8 2.4zM4.2 11.8l7.6-7.6' },
  send: { stroke: 'M14 2 2 7.2l4.8 2 2 4.8zM14 2 6.8 9.2' },
  check: { stroke: 'M3.2 8.6l3.2 3.2 6.4-7.2' },
  slash: { stroke: 'M4 12 12 4' },
  cross: { stroke: 'M4 4l8 8M12 4l-8 8' },
  power: { stroke: 'M8 2v6M4.6 4.4a5 5 0 1 0 6.8 0' },
  play: { fill: 'M5 3.2v9.6L13 8z' },
  pause: { fill: 'M4.4 3.4h2.4v9.2H4.4zM9.2 3.4h2.4v9.2H9.2z' },
  hurry: { fill: 'M1.5 3.5 8 8l-6.5 4.5zM8 3.5 14.5 8 8 12.5z' },
  heart: { fill: 'M8 14C-2.5 7 3.5-.5 8 4.5 12.5-.5 18.5 7 8 14z' },
  hourglass: { stroke: 'M4 2h8M4 14h8M5 2c0 6 6 6 6 12M11 2c0 6-6 6-6 12' },
  previous: { fill: 'M12.6 3.6v8.8L6 8zM3.6 3.6h1.8v8.8H3.6z' },
  next: { fill: 'M3.4 3.6v8.8L10 8zM10.6 3.6h1.8v8.8h-1.8z' },
  branch: { stroke: 'M4.4 3v10M4.4 9.5c0-3 7.2-1.5 7.2-4.5M4.4 2.2a1.2 1.2 0 1 0 .01 0M11.6 2.8a1.2 1.2 0 1 0 .01 0' },
  restart: { stroke: 'M2.6 2.8v3.4H6M2.9 6.2A5.4 5.4 0 1 1 2.7 9' },
  terminal: { stroke: 'M2.5 4l4 4-4 4M8.5 12.5h5' },
  globe: {
    stroke: 'M8 2.2a5.8 5.8 0 1 0 0 11.6A5.8 5.8 0 0 0 8 2.2zM2.2 8h11.6M8 2.2c-3 3-3 8.6 0 11.6 3-3 3-8.6 0-11.6z',
  },
  undo: { stroke: 'M5.6 3 2.6 6l3 3M2.8 6h6.4a3.6 3.6 0 0 1 0 7.2H6' },
  redo: { stroke: 'M10.4 3l3 3-3 3M13.2 6H6.8a3.6 3.6 0 0 0 0 7.2H10' },
  trash: { stroke: 'M3 4.5h10M6.2 4.5V2.8h3.6v1.7M4.4 4.5l.6 8.7h6l.6-8.7' },
  caption: { stroke: 'M2.5 3h11v7.5H7L4.5 13v-2.5h-2z' },
  bell: { stroke: 'M3 12h10l-1.3-2V6.5a3.7 3.7 0 0 0-7.4 0V10zM6.8 14.2h2.4' },
  flag: { stroke: 'M4 14V2.5h8.5L10.6 5.5l1.9 3H4' },
  up: { stroke: 'M8 13V3M4 7l4-4 4 4' },
  down: { stroke: 'M8 3v10M4 9l4 4 4-4' },
  arrowRight: { stroke: 'M2.5 8h11M9.5 4l4 4-4 4' },
  grip: { stroke: 'M6 4h.01M10 4h.01M6 8h.01M10 8h.01M6 12h.01M10 12h.01' },
  memory: { stroke: 'M1.5 4.5h13v6h-13z M5 6.7v1.6 M8 6.7v1.6 M11 6.7v1.6 M4 10.5V13 M8 10.5V13 M12 10.5V13' },
  database: { stroke: 'M3 4c0-2.6 10-2.6 10 0S3 6.6 3 4v8c0 2.6 10 2.6 10 0V4M3 8c0 2.6 10 2.6 10 0' },
  pencil: { stroke: 'M3 13l.8-3L10.6 3.2l2.2 2.2L6 12.2zM9.2 4.6l2.2 2.2' },
  share: { stroke: 'M8 10V2.4M5 5l3-3 3 3M3 8.4v5.2h10V8.4' },
  save: { stroke: 'M8 2.4v7.4M5 7l3 3 3-3M3 10.6v3h10v-3' },
  open: { stroke: 'M2.4 12.8V3.4h4l1.4 1.8h5.8v7.6zM2.4 7.4h11.2' },
  moon: { fill: 'M9.6 2.2a6 6 0 1 0 4.2 8.6A5.2 5.2 0 0 1 9.6 2.2z' },
  sun: {
    stroke:
      'M8 1.6v1.6M8 12.8v1.6M1.6 8h1.6M12.8 8h1.6M3.5 3.5l1.1 1.1M11.4 11.4l1.1 1.1M3.5 12.5l1.1-1.1M11.4 4.6l1.1-1.1M8 5.2a2.8 2.8 0 1 0 0 5.6 2.8 2.8 0 0 0 0-5.6z',
  },
  cap: { stroke: 'M8 3.2 1.8 6.4 8 9.6l6.2-3.2zM4.4 7.8v3.4c2.2 1.8 5 1.8 7.2 0V7.8M14.2 6.4v4' },
  book: {
    stroke:
      'M8 4c-1.6-1.2-3.6-1.4-5.6-1.2v9.6c2-.2 4 0 5.6 1.2 1.6-1.2 3.6-1.4 5.6-1.2V2.8C11.6 2.6 9.6 2.8 8 4zm0 0v9.6',
  },
  shield: { stroke: 'M8 1.8 13 3.6v4c0 3.2-2.1 5.6-5 6.6-2.9-1-5-3.4-5-6.6v-4zM5.6 7.8l1.8 1.8 3-3.4' },
  shieldBroken: { stroke: 'M8 1.8 13 3.6v4c0 3.2-2.1 5.6-5 6.6-2.9-1-5-3.4-5-6.6v-4zM6 6l4 4M10 6l-4 4' },
  clock: { stroke: 'M8 2.2a5.8 5.8 0 1 0 0 11.6A5.8 5.8 0 0 0 8 2.2zM8 4.8V8l2.2 1.6' },
  ghost: { stroke: 'M3.4 13.4V7.2a4.6 4.6 0 0 1 9.2 0v6.2l-1.6-1.2-1.5 1.2L8 12.2l-1.5 1.2L5 12.2zM6.4 7v.6M9.6 7v.6' },
  hexagon: { stroke: 'M8 1.8 13.4 4.9v6.2L8 14.2 2.6 11.1V4.9zM8 5.4a2.6 2.6 0 1 0 0 5.2 2.6 2.6 0 0 0 0-5.2z' },
  disk: {
    stroke:
      'M2.4 4.4c0-1.2 2.4-2 5.6-2s5.6.8 5.6 2v7.2c0 1.2-2.4 2-5.6 2s-5.6-.8-5.6-2zM2.4 4.4c0 1.2 2.4 2 5.6 2s5.6-.8 5.6-2M2.4 8c0 1.2 2.4 2 5.6 2s5.6-.8 5.6-2',
  },
  drop: { fill: 'M8 1.6c2.2 3 4.2 5.2 4.2 7.8a4.2 4.2 0 0 1-8.4 0C3.8 6.8 5.8 4.6 8 1.6z' },
  cut: { stroke: 'M2 8h3.4M10.6 8H14M6.4 4.6 9.6 11.4' },
  laptop: { stroke: 'M3 3.6h10v7H3zM1.4 13h13.2' },
  container: { stroke: 'M8 1.8 13.6 4.8v6.4L8 14.2 2.4 11.2V4.8zM2.4 4.8 8 7.8l5.6-3M8 7.8v6.4' },
  networkLink: { stroke: 'M2 8h12M4 6v4M12 6v4' },
  gear: { stroke: 'M2.6 4.6h6M11.8 4.6h1.6M2.6 11.4h1.6M7.4 11.4h6M10.2 2.8v3.6M5.8 9.6v3.6' },
  chevronDown: { stroke: 'M3.6 5.6 8 10.4l4.4-4.8' },
  chevronRight: { stroke: 'M5.6 3.6 10.4 8l-4.8 4.4' },
  chevronLeft: { stroke: 'M10.4 3.6 5.6 8l4.8 4.4' },
  whole: { stroke: 'M2.4 5.8V2.4h3.4M10.2 2.4h3.4v3.4M13.6 10.2v3.4h-3.4M5.8 13.6H2.4v-3.4' },
  plus: { stroke: 'M8 3v10M3 8h10' },
  minus: { stroke: 'M3 8h10' },
  dots: { fill: 'M3 6.8a1.2 1.2 0 1 0 .01 0zM8 6.8a1.2 1.2 0 1 0 .01 0zM13 6.8a1.2 1.2 0 1 0 .01 0z' },
  search: { stroke: 'M7 2.6a4.4 4.4 0 1 0 0 8.8 4.4 4.4 0 0 0 0-8.8zM10.2 10.2l3.4 3.4' },
  list: { stroke: 'M5.4 4h8M5.4 8h8M5.4 12h8M2.6 4h.2M2.6 8h.2M2.6 12h.2' },
  layers: { stroke: 'M8 2.4 14 5.6 8 8.8 2 5.6zM2.6 8.4 8 11.3l5.4-2.9M2.6 11 8 13.9l5.4-2.9' },
  info: { stroke: 'M8 2.2a5.8 5.8 0 1 0 0 11.6A5.8 5.8 0 0 0 8 2.2zM8 7.4v3.6M8 5v.2' },
  help: {
    stroke:
      'M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8zM6.2 6.5a1.8 1.8 0 1 1 2.7 1.5c-.6.3-.9.6-.9 1.1M8 11.2v.2',
  },
  panel: { stroke: 'M2.4 3h11.2v10H2.4zM10 3v10' },
  panelBelow: { stroke: 'M2.4 3h11.2v10H2.4zM2.4 9.4h11.2' },
  panelFull: { stroke: 'M2.4 3h11.2v10H2.4zM5 5.6h6v4.8H5z' },
  eye: {
    stroke:
      'M1.6 8C3.2 5.2 5.4 3.8 8 3.8S12.8 5.2 14.4 8C12.8 10.8 10.6 12.2 8 12.2S3.2 10.8 1.6 8zM8 6.4a1.6 1.6 0 1 0 .01 0z',
  },
  tree: { stroke: 'M3 3.4h3.4M3 3.4v9h5M3 7.9h5M9.8 7.9h3.4M9.8 12.4h3.4' },
  move: { stroke: 'M2.4 5.6h9M8.8 3l2.6 2.6L8.8 8.2M13.6 10.8H4.6M7.2 8.2l-2.6 2.6 2.6 2.6' },
  people: {
    stroke:
      'M6 7.2a2.3 2.3 0 1 0-.01 0zM1.8 13.4c.2-2.6 1.8-4 4.2-4s4 1.4 4.2 4M10.4 2.8a2.2 2.2 0 0 1 0 4.3M11.6 9.7c1.6.4 2.5 1.8 2.6 3.7',
  },
  chart: { stroke: 'M2.4 2.6v10.8h11.2M4.8 10.2l2.6-3.2 2.4 1.8 3.4-4.6' },
  warning: { stroke: 'M8 2.4 14.4 13.4H1.6zM8 6.4v3.2M8 11.4v.2' },
  bolt: { fill: 'M9.2 1.6 3.4 9h3.8l-.6 5.4L12.6 7H8.8z' },
} as const satisfies Readonly<Record<string, IconShape>>;
