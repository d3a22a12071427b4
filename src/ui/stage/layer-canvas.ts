/** Canvas pixels for one of the stage. A projector's stage is enlarged; to ask by how much would make the browser work out styles in each frame. */
export function pixelRatio(): number {
  return window.devicePixelRatio * (document.documentElement.dataset['projector'] === 'true' ? 2 : 1);
}

/** As sharp as the screen, cleared. */
export function fitCanvas(canvas: HTMLCanvasElement, context: CanvasRenderingContext2D, size: { readonly width: number; readonly height: number }): void {
  const ratio = pixelRatio();
  const width = Math.round(size.width * ratio);
  const height = Math.round(size.height * ratio);
  if (canvas.width !== width || canvas.height !== height) {
    canvas.width = width;
    canvas.height = height;
  }
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.clearRect(0, 0, size.width, size.height);
}

/** Colours by the names of their tokens, as they hold at an element. */
export function readTokens<Name extends string>(element: Element, names: readonly Name[]): Readonly<Record<Name, string>> {
  const style = getComputedStyle(element);
  return Object.fromEntries(names.map((name) => [name, style.getPropertyValue(`--${name}`).trim()])) as Record<Name, string>;
}
