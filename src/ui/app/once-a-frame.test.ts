import { expect, test } from 'vitest';
import { applyView, changeLook, createPlaygroundStore } from '../../app/store/playground-store.ts';
import { onceAFrame } from './once-a-frame.ts';

/** A run that plays, and each moment that the page is told. */
function playing() {
  const source = createPlaygroundStore({ language: 'en', theme: 'dark' });
  source.setState({ phase: 'playing' });
  const shown = onceAFrame(source);
  const told: number[] = [];
  shown.store.subscribe(({ view }) => told.push(view.nowUs));
  return { source, shown, told };
}

test('views that come between two frames are told once, in the frame', () => {
  const { source, shown, told } = playing();
  for (const nowUs of [1, 2]) applyView(source, { nowUs });
  expect([told, shown.store.getState().view.nowUs]).toEqual([[], 0]);
  shown.catchUp();
  shown.catchUp();
  expect(told).toEqual([2]);
});

test('what the reader does is shown at once, and loses no view that was waiting', () => {
  const { source, shown, told } = playing();
  applyView(source, { nowUs: 1 });
  changeLook(source, { timelineZoom: 2 });
  expect(told).toEqual([1]);
  expect(shown.store.getState().look.timelineZoom).toBe(2);
});

test('a run that stands still waits for no frame', () => {
  const { source, told } = playing();
  applyView(source, { nowUs: 1 });
  source.setState({ phase: 'paused' });
  applyView(source, { nowUs: 2 });
  expect(told).toEqual([1, 2]);
});
