import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { plainAttributes, plainStyle } from './plain-style.ts';
import { escapeXml, svgTextOfNode } from './svg-text.ts';
import { cardsToSvg } from './cards-to-svg.ts';

export interface ExportedImage {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
}

export interface ImageOptions {
  readonly theme: 'dark' | 'light';
  /** A line of text below the stage. */
  readonly caption: string;
}

const CAPTION_HEIGHT = 34;
const CARD_MARGIN = 12;
/** The attributes that only the interactive page needs. Buttons (`data-button`) are removed entirely. */
const INTERACTIVE_ATTRIBUTES = /^(class|style|role|tabindex|focusable|aria-.*|data-.*)$/;

/**
 * Exports the view on screen as a standalone SVG with all styles inlined as attributes. Returns null if neither the
 * stage nor the flow is shown. The page is not painted while it has the image's theme.
 */
export function exportStageImage({ theme, caption }: ImageOptions): ExportedImage | null {
  const page = document.documentElement;
  const pageTheme = page.dataset['theme'];
  page.classList.add('in-picture');
  page.dataset['theme'] = theme;
  try {
    const cards = document.querySelector<HTMLElement>('[data-drawing]');
    const view = cards === null ? copyFlow() : copyCards(cards);
    const patterns = document.querySelector('svg defs')?.closest('svg') ?? null;
    return view === null || patterns === null ? null : withCaption(plainContent(patterns) + view.svg, view, caption);
  } finally {
    page.dataset['theme'] = pageTheme;
    // Apply the page's own colours while transitions are still off.
    page.getBoundingClientRect();
    page.classList.remove('in-picture');
  }
}

function copyCards(cards: HTMLElement): ExportedImage {
  return {
    svg: `<g transform="translate(${CARD_MARGIN} ${CARD_MARGIN})">${cardsToSvg(cards, plainContent)}</g>`,
    width: cards.scrollWidth + 2 * CARD_MARGIN,
    height: cards.scrollHeight + CARD_MARGIN,
  };
}

/** Returns the content and size of the flow. */
function copyFlow(): ExportedImage | null {
  const parts = shownParts();
  if (parts.length === 0) return null;
  let y = 0;
  const content = parts.map(({ drawing, left, top, width, height }) => {
    const window = `y="${y}" width="${width}" height="${height}" viewBox="${left} ${top} ${width} ${height}"`;
    y += height;
    return `<svg ${window}>${plainContent(drawing)}</svg>`;
  });
  return {
    svg: content.join(''),
    width: Math.max(...parts.map(({ width }) => width)),
    height: y,
  };
}

/** Completes an image with a background and a caption. */
function withCaption(content: string, { width, height }: Omit<ExportedImage, 'svg'>, caption: string): ExportedImage {
  const style = getComputedStyle(document.body);
  const ground = style.getPropertyValue('--bg').trim();
  const ink = style.getPropertyValue('--ink-2').trim();
  const font = escapeXml(style.fontFamily);
  const whole = height + CAPTION_HEIGHT;
  return {
    width,
    height: whole,
    svg: [
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${whole}" viewBox="0 0 ${width} ${whole}">`,
      `<rect width="${width}" height="${whole}" fill="${ground}"/>`,
      content,
      `<text x="16" y="${height + 20}" fill="${ink}" font-family="${font}" font-size="13">${escapeXml(caption)}</text>`,
      '</svg>\n',
    ].join(''),
  };
}

/** Returns the caption with the run's title and time. */
export function captionOf({ view, preferences }: Pick<PlaygroundState, 'view' | 'preferences'>): string {
  return [view.run.title[preferences.language], clockText(view.nowUs, 'millis'), 'Highwater']
    .filter(Boolean)
    .join(' · ');
}

/** An SVG element and its visible area. */
interface ShownPart {
  readonly drawing: SVGSVGElement;
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** Returns the flow's headers and its visible part. */
function shownParts(): readonly ShownPart[] {
  return [...document.querySelectorAll<SVGSVGElement>('svg[data-picture]')].map((drawing) => {
    const box = drawing.closest('.flow-scroll');
    const height = drawing.height.baseVal.value;
    const [left, width] = [box?.scrollLeft ?? 0, box?.clientWidth ?? drawing.width.baseVal.value];
    if (box === null || drawing.dataset['picture'] === 'heads') return { drawing, left, top: 0, width, height };
    const heads = box.querySelector('.flow-heads')?.clientHeight ?? 0;
    return { drawing, left, top: box.scrollTop, width, height: Math.min(height, box.clientHeight - heads) };
  });
}

function plainContent(original: SVGSVGElement): string {
  const svg = original.cloneNode(true) as SVGSVGElement;
  const originals = original.querySelectorAll('*');
  const looks = new Map<Element, ReturnType<typeof plainStyle>>();
  const plain = [...svg.querySelectorAll<SVGElement>('*')].map((element, i) => {
    const style = getComputedStyle(originals.item(i));
    looks.set(element, plainStyle(style));
    const isShown =
      element.dataset['button'] === undefined &&
      style.display !== 'none' &&
      style.visibility !== 'hidden' &&
      style.opacity !== '0';
    return { element, isShown, parent: element.parentElement };
  });
  for (const { element, isShown, parent } of plain) {
    if (!isShown && element.closest('defs') === null) {
      element.remove();
      continue;
    }
    for (const name of element.getAttributeNames())
      if (INTERACTIVE_ATTRIBUTES.test(name) || looks.get(element)?.[name] !== undefined) element.removeAttribute(name);
    if (/^(title|defs|clipPath|linearGradient)$/.test(element.tagName)) continue;
    const above = parent === null ? undefined : looks.get(parent);
    for (const [name, value] of plainAttributes(looks.get(element) ?? {}, above ?? null))
      element.setAttribute(name, value);
  }
  return [...svg.childNodes].map(svgTextOfNode).join('');
}

/** Renders the image as a PNG at twice the size, for high-density screens. */
export async function pngOf({ svg, width, height }: ExportedImage): Promise<Blob> {
  const address = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = address;
    await image.decode();
    const canvas = document.createElement('canvas');
    canvas.width = width * 2;
    canvas.height = height * 2;
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
    return await new Promise((resolve, reject) => {
      canvas.toBlob(
        (blob) => (blob === null ? reject(new Error('The browser cannot write this picture.')) : resolve(blob)),
        'image/png',
      );
    });
  } finally {
    URL.revokeObjectURL(address);
  }
}
