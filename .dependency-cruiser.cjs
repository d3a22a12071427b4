/**
 * Imports run one way; docs/contribute/architecture.md shows the order. Tests may import anything. `scripts/check-imports.mjs` also
 * checks that the folders within each folder form no cycle.
 */

/** Tests, and the files that only tests import. */
const TEST = '\\.test(-support)?\\.tsx?$';

/** The engine's folders from the bottom up. A folder imports only from earlier rows. */
const ENGINE = [
  ['kernel'],
  ['protocol', 'configs'],
  ['log', 'network-client', 'metadata', 'networks'],
  ['broker', 'client'],
  ['control-plane'],
  ['process'],
  ['machine'],
  ['world'],
  ['invariants'],
];

/** The folders of `src` from the bottom up. */
const LAYERS = [
  ['engine', 'offline', 'downloads'],
  ['projection'],
  ['scenario'],
  ['runtime'],
  ['simulation', 'lessons', 'kafka-tools'],
  ['conformance', 'app', 'serve'],
  ['ui', 'cli'],
  ['manual'],
];

/** The libraries that may be bundled into the page. */
const PAGE_LIBRARIES = [
  '@base-ui',
  '@hpcc-js',
  '@xstate',
  'd3-[a-z]+',
  'fflate',
  'gifenc',
  'idb',
  'jsep',
  'jsonc-parser',
  'minisearch',
  'react',
  'react-dom',
  'snappyjs',
  'uqr',
  'valibot',
  'xstate',
  'yaml',
  'unbash',
  'zustand',
];
/** The folders whose code can run in the page. */
const IN_PAGE =
  '^src/(engine|downloads|projection|scenario|runtime|simulation|lessons|kafka-tools|app|ui|manual/browser)/';

/** These read files or generate code, and run only in Node. */
const NODE_ONLY = ['^src/engine/protocol/generate/', 'json-schema\\.ts$'];

/**
 * @param {string} parent
 * @param {string[][]} rows
 */
function orderRules(parent, rows) {
  const rules = rows.flatMap((row, i) =>
    row.map((folder) => ({
      name: `order-${folder}`,
      severity: 'error',
      from: { path: `^${parent}/${folder}/`, pathNot: TEST },
      to: { path: `^${parent}/`, pathNot: `^${parent}/(${[folder, ...rows.slice(0, i).flat()].join('|')})/` },
    })),
  );
  const unlisted = { path: `^${parent}/[^/]+/`, pathNot: `^${parent}/(${rows.flat().join('|')}|testing)/` };
  return [...rules, { name: 'folder-has-no-place-in-the-order', severity: 'error', from: unlisted, to: {} }];
}

module.exports = {
  forbidden: [
    ...orderRules('src', LAYERS),
    ...orderRules('src/engine', ENGINE),
    {
      name: 'engine-is-pure',
      comment: 'The engine imports no npm package and nothing of Node.',
      severity: 'error',
      from: { path: '^src/engine/', pathNot: [TEST, '^src/engine/protocol/generate/'] },
      to: { dependencyTypes: ['npm', 'npm-dev', 'npm-optional', 'npm-peer', 'npm-no-pkg', 'npm-unknown', 'core'] },
    },
    {
      name: 'ui-imports-engine-and-runtime-as-types',
      severity: 'error',
      from: { path: '^src/ui/', pathNot: TEST },
      to: {
        path: '^src/(engine|runtime)/',
        pathNot: '^src/(engine/metadata/hosts|engine/kernel/(address|language|partition-name|assert)|runtime/api/)',
        dependencyTypesNot: ['type-only'],
      },
    },
    {
      name: 'react-in-ui-only',
      severity: 'error',
      from: { path: '^src/[^/]+/', pathNot: ['^src/ui/', TEST] },
      to: { path: 'node_modules/(react|react-dom|@xstate/react|d3-[a-z]+)/' },
    },
    {
      name: 'page-without-node',
      comment: 'What runs in the page imports nothing of Node.',
      severity: 'error',
      from: { path: IN_PAGE, pathNot: [TEST, ...NODE_ONLY] },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'testing-for-tests',
      severity: 'error',
      from: { path: '^src/', pathNot: [TEST, '^src/testing/'] },
      to: { path: '^src/testing/' },
    },
    {
      name: 'tests-are-not-imported',
      severity: 'error',
      from: {},
      to: { path: '\\.test\\.tsx?$' },
    },
    {
      name: 'test-support-for-tests',
      severity: 'error',
      from: { path: '^src/', pathNot: [TEST, '^src/testing/'] },
      to: { path: TEST },
    },
    {
      name: 'no-unresolvable',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true },
    },
    {
      name: 'only-declared-packages',
      severity: 'error',
      from: { path: '^src/' },
      to: { dependencyTypes: ['npm-no-pkg', 'npm-unknown'] },
    },
    {
      name: 'only-page-libraries-in-the-page',
      severity: 'error',
      from: { path: IN_PAGE, pathNot: [TEST, ...NODE_ONLY] },
      // Everything is bundled, so package.json lists these libraries and the test tools alike as development packages.
      to: {
        dependencyTypes: ['npm-dev'],
        dependencyTypesNot: ['type-only'],
        pathNot: `node_modules/(@types|${PAGE_LIBRARIES.join('|')})/`,
      },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    // The linter finds cycles between files much faster.
    skipAnalysisNotInRules: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      extensions: ['.ts', '.tsx', '.js', '.json'],
      exportsFields: ['exports'],
      conditionNames: ['import', 'types', 'default'],
    },
  },
};
