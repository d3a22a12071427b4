import { pageAddress } from './page-address.ts';

/** Returns the HTML of a frame that opens a link, with further URL parameters. */
export function embedCode(fragment: string, size: 'small' | 'large', query: Readonly<Record<string, string>>): string {
  const source = `${pageAddress()}?${new URLSearchParams({ embed: 'minimal', ...query }).toString()}${fragment}`;
  const [width, height] = size === 'small' ? [600, 400] : [900, 600];
  return `<iframe src="${source.replaceAll('&', '&amp;')}" width="${width}" height="${height}" title="Highwater" allow="clipboard-write" style="border:0"></iframe>`;
}
