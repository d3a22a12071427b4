// @vitest-environment dom
import { act, StrictMode, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, test } from 'vitest';
import { useOpenDialog } from './open-dialog.ts';

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });

function Dialog() {
  return (
    <dialog ref={useOpenDialog()}>
      <input />
    </dialog>
  );
}

test.each([
  { after: null, focused: 'opener' },
  { after: <textarea id="made" autoFocus />, focused: 'made' },
])('focuses $focused when a dialog unmounts', ({ after, focused }) => {
  document.body.innerHTML = '<button id="opener"></button>';
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  const show = (what: ReactNode): void => act(() => root.render(<StrictMode>{what}</StrictMode>));
  document.querySelector('button')?.focus();
  show(<Dialog />);
  document.querySelector('input')?.focus();
  show(after);
  expect(document.activeElement?.id).toBe(focused);
});
