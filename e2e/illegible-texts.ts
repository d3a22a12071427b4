import type { Page } from '@playwright/test';

/**
 * Lists the stage's texts that a shape or a resting message covers, that are cut in mid-line, or that have too little
 * contrast with what is painted under them. Axe gives no verdict on a text in SVG or under a transparent layer, which is most
 * of the stage.
 */
export function illegibleTexts(page: Page): Promise<string[]> {
  return page.evaluate(findIllegibleTexts);
}

function findIllegibleTexts(): string[] {
  type Colour = readonly [red: number, green: number, blue: number, alpha: number];
  const MIN_CONTRAST = 4.5;
  const pixel = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
  const stage = document.querySelector('.stage-frame');
  if (pixel === null || stage === null) return [];
  const colourOf = (css: string, opacity = 1): Colour => {
    pixel.clearRect(0, 0, 1, 1);
    pixel.fillStyle = 'transparent';
    pixel.fillStyle = css;
    pixel.fillRect(0, 0, 1, 1);
    const [red = 0, green = 0, blue = 0, alpha = 0] = pixel.getImageData(0, 0, 1, 1).data;
    return [red, green, blue, (alpha / 255) * opacity];
  };
  /** Returns the paint of an element's area, or null for a gradient or a pattern. */
  const paintOf = (element: Element): Colour | null => {
    const { fill, fillOpacity, backgroundColor, backgroundImage, opacity } = getComputedStyle(element);
    if (element instanceof SVGGeometryElement)
      return fill.startsWith('url') ? null : colourOf(fill, Number(fillOpacity) * Number(opacity));
    return backgroundImage === 'none' ? colourOf(backgroundColor, Number(opacity)) : null;
  };
  const over = (top: Colour, below: Colour): Colour => {
    const mix = (i: 0 | 1 | 2): number => top[i] * top[3] + below[i] * (1 - top[3]);
    return [mix(0), mix(1), mix(2), 1];
  };
  const luminanceOf = ([red, green, blue]: Colour): number => {
    const linear = (value: number): number => (value <= 10 ? value / 3294 : ((value / 255 + 0.055) / 1.055) ** 2.4);
    return 0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue);
  };
  const contrastOf = (owner: Element, below: readonly Element[]): number => {
    const paints = below.map(paintOf);
    const layers = paints.slice(0, paints.findIndex((paint) => paint === null || paint[3] === 1) + 1);
    if (layers.length === 0 || !layers.every((paint) => paint !== null)) return Infinity;
    const ground = layers.reduceRight((under, top) => over(top, under));
    const { color, fill } = getComputedStyle(owner);
    const ink = over(colourOf(owner instanceof SVGElement ? fill : color), ground);
    const [a, b] = [luminanceOf(ink) + 0.05, luminanceOf(ground) + 0.05];
    return Math.max(a / b, b / a);
  };
  // A travelling message passes over texts, and on a phone the stage scrolls behind the bar of the current message.
  const mayCover = '.travelling, .dropping-cargo, .sliding-crown, .current-message, .lesson-marks';
  const problemAt = (owner: Element, x: number, y: number): string | null => {
    const stack = document.elementsFromPoint(x, y);
    const depth = stack.findIndex((one) => one === owner || (one.contains(owner) && !(owner instanceof SVGElement)));
    if (depth < 0 || !stack.includes(owner)) return null;
    const cover = stack
      .slice(0, depth)
      .find(
        (one) =>
          stage.contains(one) &&
          one.closest(mayCover) === null &&
          !owner.contains(one) &&
          (one.matches('.story-message') || (paintOf(one)?.[3] ?? 0) > 0.5),
      );
    if (cover !== undefined)
      return `is covered by ${cover.ariaLabel ?? cover.closest('[class]')?.getAttribute('class')}`;
    const contrast = owner.closest(':disabled') === null ? contrastOf(owner, stack.slice(depth)) : Infinity;
    return contrast < MIN_CONTRAST ? `has a contrast of ${contrast.toFixed(1)}` : null;
  };
  const isCut = (owner: Element, { left, top, width, height }: DOMRect): boolean => {
    const [upper, lower] = [0.3, 0.7].map((share) =>
      document.elementsFromPoint(left + width / 2, top + share * height).includes(owner),
    );
    // The stage itself scrolls on a phone, and rows slide out of a tank.
    const { top: stageTop, bottom } = stage.getBoundingClientRect();
    return upper !== lower && owner instanceof HTMLElement && top > stageTop && top + height < bottom - 8;
  };
  // Hit testing must also find what the pointer passes through.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(
    '.stage-frame * { pointer-events: auto !important } .stage-frame svg * { pointer-events: visibleFill !important }',
  );
  document.adoptedStyleSheets.push(sheet);
  const problems = new Set<string>();
  const [texts, range] = [document.createTreeWalker(stage, NodeFilter.SHOW_TEXT), document.createRange()];
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    const owner = text.parentElement;
    if (owner === null || text.textContent?.trim() === '' || owner.closest('.sr-only') !== null) continue;
    if (!owner.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    range.selectNode(text);
    for (const line of range.getClientRects()) {
      const isUpright = line.height <= line.width || owner instanceof HTMLElement;
      // A line's box is taller than its glyphs.
      const found = [0.1, 0.3, 0.5, 0.7, 0.9].flatMap((along) =>
        [0.3, 0.75].map((across) => {
          const [x, y] = isUpright ? [along, across] : [across, along];
          return problemAt(owner, line.left + x * line.width, line.top + y * line.height);
        }),
      );
      const problem = isCut(owner, line) ? 'is cut in mid-line' : found.find((one) => one !== null);
      if (problem !== undefined) problems.add(`"${text.textContent}" ${problem}`);
    }
  }
  document.adoptedStyleSheets.pop();
  return [...problems];
}
