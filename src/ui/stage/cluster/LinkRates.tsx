import type { RowLink } from '../../../projection/grid/grid-view.ts';
import { byteRateText } from '../../../projection/load/figure-text.ts';
import type { LinkLoadView } from '../../../projection/load-view.ts';
import { rightOf } from '../../layout/geometry.ts';
import { middleOf } from './grid-frame.ts';
import { lanesOf } from './grid-routes.ts';
import type { GridScene } from './use-grid-scene.ts';

/** Returns what a link of the selected row has carried. */
export function rateOfLink(
  rates: readonly LinkLoadView[] | undefined,
  { selected, brokers }: GridScene,
  { host, server, role }: RowLink,
): LinkLoadView | undefined {
  const brokerId = brokers.find((broker) => broker.host === server)?.brokerId;
  return rates?.find(
    (rate) =>
      rate.key === selected &&
      rate.peer === host &&
      rate.brokerId === brokerId &&
      (rate.kind === 'producers') === (role === 'producer'),
  );
}

/** A link that fills a card is this much thicker than an idle one. */
const FULL_WIDTH = 8;

export function thicknessOf(rate: LinkLoadView | undefined, capacityBytesPerSecond = 1_000_000): number | undefined {
  return rate && 1.2 + FULL_WIDTH * Math.min(1, rate.bytesPerSecond / capacityBytesPerSecond);
}

interface LinkRatesProps {
  readonly scene: GridScene;
  readonly links: readonly { readonly link: RowLink; readonly rate: LinkLoadView | undefined }[];
}

/** Labels the selected row's links with their bytes per second. The clients of one side share a line, and so a label. */
export function LinkRates({ scene, links }: LinkRatesProps) {
  const { frame, columns } = scene;
  const lanes = lanesOf(scene);
  if (lanes === undefined) return null;
  const carried = links.flatMap(({ link, rate }) => (link.isLive && rate !== undefined ? [{ ...link, ...rate }] : []));
  const clients = [
    { role: 'producer', tone: 'produce', x: (frame.grid.x + frame.columnsX) / 2 },
    { role: 'consumer', tone: 'fetch', x: (frame.statusX + rightOf(frame.grid)) / 2 },
  ].flatMap(({ role, tone, x }) => {
    const own = carried.filter((link) => link.role === role);
    const bytesPerSecond = own.reduce((sum, link) => sum + link.bytesPerSecond, 0);
    return own.length === 0 ? [] : [{ id: role, tone, x, y: lanes.over, bytesPerSecond }];
  });
  const followers = carried.flatMap(({ role, host, server, kind, bytesPerSecond }) => {
    const [from, to] = [host, server].map((one) => columns.find((column) => column.host === one));
    if (role !== 'follower' || from === undefined || to === undefined) return [];
    // The label is beside the follower's column, where the links of nearer followers do not run.
    const x = middleOf(from) + (Math.sign(to.x - from.x) * (from.width + frame.columnGap)) / 2;
    return [{ id: host, tone: kind === 'move' ? 'move' : 'fetch', x, y: lanes.under, bytesPerSecond }];
  });
  return [...clients, ...followers].map(({ id, tone, x, y, bytesPerSecond }) => (
    <b key={id} className={`link-rate ${tone}`} style={{ left: x, top: y }} aria-hidden="true">
      {byteRateText(bytesPerSecond)}
    </b>
  ));
}
