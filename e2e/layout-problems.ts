import type { Locator } from '@playwright/test';

/**
 * Lists the problems of an element: it overflows the viewport or scrolls sideways, a control's label is clipped, or a
 * control cannot be scrolled under the pointer.
 */
export function layoutProblems(part: Locator): Promise<readonly string[]> {
  return part.evaluate((whole) => {
    const { left, top, right, bottom, height } = whole.getBoundingClientRect();
    const lost =
      left < 0 || top < 0 || right > window.innerWidth + 1 || bottom > window.innerHeight + 1
        ? ['leaves the window']
        : [];
    if (height < 100) lost.push('has no room');
    if (whole.scrollWidth > whole.clientWidth + 1) lost.push('is wider than its room');
    const all = [...whole.querySelectorAll<HTMLElement>('button, input, select, textarea, summary, a[href]')];
    // Check only the ends of a long list.
    for (const control of all.filter(
      (one, i) => (i < 20 || i >= all.length - 10) && one.checkVisibility() && one.clientWidth > 1,
    )) {
      const name = control.ariaLabel ?? (control.textContent || control.outerHTML).slice(0, 60);
      control.scrollIntoView({ block: 'center', inline: 'nearest', behavior: 'instant' });
      if (!control.isConnected) continue;
      const [box = new DOMRect()] = control.getClientRects();
      const hit = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
      if (!control.contains(hit) && !control.matches(':disabled')) lost.push(`${name} is out of reach`);
      if (control.matches('.btn') && control.scrollWidth > control.clientWidth + 1) lost.push(`${name} is cut off`);
      const atEnd = document.elementFromPoint(box.right - 6, box.y + box.height / 2)?.closest('.btn');
      if (control.matches('.btn') && (atEnd ?? control) !== control) lost.push(`${name} is under another button`);
    }
    for (const text of whole.querySelectorAll<HTMLElement>('p, li, dd, dt, th, td, h2, h3, h4, label, legend')) {
      const { overflowX, textOverflow } = getComputedStyle(text);
      const isClipped = overflowX === 'hidden' && textOverflow === 'clip' && text.scrollWidth > text.clientWidth + 1;
      if (text.clientWidth > 1 && isClipped) lost.push(`${text.textContent.slice(0, 60)} is cut off`);
    }
    // A script can scroll an element with hidden overflow, but a user cannot.
    for (const one of [whole, ...whole.querySelectorAll('*')])
      if (one.scrollTop > 0 && getComputedStyle(one).overflowY === 'hidden')
        lost.push(`${one.className} does not scroll`);
    return lost;
  });
}
