import type { View } from '../../../projection/view.ts';
import type { Point } from '../../layout/geometry.ts';
import type { StageInput, StageLayout } from '../../layout/stage-types.ts';
import { levelOf, ownWindow, tankWindow } from '../../layout/tank-window.ts';
import { centredOn, zoomedCard, clampZoom, zoomedBy, type Zoom } from '../../layout/zoom.ts';
import { committedOffsetOf, highWatermarkOf } from '../../../projection/committed.ts';
import { maxLogEndOffset } from '../shared/max-log-end-offset.ts';

interface Scene {
  readonly view: Pick<View, 'brokers' | 'partitions' | 'commits'>;
  readonly layout: StageLayout;
  readonly input: StageInput;
}

/**
 * Zooms by one step. Buttons and keys have no pointer position, so they target the leader's high watermark until the
 * user pans away.
 */
export function steppedZoom(now: Zoom, factor: number, scene: Scene): Zoom {
  const { layout } = scene;
  const targetAt = (k: number): Zoom | null => {
    const at = waterline(scene, k);
    return at === null ? null : clampZoom(centredOn(at, k, layout), layout);
  };
  const before = targetAt(now.k);
  const plain = zoomedBy(now, factor, layout);
  // The high watermark may have risen since the last step.
  const isOnTarget =
    before !== null && Math.abs(before.x - now.x) < 1 && Math.abs(before.y - now.y) < layout.height / 4;
  return (isOnTarget ? targetAt(plain.k) : null) ?? plain;
}

/**
 * Returns the position of the high watermark on the leader's wide tank at zoom `k`, or the card's centre if it has no
 * such tank. Returns null without a leader.
 */
function waterline({ view, layout, input }: Scene, k: number): Point | null {
  const leader = view.partitions.find(({ key }) => key === input.focus)?.leader;
  const placed = layout.cards.find(({ brokerId }) => brokerId === leader);
  if (placed === undefined) return null;
  const { card, scale } = zoomedCard(layout, input, k);
  const slot = card.slots.find(({ key }) => key === input.focus);
  const replica = view.brokers
    .find(({ brokerId }) => brokerId === leader)
    ?.replicas.find(({ key }) => key === input.focus);
  if (slot === undefined || replica === undefined)
    return { x: placed.x + placed.width / 2, y: placed.y + placed.height / 2 };
  const shared = tankWindow(maxLogEndOffset(view.brokers, slot.key), card.rows, highWatermarkOf(view, slot.key));
  const window = ownWindow(shared, replica);
  const wet = Math.max(0, levelOf(window, committedOffsetOf(replica)) - window.base) / window.rows;
  return {
    x: placed.x + ((slot.x + slot.width) * scale) / k,
    y: placed.y + ((slot.top + slot.height * (1 - wet)) * scale) / k,
  };
}
