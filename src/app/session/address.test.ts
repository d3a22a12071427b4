import { expect, test, vi } from 'vitest';
import { browserAddress } from './address.ts';

function pageAt(state: unknown) {
  const history = { state, replaceState: vi.fn<History['replaceState']>() };
  const location = { hash: '', pathname: '/', search: '', reload: vi.fn<() => void>() };
  const window = Object.assign(new EventTarget(), { history, location });
  const navigate = (to: unknown): boolean => window.dispatchEvent(Object.assign(new Event('popstate'), { state: to }));
  return { address: browserAddress(window as unknown as Window), history, location, navigate };
}

test('reloads for the entry of another run, and does not overwrite it with a run that opens late', () => {
  const { address, history, location, navigate } = pageAt({ runId: 1 });
  navigate({ runId: 2 });
  address.rememberRun(1);
  expect(location.reload).toHaveBeenCalledOnce();
  expect(history.replaceState).not.toHaveBeenCalled();
});

test('does not reload for an anchor within the page', () => {
  const { location, navigate } = pageAt(null);
  location.hash = '#lesson-3';
  navigate(null);
  expect(location.reload).not.toHaveBeenCalled();
});

test('keeps the stored run of an entry while a second tab shows it in memory', () => {
  const { address, history } = pageAt({ runId: 4 });
  address.rememberRun(null);
  expect(history.replaceState).toHaveBeenCalledWith(expect.objectContaining({ runId: 4 }), '', undefined);
});

test('does not reload for another entry of the same visit to a run', () => {
  const { address, history, location, navigate } = pageAt(null);
  address.rememberRun(null);
  navigate({ ...(history.replaceState.mock.calls[0]?.[0] as object), shown: { level: 'cluster' } });
  expect(location.reload).not.toHaveBeenCalled();
});
