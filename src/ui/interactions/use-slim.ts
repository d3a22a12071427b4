import { useMedia } from './use-media.ts';

/** Whether the page is so narrow that it is one column that scrolls; `theme/slim.css` asks the same. */
export function useIsSlim(): boolean {
  return useMedia('(width < 320px)');
}

/** The `tabIndex` of a drawing or a table that scrolls sideways on a slim page: Safari's keyboard does not reach it by itself. */
export function useSidewaysStop(): 0 | undefined {
  return useIsSlim() ? 0 : undefined;
}
