import { builtinEnvironments, type Environment } from 'vitest/runtime';

/**
 * The environment `dom` is happy-dom with the modules as Vite transforms them for Node. Vitest's own would transform the
 * whole engine a second time, for a browser.
 */
const environment: Environment = { ...builtinEnvironments['happy-dom'], name: 'dom', viteEnvironment: 'ssr' };

export default environment;
