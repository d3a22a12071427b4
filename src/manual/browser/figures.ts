import { element } from './element.ts';
import type { manualEn } from './strings-en.ts';

/** Scrolling past a figure must not start its cluster. */
const SETTLE_MS = 300;
/** A figure starts when this share of it is visible, and runs until it leaves the window or another one starts. */
const MIN_VISIBLE = 0.4;

interface Figure {
  readonly box: HTMLElement;
  readonly address: string;
  readonly title: string;
  visibleShare: number;
}

/**
 * Turns each picture that links to an embedded page into a live figure. Only the most visible one has a frame.
 * The link's parameter `heights` has the frame's height in pixels on a laptop, and on a phone.
 */
export function startFigures(strings: typeof manualEn, theme: string): void {
  let running: { readonly figure: Figure; readonly frame: HTMLIFrameElement } | null = null;
  const run = (figure: Figure | null, parameter = ''): void => {
    running?.frame.remove();
    running = null;
    if (figure === null) return;
    // The picture shows through the inert frame until its run has opened.
    const frame = element('iframe', {
      src: figure.address.replace('?', `?${parameter}`),
      title: figure.title,
      inert: true,
    });
    figure.box.append(frame);
    running = { figure, frame };
  };
  window.addEventListener('message', ({ source, data }: MessageEvent<{ type?: string }>) => {
    if (running !== null && source === running.frame.contentWindow && data.type === 'ready')
      running.frame.inert = false;
  });
  const figures = [...document.querySelectorAll<HTMLAnchorElement>('p > a[href*="?embed"]')].flatMap((link) => {
    const picture = link.querySelector('img');
    if (picture === null) return [];
    const embed = new URL(link.href);
    embed.searchParams.set('theme', theme);
    embed.searchParams.set('lang', document.documentElement.lang);
    const figure: Figure = {
      box: element('div', {}, picture),
      address: embed.href,
      title: picture.alt,
      visibleShare: 0,
    };
    const [height = '400', phoneHeight = height] = embed.searchParams.get('heights')?.split(',') ?? [];
    figure.box.style.setProperty('--height', height);
    figure.box.style.setProperty('--phone-height', phoneHeight);
    const caption = element(
      'figcaption',
      {},
      element('button', { className: 'button', onclick: () => run(figure) }, strings.replay),
    );
    link.parentElement?.replaceWith(element('figure', {}, figure.box, caption));
    return [figure];
  });
  watchFigures(figures, () => {
    const [best] = figures.toSorted((a, b) => b.visibleShare - a.visibleShare);
    const runningShare = running?.figure.visibleShare ?? 0;
    const prefersStill = window.matchMedia('(prefers-reduced-motion: reduce)').matches;
    if (best !== undefined && best.visibleShare > Math.max(runningShare, MIN_VISIBLE))
      run(best, prefersStill ? 'paused&' : '');
    else if (runningShare === 0) run(null);
  });
}

/** Keeps each figure's visible share and scale up to date, and calls `onSettled` when scrolling stops. */
function watchFigures(figures: readonly Figure[], onSettled: () => void): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const threshold = Array.from({ length: 11 }, (_, i) => i / 10);
  for (const figure of figures) {
    const { box } = figure;
    const onScroll = (entries: IntersectionObserverEntry[]): void => {
      const entry = entries.at(-1);
      // A figure that touches the window's edge gets no further entry until it crosses the next threshold.
      figure.visibleShare = entry?.isIntersecting === true ? Math.max(entry.intersectionRatio, 0.01) : 0;
      clearTimeout(timer);
      timer = setTimeout(onSettled, SETTLE_MS);
    };
    new IntersectionObserver(onScroll, { threshold }).observe(box.parentElement ?? box);
    new ResizeObserver(() => box.style.setProperty('--shown-width', String(box.clientWidth))).observe(box);
  }
}
