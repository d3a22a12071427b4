/** Chromium has no sandbox for root, nor in most containers that check a change; it opens our own page only. */
const withoutSandbox = process.getuid?.() === 0 || process.env['CI'] !== undefined;

/** With each new window Chromium builds the pop-ups of its address bar, which takes more work than to open the page. */
const ADDRESS_BAR = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup'];
/** Our list takes the place of Playwright's; these of it matter here. */
const AS_PLAYWRIGHT = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'OptimizationHints',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
];

/** How tests and benchmarks start Chromium. */
export const CHROMIUM_ARGS = [
  ...(withoutSandbox ? ['--no-sandbox'] : []),
  `--disable-features=${[...ADDRESS_BAR, ...AS_PLAYWRIGHT].join(',')}`,
];
