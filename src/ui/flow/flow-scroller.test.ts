import { expect, test } from 'vitest';
import type { FlowLayout } from '../layout/flow-layout.ts';
import { flowScale } from '../layout/flow-scale.ts';
import { FlowScroller } from './flow-scroller.ts';

test('paging back stops following and reports when more history is needed', () => {
  const box = { scrollTop: 0 } as HTMLElement;
  const layout = { scale: flowScale([{ fromUs: 0, toUs: 1500, folded: null }], 1) } as FlowLayout;
  const scroller = new FlowScroller();
  scroller.attach(box);
  scroller.take({ layout, height: 500, aheadPixels: 0, heldUs: null }, 1500);
  const present = box.scrollTop;
  expect(scroller.pageBack()).toBe(false);
  scroller.follow(1500);
  expect(box.scrollTop).toBe(present - 400);
  expect(scroller.pageBack()).toBe(true);
});
