import { toXmlCharacters } from '../picture/svg-text.ts';
import type { PageRule } from './page-rules.ts';

/**
 * Draws a child of `body` on a canvas, by letting the browser render a copy of it with the page's style sheets.
 * Screenshot libraries copy every element's computed style instead, which is too slow for hundreds of frames.
 */
export async function capture(
  root: HTMLElement,
  rules: readonly PageRule[],
  canvas: HTMLCanvasElement,
): Promise<ImageData> {
  const { offsetWidth: width, offsetHeight: height } = root;
  const classes = new Set([root, ...root.querySelectorAll('[class]')].flatMap(({ classList }) => [...classList]));
  const used = rules.filter(({ neededClasses }) =>
    neededClasses.some((names) => names.every((name) => classes.has(name))),
  );
  const style = Object.assign(document.createElement('style'), { textContent: used.map(({ text }) => text).join('') });
  const page = document.documentElement.cloneNode(false);
  page.appendChild(style);
  page.appendChild(document.body.cloneNode(false)).appendChild(copyOf(root));
  const content = toXmlCharacters(new XMLSerializer().serializeToString(page));
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"><foreignObject width="100%" height="100%">${content}</foreignObject></svg>`;
  const image = new Image();
  // With a blob URL, the browser would forbid reading the canvas.
  image.src = `data:image/svg+xml,${svg.replaceAll(/[%#\n\t]/g, encodeURIComponent)}`;
  await image.decode();
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) throw new Error('expected a 2D canvas');
  context.drawImage(image, 0, 0);
  return context.getImageData(0, 0, width, height);
}

/** Clones an element with the state that its markup lacks: scroll positions, chosen options and canvas pixels. */
function copyOf(root: HTMLElement): HTMLElement {
  const copy = root.cloneNode(true) as HTMLElement;
  copy.style.left = '0';
  const copies = copy.querySelectorAll<HTMLElement>('*');
  for (const [i, element] of root.querySelectorAll('*').entries()) {
    const twin = copies[i];
    if (twin === undefined || !(element instanceof HTMLElement)) continue;
    if (element instanceof HTMLOptionElement) twin.toggleAttribute('selected', element.selected);
    if (element instanceof HTMLCanvasElement) twin.style.background = `url(${element.toDataURL()}) 0 0 / 100% 100%`;
    const { scrollLeft, scrollTop } = element;
    if (scrollLeft === 0 && scrollTop === 0) continue;
    for (const [k, child] of [...element.children].entries()) {
      const top = getComputedStyle(child).position === 'sticky' ? 0 : scrollTop;
      (twin.children[k] as HTMLElement).style.translate = `${-scrollLeft}px ${-top}px`;
    }
  }
  return copy;
}
