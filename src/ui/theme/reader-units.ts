/**
 * Style sheets are written in pixels, as if every reader's text had the usual size. The build rewrites the few lengths that the page's zoom
 * (`app/text-size.ts`) would get wrong; at the usual size each is what it was.
 */

/** A style sheet that holds at every size of the reader's text. */
export function inReaderUnits(css: string): string {
  return (
    css
      // Zoom would enlarge a share of the window beyond the window.
      .replace(/\b[\d.]+[dsl]?v(?:w|h|min|max)\b/g, 'calc($& / var(--enlarged))')
      // What the browser has enlarged already must not grow twice.
      .replace(/(?<![\w-])(?:font|font-size|line-height):[^;}]*/g, (rule) =>
        rule.replace(/[\d.]+px/g, 'calc($& / var(--text-zoom))'),
      )
  );
}
