import { bandsFrom } from './bands.ts';
import type { StageLayout } from './stage-types.ts';

export const STRIP_TOP = 26;
export const STRIP_HEIGHT = 54;
export const SIDE_GUTTER = 50;
const SERVER_WIDTH = 62;
export const DETAILED_SERVER_WIDTH = 116;
const STRIP_LABEL = 122;
/** The width that the cluster metadata needs. The strip may extend over the side columns to provide it. */
const MIN_METADATA_WIDTH = 470;

export function layoutStrip(input: {
  x: number;
  width: number;
  servers: readonly string[];
  /** The maximum width. The strip grows around its centre. */
  greatest: number;
  top?: number;
  /** Whether each server gets room for its epoch and log end offset, if the strip can be wide enough. */
  hasDetails?: boolean;
}): Pick<StageLayout, 'strip' | 'servers' | 'metadataArea'> {
  const widthWith = (boxWidth: number): number =>
    STRIP_LABEL + input.servers.length * (boxWidth + 6) + MIN_METADATA_WIDTH;
  const hasDetails = input.hasDetails === true && widthWith(DETAILED_SERVER_WIDTH) <= input.greatest;
  const serverWidth = hasDetails ? DETAILED_SERVER_WIDTH : input.servers.length > 3 ? 54 : SERVER_WIDTH;
  const min = widthWith(serverWidth);
  const width = Math.max(input.width, Math.min(min, input.greatest));
  const x = Math.round(input.x - (width - input.width) / 2);
  const top = input.top ?? STRIP_TOP;
  const strip = { x, y: top, width, height: STRIP_HEIGHT };
  const places = bandsFrom(input.servers.length, { from: x + STRIP_LABEL, size: serverWidth, gap: 6 });
  const servers = input.servers.map((host, i) => ({
    host,
    x: places.at(i),
    y: top + 10,
    width: serverWidth,
    height: 34,
  }));
  const metadataX = places.to + 20;
  return {
    strip,
    servers,
    metadataArea: { x: metadataX, y: top, width: x + width - 12 - metadataX, height: STRIP_HEIGHT },
  };
}
