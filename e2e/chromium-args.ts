/** Chromium's sandbox is unavailable for root and in most CI containers. The tests open only our own page. */
const withoutSandbox = process.getuid?.() === 0 || process.env['CI'] !== undefined;

/** Chromium builds these address bar pop-ups for each new window, which costs more than loading the page. */
const ADDRESS_BAR = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup'];
/** Our `--disable-features` replaces Playwright's, so its relevant entries are repeated here. */
const PLAYWRIGHT_DISABLED_FEATURES = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'OptimizationHints',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
];

/** The Chromium arguments for tests and benchmarks. */
export const CHROMIUM_ARGS = [
  ...(withoutSandbox ? ['--no-sandbox'] : []),
  `--disable-features=${[...ADDRESS_BAR, ...PLAYWRIGHT_DISABLED_FEATURES].join(',')}`,
];
