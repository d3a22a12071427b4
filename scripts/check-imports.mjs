import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { programs, root } from './run-step.mjs';

/** Checks the rules of `.dependency-cruiser.cjs`, and that no folders import each other, not even as types. */
const args = ['src', '--config', '.dependency-cruiser.cjs', '--output-type', 'json'];
const { stdout, stderr } = spawnSync(process.execPath, [join(root, 'node_modules', programs.depcruise), ...args], {
  cwd: root,
  encoding: 'utf8',
  maxBuffer: 1 << 28,
});
if (stdout === '') throw new Error(`dependency-cruiser wrote no report: ${stderr}`);
const { summary, modules } = JSON.parse(stdout);

/** Tests and test helpers may import anything. */
const EXEMPT = /\.test(-support)?\.tsx?$|^src\/testing\/|^(?!src\/)/;

const errors = [
  ...summary.violations.map(({ rule, from, to }) => `${rule.name}: ${from} -> ${to}`),
  ...folderCycles(folderImports()),
];
for (const error of errors) console.error(error);
console.log(`imports: ${summary.totalCruised} modules, ${errors.length} violations`);
process.exitCode = errors.length === 0 && summary.totalCruised > 0 ? 0 : 1;

/**
 * Returns the imports between sibling folders, each with one example. The files that lie directly in a folder count as
 * one more sibling, written `folder/.`.
 */
function folderImports() {
  /** @type {Map<string, Map<string, string>>} */
  const imports = new Map();
  for (const { source, dependencies } of modules) {
    for (const { resolved } of dependencies) {
      if (EXEMPT.test(source) || EXEMPT.test(resolved)) continue;
      // Generated code counts as part of the folder that it is generated for.
      const [from, to] = [source, resolved].map((path) => [
        ...path.replace('/generated/', '/').split('/').slice(0, -1),
        '.',
      ]);
      const depth = from.findIndex((name, i) => name !== to[i]);
      if (depth < 0) continue;
      const [importer, imported] = [from, to].map((names) => names.slice(0, depth + 1).join('/'));
      imports.set(importer, (imports.get(importer) ?? new Map()).set(imported, `${source} -> ${resolved}`));
    }
  }
  return imports;
}

/**
 * Returns an error for each import between folders that is part of a cycle.
 * @param {Map<string, Map<string, string>>} imports
 */
function folderCycles(imports) {
  return [...imports].flatMap(([folder, targets]) =>
    [...targets].flatMap(([target, example]) => {
      const reachable = new Set([target]);
      for (const each of reachable) for (const next of imports.get(each)?.keys() ?? []) reachable.add(next);
      return reachable.has(folder) ? [`folder-cycle: ${folder} -> ${target}, as in ${example}`] : [];
    }),
  );
}
