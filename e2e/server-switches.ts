import type { IncomingMessage } from 'node:http';
import type { Page } from '@playwright/test';

/**
 * A cookie with which a test changes what `test-server.ts` serves. A Playwright route could do the same, but any route
 * disables the browser's cache and intercepts every request, which doubles the cost of a page load.
 */
type ServerSwitch = 'hold-machines' | 'test-fonts';

/** Turns a switch on for all pages of this page's browser context. */
export function switchOn(page: Page, name: ServerSwitch): Promise<void> {
  return page.context().addCookies([{ name, value: 'on', url: 'http://localhost/' }]);
}

export function isSwitchedOn({ headers }: IncomingMessage, name: ServerSwitch): boolean {
  return (headers.cookie ?? '').split('; ').includes(`${name}=on`);
}
