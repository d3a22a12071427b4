import type { Plugin } from 'vite';

/** A named import of a project file, as the TypeScript transform prints it. */
const NAMED_IMPORT = /^import \{(.+)\} from ("\.[^"]+");$/gm;

/**
 * Makes each module copy its imports into constants when it loads. Vitest otherwise calls a getter at every use of an
 * import, which makes the engine several times slower. The copy is exact because the project has no import cycles and
 * no mutable exports, as the static checks ensure. `vi.mock` works, but `vi.spyOn` on a module has no effect.
 */
export function bindImports(): Plugin {
  return {
    name: 'bind-imports',
    enforce: 'post',
    transform: {
      filter: { id: { include: /\.tsx?$/, exclude: /\.test\.tsx?$/ } },
      handler: (code) => ({
        code: code.replace(
          NAMED_IMPORT,
          (_, names: string, path: string, position: number) =>
            `import * as module$${position} from ${path}; const {${names.replaceAll(' as ', ': ')}} = module$${position};`,
        ),
        // Every statement stays on its line, so the source map is still valid.
        map: null,
      }),
    },
  };
}
