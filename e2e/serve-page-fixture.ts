import { test as base } from '@playwright/test';
import { startPageServer, type PageServer } from './page-server.ts';

/** Adds `servePage`, whose servers outlive the test's pages. A page whose server closes first fails to fetch its chunks. */
export const test = base.extend<{ servePage: typeof startPageServer }>({
  servePage: async ({ context }, runTest) => {
    const servers: PageServer[] = [];
    await runTest(async (options) => {
      const server = await startPageServer(options);
      servers.push(server);
      return server;
    });
    await Promise.all(context.pages().map((page) => page.close()));
    for (const server of servers) server.close();
  },
});
