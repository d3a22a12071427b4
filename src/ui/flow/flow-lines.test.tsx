// @vitest-environment dom
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import type { FlowMessage } from '../../projection/flow/flow-view.ts';
import { uprightBox } from '../layout/rotated-box.ts';
import { FlowLines } from './FlowLines.tsx';

test('draws labels on backgrounds of their own size, above all lines', () => {
  const message = { id: 1, deliveryStatus: 'taken', kind: 'produce', summary: { type: 'produce' } } as FlowMessage;
  const label = { text: 'record 3', at: { x: 50, y: 4 }, degrees: 0, box: uprightBox(20, -7, 60, 14) };
  const lines = [1, 2].map((id) => ({
    message: { ...message, id },
    from: { x: 0, y: 10 },
    to: { x: 100, y: 10 },
    label: id === 1 ? label : null,
  }));
  document.body.innerHTML = renderToStaticMarkup(
    <svg>
      <FlowLines lines={lines} selected={null} cursor={null} onPress={() => undefined} />
    </svg>,
  );
  const drawn = [...document.querySelectorAll('[class]')];
  expect(drawn.slice(-2).map((part) => part.getAttribute('class'))).toEqual(['flow-plate', 'flow-name']);
  expect(['x', 'width', 'height'].map((name) => drawn.at(-2)?.getAttribute(name))).toEqual(['-30', '60', '14']);
});
