/** Whether a font of that size is the narrator's or a broker's title, so many times as large: they have 12 to 15 pixels, by the room that there is. */
export function isEnlarged(pixels: number, times: number): boolean {
  return pixels / times > 11.7 && pixels / times < 15.5;
}

/** To be run in the page: the size of font, in pixels of the window, that the first letters within an element are drawn in. Judged by their width, as zoom hides from styles. */
export function drawnSize(selector: string): number {
  const text = document
    .createTreeWalker(document.querySelector(selector) ?? document.body, NodeFilter.SHOW_TEXT)
    .nextNode();
  const pen = document.createElement('canvas').getContext('2d');
  if (!(text instanceof Text) || text.parentElement === null || pen === null) return 0;
  const letters = document.createRange();
  letters.setStart(text, 0);
  letters.setEnd(text, Math.min(text.length, 6));
  const { fontWeight, fontFamily } = getComputedStyle(text.parentElement);
  pen.font = `${fontWeight} 100px ${fontFamily}`;
  return (100 * letters.getBoundingClientRect().width) / pen.measureText(letters.toString()).width;
}
