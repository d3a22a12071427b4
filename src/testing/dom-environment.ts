import { builtinEnvironments, type Environment } from 'vitest/runtime';

/**
 * The environment `dom` is happy-dom with the modules as Vite transforms them for Node. Vitest's own would transform the
 * whole engine a second time, for a browser.
 */
const environment: Environment = {
  name: 'dom',
  viteEnvironment: 'ssr',
  // Vitest passes a file's options under the environment's name. It starts a new process whenever they differ.
  setup: (global, options: Record<string, object | undefined>) =>
    builtinEnvironments['happy-dom'].setup(global, { happyDOM: { width: 1440, height: 900, ...options['dom'] } }),
};

export default environment;
