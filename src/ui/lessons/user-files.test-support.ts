import { vi } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import type { LivePage } from './live-page.test-support.tsx';

export function dropFiles(...files: readonly File[]): void {
  window.dispatchEvent(Object.assign(new window.Event('drop'), { dataTransfer: { files } }));
}

/** Chooses files in the last file input that matches. */
export async function chooseFiles(page: LivePage, selector: string, ...files: readonly File[]): Promise<void> {
  const input = await page.until(() => required([...document.querySelectorAll(selector)].at(-1), selector));
  Object.defineProperty(input, 'files', { configurable: true, value: files });
  input.dispatchEvent(new window.Event('change', { bubbles: true }));
  await page.draw();
}

/** Clicks a button, and returns the file that the page then saves. */
export async function download(page: LivePage, button: string): Promise<File> {
  const created = vi.spyOn(URL, 'createObjectURL');
  const clicked = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  try {
    await page.click(button);
    const link = await page.until(() => required(clicked.mock.contexts[0], 'a download') as HTMLAnchorElement);
    return new File([created.mock.lastCall?.[0] as Blob], link.download);
  } finally {
    created.mockRestore();
    clicked.mockRestore();
  }
}
