/**
 * Style sheets are written in pixels, as if every reader's text had the usual size. The build rewrites the few lengths that the page's zoom
 * (`app/text-size.ts`) would get wrong; at the usual size each is what it was.
 */

/** The size of text, in pixels, in a browser whose reader chose none. */
export const USUAL_TEXT = 16;

/** A media query that goes by the room which the enlarged page has: `em` follows the reader's text, while `px` ignores zoom. */
export function inEms(query: string): string {
  return query.replace(/([\d.]+)px/g, (_, pixels: string) => `${Number(pixels) / USUAL_TEXT}em`);
}

/** A style sheet that holds at every size of the reader's text. */
export function inReaderUnits(css: string): string {
  return (
    css
      .replace(/@media[^{]*/g, inEms)
      // Zoom would enlarge a share of the window beyond the window.
      .replace(/\b[\d.]+[dsl]?v(?:w|h|min|max)\b/g, 'calc($& / var(--enlarged))')
      // What the browser has enlarged already must not grow twice.
      .replace(/(?<![\w-])(?:font|font-size|line-height):[^;}]*/g, (rule) => rule.replace(/[\d.]+px/g, 'calc($& / var(--text-zoom))'))
  );
}
