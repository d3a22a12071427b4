import { expect, test } from 'vitest';
import { figureOf } from './figure.ts';

const figureIn = (query: string) => figureOf(new URLSearchParams(query));

test('an embed without show is no figure, even with hide', () => {
  expect(figureIn('embed=minimal&hide=isr')).toBeNull();
});

test('a figure reveals only the parts in show', () => {
  expect(figureIn('show=producers,unknown')?.revealed).toMatchObject({ producers: true, consumers: false });
  expect(figureIn('show=')?.revealed).toMatchObject({ producers: false, controlPlane: false });
});

test('a figure has every term that it does not hide, and no menus', () => {
  const taught = figureIn('show=&hide=isr,acks')?.revealed.taught ?? [];
  expect(['isr', 'acks', 'menus', 'highWatermark', 'leaderEpoch'].filter((one) => taught.includes(one))).toEqual([
    'highWatermark',
    'leaderEpoch',
  ]);
});
