import { builtinEnvironments, type Environment } from 'vitest/runtime';

/**
 * The environment `dom` is happy-dom with the modules as Vite transforms them for Node. Vitest's own would transform the
 * whole engine a second time, for a browser.
 */
const environment: Environment = {
  name: 'dom',
  viteEnvironment: 'ssr',
  // Vitest passes a file's options, such as its window size, under the environment's name.
  setup: (global, options: Record<string, unknown>) =>
    builtinEnvironments['happy-dom'].setup(global, { happyDOM: options['dom'] }),
};

export default environment;
