// @vitest-environment dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, test, vi } from 'vitest';
import { createPlaygroundStore } from '../../../app/store/playground-store.ts';
import { createFrameLoop } from '../../context/frame-loop.ts';
import { PageContext, type PageTools } from '../../context/playground-context.tsx';
import { Eased } from './Eased.tsx';

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });

/** Renders the water of log `a` at height 0 on a paused page. */
function newWater({ isMotionReduced = false }) {
  vi.spyOn(window, 'matchMedia').mockReturnValue({ matches: isMotionReduced } as MediaQueryList);
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const asked: (() => void)[] = [];
  const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
  const tools = {
    playground: { store },
    frames: createFrameLoop({
      nowUs: () => 0,
      playing: () => false,
      request: (frame) => asked.push(() => frame(0)),
      cancel: () => undefined,
    }),
  } as PageTools;
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const root = createRoot(svg);
  const move = (y: number, scale = 'a'): void =>
    act(() =>
      root.render(
        <PageContext value={tools}>
          <Eased x={0} y={y} scale={scale}>
            <path />
          </Eased>
        </PageContext>,
      ),
    );
  const heightAt = (wallMs: number): number => {
    now.mockReturnValue(wallMs);
    asked.shift()?.();
    return Math.round(Number(/ (.+)\)/.exec(svg.firstElementChild?.getAttribute('transform') ?? '')?.[1]));
  };
  move(0);
  return { move, heightAt, asked };
}

test('animates water to its level, retargets from its current position, and then stops requesting frames', () => {
  const { move, heightAt, asked } = newWater({});
  move(100);
  expect([heightAt(0), heightAt(36)]).toEqual([0, 41]);
  move(200);
  expect([heightAt(36), heightAt(396)]).toEqual([41, 200]);
  expect(asked).toEqual([]);
});

test.each([
  ['with reduced motion', { isMotionReduced: true }, 'a'],
  ['when the tank shows another log', {}, 'b'],
])('moves water without animation %s', (_, page, log) => {
  const { move, heightAt } = newWater(page);
  move(100, log);
  expect(heightAt(0)).toBe(100);
});
