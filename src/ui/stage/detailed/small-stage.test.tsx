// @vitest-environment dom
import { act, type ReactNode } from 'react';
import { expect, test } from 'vitest';
import type { View } from '../../../projection/view.ts';
import type { StageLayout } from '../../layout/stage-types.ts';
import { AddButton } from './AddButton.tsx';
import { BrokerCard } from './BrokerCard.tsx';
import { Clients } from './Clients.tsx';
import { LegendList } from './Legend.tsx';
import { mountPart } from './stage.test-support.tsx';

/** Tests what the stage shows when space is tight. */

const PHONE = { width: 390, height: 503 };
const STATES = 'cluster:brokers=8,replicas=30,states=1';

async function mount(
  fixture: Parameters<typeof mountPart>[0],
  part: (layout: StageLayout) => ReactNode,
  { size = PHONE, change = (_view: View): Partial<View> => ({}) } = {},
) {
  const { store, all } = mountPart(fixture, part, { input: size, change, language: 'en' });
  // Let the page react to the loaded dictionary.
  await act(() => Promise.resolve());
  return {
    store,
    all,
    shown: (selector: string) => all(`${selector} text`).map((text) => text.firstChild?.textContent),
  };
}

const cards = ({ cards: all, card }: StageLayout): ReactNode =>
  all.map((placed) => (
    <BrokerCard key={placed.host} placed={placed} card={card} scale={1} focus="orders-0" form="wide" isInDenseLayout />
  ));

const numberOf = (element: Element | undefined, name: string): number => Number(element?.getAttribute(name) ?? NaN);

test('shows no second plus on a button that counts hidden clients', async () => {
  const { shown } = await mount('failover', () => (
    <AddButton box={{ x: 0, y: 0, width: 124, height: 34 }} dialog="addProducer" text="producer" more={1} />
  ));
  expect(shown('svg')).toEqual(['1 more']);
});

test('labels each unhealthy broker of eight with one word on a phone', async () => {
  const { shown } = await mount(STATES, cards);
  const said = [2, 3, 4, 5, 6, 8].map((id) =>
    shown(`[data-host=b${id}] > .pressable:not([data-field])`).filter((text) => /[a-z]/.test(text ?? '')),
  );
  expect(said).toEqual([['killed'], ['paused'], ['isolated'], ['zombie'], ['recovering'], ['killed']]);
});

test('keeps the outline of a replica grid clear of its topic names', async () => {
  const { all } = await mount(STATES, cards);
  expect(
    numberOf(all('[data-field] text')[0], 'x') - numberOf(all('[data-field] .hit')[0], 'x'),
  ).toBeGreaterThanOrEqual(3);
});

test('focuses a replica grid on click, so that arrow keys continue from there', async () => {
  const { all, store } = await mount(STATES, cards);
  act(() => void all('[data-field] .hit')[0]?.dispatchEvent(new MouseEvent('click', { bubbles: true })));
  expect(document.activeElement).toBe(all('[data-field] [role=button]')[0]);
  act(() => void document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key: 'End', bubbles: true })));
  expect(store.getState().uiState.chosenPartition).toMatch(/^clicks-/);
});

test("ends the focus ring of a broker's header above its topic names", async () => {
  const { all } = await mount('failover', cards, { size: { width: 1120, height: 712 } });
  const [head] = all('.hit');
  const name = all('text').find((text) => text.textContent === 'orders');
  expect(numberOf(name, 'y') - 11).toBeGreaterThan(numberOf(head, 'y') + numberOf(head, 'height'));
});

test("draws the legend's dead bar with gaps, like real dead bars", async () => {
  const { all } = await mount('failover', () => <LegendList field="bars" />);
  expect(all('li:last-child [stroke-dasharray]')).toHaveLength(1);
});

test('does not truncate names that fit in a full row of clients on a phone', async () => {
  const { shown } = await mount('failover', (layout) => <Clients layout={layout} />, {
    change: ({ producers, consumers }) => ({
      producers: producers.slice(0, 1).map((row) => ({ ...row, host: 'p', name: 'producer1' })),
      consumers: consumers
        .slice(0, 1)
        .flatMap((row) =>
          ['coop-1', 'warehouse', 'a-very-long-name', 'consumer-4'].map((name) => ({ ...row, host: name, name })),
        ),
    }),
  });
  expect(shown('[data-host=p]')).toContain('producer1');
  expect(shown('[data-host=coop-1]')).toEqual(expect.arrayContaining(['coop-1', 'C1']));
  expect(shown('[data-host=warehouse]')).toContain('warehouse');
  expect(shown('[data-host=a-very-long-name]')).toContain('C3');
  expect(shown('[data-host=consumer-4]')).toContain('C4');
});
